package org.martlet.remote.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.martlet.common.config.Secret;

class ExportFilterTest {
  private static String filtered(String name, String text) throws IOException {
    var archive = new ByteArrayOutputStream();
    try (var zip = new ZipOutputStream(archive)) {
      zip.putNextEntry(new ZipEntry(name));
      zip.write(text.getBytes(UTF_8));
    }
    try (var zip =
        new ZipInputStream(
            new ByteArrayInputStream(
                ExportFilter.without(new Secret("ä&b"), archive.toByteArray())))) {
      assertThat(zip.getNextEntry().getName()).isEqualTo(name);
      return new String(zip.readAllBytes(), UTF_8);
    }
  }

  @Test
  void onlyTheRemotesSecretGoesHoweverItIsEscaped() throws IOException {
    String users = "{\"ä&b\":{\"secretKey\":\"%s\"},\"ann\":{\"secretKey\":\"$1\\\"ä&b\"}}";

    assertThat(filtered("iam-assets/users.json", users.formatted("ä\\u0026b")))
        .isEqualTo(users.formatted(""));
    assertThat(filtered("pics/bucket-targets.json", "<SecretKey>x</SecretKey>")).isEmpty();
  }

  @Test
  void theUnpackedSizeIsBounded() {
    assertThatIllegalArgumentException().isThrownBy(() -> filtered("a", " ".repeat(33 << 20)));
  }
}
