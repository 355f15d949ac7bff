package org.martlet.launcher.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirstUserTest {
  @Test
  void readsFilesAsEditorsSaveThem(@TempDir Path work) throws IOException {
    Path secret = Files.writeString(work.resolve("secret"), "\uFEFFsesame-1234\r\n");
    FirstUser user =
        FirstUser.read(
            Map.of(
                "MARTLET_ACCESS_KEY", "app",
                "MARTLET_SECRET_KEY", "",
                "MARTLET_SECRET_KEY_FILE", secret.toString(),
                "MARTLET_BUCKETS", "photos, logs,photos,"));
    assertThat(user.key().orElseThrow().secret()).isEqualTo("sesame-1234");
    assertThat(user.buckets()).containsExactly("photos", "logs");
    assertThat(user.toString()).doesNotContain("sesame");
  }

  @ParameterizedTest
  @CsvSource({
    "MARTLET_ACCESS_KEY, ''",
    "MARTLET_ACCESS_KEY, a/b",
    "MARTLET_SECRET_KEY, sesame",
    "MARTLET_SECRET_KEY, testing2",
    "MARTLET_SECRET_KEY_FILE, sesame-5678",
    "MARTLET_USER, ann",
    "MARTLET_BUCKETS, My_Photos"
  })
  void aMistakeNamesItsVariableAndNoSecret(String name, String value) {
    Map<String, String> variables =
        new HashMap<>(Map.of("MARTLET_ACCESS_KEY", "app", "MARTLET_SECRET_KEY", "sesame-1234"));
    variables.put(name, value);
    assertThatThrownBy(() -> FirstUser.read(variables))
        .hasMessageContaining(name)
        .hasMessageNotContaining("sesame");
  }
}
