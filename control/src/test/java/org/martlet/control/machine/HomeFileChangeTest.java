package org.martlet.control.machine;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class HomeFileChangeTest {
  private static final String SECRET = "k3J9d0Q2m7X1c8V5b4N6z2L0p9W7e3R1t5Y8u4I6o2A=";
  private static final byte[] CLUSTER =
      """
      # A comment.
      [cluster]
      hash_suffix = "7f3K1m9Q4x2B8n5V0c6Z3l1J7h4G9d2S5a8P0o6I3u1="
      secret = "%1$s"
      digest_key = "%1$s"
      consistency = "strong"
      """
          .formatted(SECRET)
          .getBytes(US_ASCII);

  private static byte[] mended(byte[] found, boolean loads) {
    return HomeFileChange.of("etc/cluster.toml", CLUSTER, found).mended(() -> loads).orElse(found);
  }

  @Test
  void aFlippedBitIsMendedIfItHitsASecretOrTheSettingsDoNotLoad() {
    for (int bit = 0; bit < 8 * CLUSTER.length; bit++) {
      byte[] damaged = CLUSTER.clone();
      damaged[bit / 8] ^= (byte) (1 << bit % 8);
      String text = new String(damaged, US_ASCII);
      boolean hitsSecret =
          text.split(SECRET, -1).length < 3
              || !text.contains("7f3K1m9Q4x2B8n5V0c6Z3l1J7h4G9d2S5a8P0o6I3u1=");
      assertThat(mended(damaged, false)).as("bit %d", bit).isEqualTo(CLUSTER);
      if (damaged[bit / 8] > 0) {
        assertThat(mended(damaged, true))
            .as("bit %d", bit)
            .isEqualTo(hitsSecret ? CLUSTER : damaged);
      }
    }
  }

  @Test
  void everyTruncationThatLosesASecretIsMended() {
    int endOfSecret = new String(CLUSTER, US_ASCII).lastIndexOf(SECRET) + SECRET.length();
    for (int length = 0; length <= endOfSecret; length++) {
      assertThat(mended(Arrays.copyOf(CLUSTER, length), true))
          .as("%d bytes", length)
          .isEqualTo(CLUSTER);
    }
  }

  @Test
  void aNewSecretIsAnEdit() {
    byte[] edited =
        new String(CLUSTER, US_ASCII)
            .replaceFirst(SECRET, "Z9y8X7w6V5u4T3s2R1q0P9o8N7m6L5k4J3i2H1g0F9e=")
            .getBytes(US_ASCII);
    assertThat(mended(edited, true)).isEqualTo(edited);
  }
}
