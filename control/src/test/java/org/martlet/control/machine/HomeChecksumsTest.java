package org.martlet.control.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HomeChecksumsTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden/checksums-1");

  @TempDir Path work;

  @Test
  void readsTheFirstFormatAndWritesItAlike() throws IOException {
    HomeChecksums golden = HomeChecksums.of(new Home(GOLDEN)).orElseThrow();
    assertThat(golden.starts()).isEqualTo(3);
    assertThat(golden.revision()).isEqualTo(17);
    assertThat(golden.files().get("etc/cluster.toml").time())
        .hasToString("2027-01-09T12:00:00.123456789Z");

    golden.storeIn(new Home(work));
    assertThat(work.resolve("checksums")).hasSameBinaryContentAs(GOLDEN.resolve("checksums"));
  }

  @Test
  void noFlippedBitGoesUnnoticed() throws IOException {
    byte[] sound = Files.readAllBytes(GOLDEN.resolve("checksums"));
    for (int at = 0; at < sound.length; at++) {
      byte[] damaged = sound.clone();
      damaged[at] ^= (byte) (1 << at % 8);
      Files.write(work.resolve("checksums"), damaged);
      assertThat(HomeChecksums.of(new Home(work))).as("byte %d", at).isEmpty();
    }
  }
}
