package org.martlet.storageservice.large;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.martlet.storageservice.container.Failure;

/// Mirrors and imports read manifests that another store has written.
class ForeignManifestTest {
  private static byte[] withField(String value) {
    return ("[{\"name\":\"/c/o\",\"bytes\":1,\"more\":" + value + "}]").getBytes(UTF_8);
  }

  @Test
  void anEntryThatWouldBecomeATreeIsRefused() {
    assertThat(LargeObjects.entries(withField("1"))).hasSize(1);
    assertThatThrownBy(() -> LargeObjects.entries(withField("[{},{}]")))
        .isInstanceOf(Failure.class);
  }
}
