package org.martlet.storageservice.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GlobTest {
  private final Random random = new Random(7);

  private String text(String letters, int most) {
    StringBuilder text = new StringBuilder();
    for (int left = random.nextInt(most + 1); left > 0; left--) {
      text.append(letters.charAt(random.nextInt(letters.length())));
    }
    return text.toString();
  }

  @Test
  void matchesWhatTheSameRegularExpressionMatches() {
    int matched = 0;
    for (int i = 0; i < 4000; i++) {
      boolean isLong = i % 2 == 0;
      String text = isLong ? text("aaaaaaab€", 200) : text("ab*?", 5);
      String pattern =
          isLong ? "*" + text("aab€?", 5) + "*" + text("aaab?", 9) + "*" : text("ab*?", 6);
      boolean expected = text.matches(pattern.replace('?', '.').replace("*", ".*"));
      assertThat(new Glob(pattern).matches(text)).as("%s in %s", pattern, text).isEqualTo(expected);
      matched += expected ? 1 : 0;
    }
    assertThat(matched).isBetween(1000, 3000);
  }

  @Test
  void aLongPieceIsFoundAtEveryPlace() {
    String piece = "a?".repeat(50) + "b";
    for (int before = 0; before < 200; before++) {
      String text = "a".repeat(before + 100) + "b";
      assertThat(new Glob("*" + piece + "*").matches(text)).isTrue();
      assertThat(new Glob("*" + piece + "*b").matches(text)).isFalse();
      assertThat(new Glob("?".repeat(before + 1) + "*" + piece + "*").matches(text)).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"*%sb%d", "*%sb%d*", "*?%s?b%d*", "*a*a*%s*b%d*"})
  void aPolicyFullOfPatternsThatNearlyMatchTakesLittleTime(String form) {
    List<Glob> patterns =
        IntStream.range(0, 76).mapToObj(i -> new Glob(form.formatted("a".repeat(245), i))).toList();
    long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    assertThat(Glob.anyMatches(patterns, "a".repeat(16_000))).isFalse();
    long used = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before;
    assertThat(Duration.ofNanos(used)).isLessThan(Duration.ofMillis(300));
  }
}
