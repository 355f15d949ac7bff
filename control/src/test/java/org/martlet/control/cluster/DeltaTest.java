package org.martlet.control.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Bytes;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DeltaTest {
  private static final int LIMIT = 1 << 20;

  private final Random random = new Random(Long.getLong("fuzz.seed", 1));

  private byte[] noise(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  /// Replaces up to 20 bytes by up to 20 others.
  private byte[] edited(byte[] text) {
    int from = random.nextInt(text.length + 1);
    int to = Math.min(text.length, from + random.nextInt(21));
    return Bytes.concat(
        Arrays.copyOf(text, from),
        noise(random.nextInt(21)),
        Arrays.copyOfRange(text, to, text.length));
  }

  @Test
  void itGivesTheTextAndGrowsWithTheEditsAlone() {
    for (int round = 0; round < 300; round++) {
      byte[] base = noise(random.nextInt(1 << random.nextInt(18)));
      int edits = random.nextInt(6);
      byte[] text = base;
      for (int edit = 0; edit < edits; edit++) {
        text = edited(text);
      }

      byte[] delta = Delta.between(base, text);

      assertThat(Delta.apply(base, delta, LIMIT)).isEqualTo(text);
      assertThat(delta.length).isLessThan(600 * (edits + 1));
    }
  }

  @Test
  void withDamageOrAnotherBaseItGivesNoOtherText() {
    byte[] base = noise(3_000);
    byte[] text = edited(edited(base));
    byte[] delta = Delta.between(base, text);
    int refused = 0;
    for (int round = 0; round < 3_000; round++) {
      try {
        assertThat(
                round % 3 == 0
                    ? Delta.apply(edited(base), delta, LIMIT)
                    : Delta.apply(base, edited(delta), LIMIT))
            .isEqualTo(text);
      } catch (IllegalArgumentException e) {
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(2_000);
    assertThatThrownBy(() -> Delta.apply(base, delta, 100)).hasMessageContaining("more than 100");
  }
}
