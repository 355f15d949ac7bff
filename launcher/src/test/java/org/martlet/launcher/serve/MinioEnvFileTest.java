package org.martlet.launcher.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.control.operator.UserMistake;

class MinioEnvFileTest {
  @TempDir Path work;

  private Map<String, String> read(String text) throws IOException {
    Path file = Files.writeString(work.resolve("minio"), text);
    return MinioEnvFile.read(Map.of(MinioEnvFile.VARIABLE, file.toString()));
  }

  @Test
  void readsWhatPeopleSave() throws IOException {
    assertThat(
            read(
                "\uFEFF# The root user\r\nexport MINIO_ROOT_USER=\"app\"\r\n\r\n  MINIO_ROOT_PASSWORD='a=b #c'\nMINIO_OPTS=\nMINIO_BROWSER = off"))
        .isEqualTo(
            Map.of(
                "MINIO_ROOT_USER", "app",
                "MINIO_ROOT_PASSWORD", "a=b #c",
                "MINIO_OPTS", "",
                "MINIO_BROWSER", "off"));
  }

  @Test
  void theFileWinsAndItsRestrictionsCount() throws IOException {
    Map<String, String> all =
        MinioEnvFile.over(
            Map.of("MINIO_ROOT_USER_FILE", "/missing", "MINIO_BROWSER", "on"),
            read(
                "MINIO_ROOT_USER=app\nMINIO_ROOT_PASSWORD=password\nMINIO_BROWSER=off\nMINIO_KMS_SERVER=x"));
    var variables = new MinioVariables(all);
    assertThat(variables.console().isOn()).isFalse();
    assertThat(variables.translated()).containsEntry(FirstUser.ACCESS_KEY, "app");
    assertThatThrownBy(() -> StrayVariables.check(variables.translated()))
        .hasMessageStartingWith("MINIO_KMS_SERVER");
  }

  @ParameterizedTest
  @ValueSource(strings = {"sesame", "A=\"sesame\" # why", "A='sesame", "MARTLET_HEAP=sesame"})
  void aLineThatIsNotUnderstoodIsNamedWithoutItsValue(String line) {
    assertThatThrownBy(() -> read("# first\n" + line))
        .hasMessageContaining("line 2")
        .hasMessageNotContaining("sesame");
  }

  @Test
  void anyTextIsReadOrRefused() {
    List<String> pieces = List.of("A", "=", "\"", "'", "#", " ", "\n", "\r", "export ", "\u0085");
    Random random = new Random(1);
    int read = 0;
    for (int round = 0; round < 20_000; round++) {
      String text =
          random
              .ints(random.nextInt(8), 0, pieces.size())
              .mapToObj(pieces::get)
              .collect(Collectors.joining());
      try {
        Map<String, String> found = MinioEnvFile.parse(text, "file");
        found.forEach((name, value) -> assertThat(text).contains(name, value));
        read += found.size();
      } catch (UserMistake e) {
        assertThat(e).hasMessageStartingWith("file, line ");
      }
    }
    assertThat(read).isPositive();
  }
}
