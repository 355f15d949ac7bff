package org.martlet.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.martlet.common.runtime.ExponentialBackoff.Pause;

class ExponentialBackoffTest {
  private final ExponentialBackoff backoff =
      new ExponentialBackoff(Duration.ofSeconds(1), Duration.ofSeconds(5));

  @Test
  void pausesDoubleUpToTheLimitHoweverManyFailuresThereAre() {
    assertThat(IntStream.of(-1, 0, 1, 2, 3, 64, Integer.MAX_VALUE).mapToObj(backoff::pause))
        .extracting(Duration::toMillis)
        .containsExactly(1000L, 1000L, 2000L, 4000L, 5000L, 5000L, 5000L);
    assertThat(backoff.longer(Duration.ofSeconds(2))).hasSeconds(4);
    assertThat(backoff.longer(Duration.ofSeconds(3))).hasSeconds(5);
  }

  @Test
  void aPauseEndsWhenTheClockIsSetFarBack() {
    Instant ahead = Instant.EPOCH.plus(Duration.ofDays(365));
    Pause pause = backoff.failed(Pause.NONE, ahead);

    assertThat(backoff.lasts(pause, ahead)).isTrue();
    assertThat(backoff.lasts(pause, Instant.EPOCH)).isFalse();
  }

  @Test
  void aFailureDuringAPauseDoesNotProlongIt() {
    Pause first = backoff.failed(Pause.NONE, Instant.EPOCH);

    assertThat(backoff.failed(first, Instant.ofEpochMilli(999))).isEqualTo(first);
    assertThat(backoff.failed(first, Instant.ofEpochSecond(1)))
        .isEqualTo(new Pause(2, Instant.ofEpochSecond(3)));
  }
}
