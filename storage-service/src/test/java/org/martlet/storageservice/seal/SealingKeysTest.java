package org.martlet.storageservice.seal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

public class SealingKeysTest {
  private static final byte[] SECRET = "forty characters".getBytes(StandardCharsets.UTF_8);

  public static SealingKeys keys(String... configured) {
    return new SealingKeys(
        Stream.of(configured).map(key -> key.getBytes(StandardCharsets.UTF_8)).toList());
  }

  @Property(tries = 200)
  void whatWasSealedOpensAsItWasAndOnlyWhereItBelongs(
      @ForAll byte[] content, @ForAll String context, @ForAll String other, @ForAll long seed) {
    SealingKeys keys = keys("one");
    byte[] sealed = keys.seal(content, context, new SplittableRandom(seed));
    assertThat(keys.open(sealed, context)).contains(content);
    assertThat(keys("two").open(sealed, context)).isEmpty();
    if (!Arrays.equals(
        context.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8))) {
      assertThat(keys.open(sealed, other)).isEmpty();
    }
  }

  @Property(tries = 300)
  void nothingOpensThatWasChangedOrCut(
      @ForAll @IntRange(max = 44) int at, @ForAll @IntRange(min = 1, max = 255) int change) {
    byte[] sealed = keys("one").seal(SECRET, "a", new SplittableRandom(1));
    assertThat(sealed).hasSize(45);
    assertThat(keys("one").open(Arrays.copyOf(sealed, at), "a")).isEmpty();
    sealed[at] ^= (byte) change;
    assertThat(keys("one").open(sealed, "a")).isEmpty();
  }

  @Property(tries = 300)
  void anyBytesAreNothingThatOpens(@ForAll byte[] bytes) {
    assertThat(keys("one", "two").open(bytes, "")).isEmpty();
  }

  @Test
  void theKeysChangePlacesWhileAllThatWasSealedOpens() {
    SealingKeys keys = keys("one");
    byte[] old = keys.seal(SECRET, "a", new SplittableRandom(1));
    byte[] mark = keys.mark(SECRET, 3);
    keys.change(List.of(bytes("two"), bytes("one")));
    assertThat(keys.open(old, "a")).contains(SECRET);
    assertThat(keys.marked(SECRET, mark)).isTrue();
    byte[] later = keys.seal(SECRET, "a", new SplittableRandom(1));
    keys.change(List.of(bytes("two")));
    assertThat(keys.open(later, "a")).contains(SECRET);
    assertThat(keys.open(old, "a")).isEmpty();
    assertThat(keys.marked(SECRET, mark)).isFalse();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
