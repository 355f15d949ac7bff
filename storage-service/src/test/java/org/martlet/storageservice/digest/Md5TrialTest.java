package org.martlet.storageservice.digest;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.martlet.storageservice.digest.Md5Trial.Verdict;

class Md5TrialTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private Duration waited = Duration.ZERO;
  private int pauses;

  private void sleep(Duration pause) {
    waited = waited.plus(pause);
    pauses++;
  }

  @Test
  void aKernelThatABusyJvmCompilesLateIsStillTaken() throws InterruptedException {
    Verdict verdict =
        Md5Trial.repeat(
            () -> waited.compareTo(HOUR) < 0 ? Verdict.SLOW : Verdict.GOOD, this::sleep);

    assertThat(verdict).isEqualTo(Verdict.GOOD);
    assertThat(waited).isLessThan(HOUR.plusMinutes(1));
    assertThat(pauses).as("late attempts are rare").isLessThan(800);
  }

  @Test
  void aWrongKernelIsNotTriedAgain() throws InterruptedException {
    assertThat(Md5Trial.repeat(() -> Verdict.WRONG, this::sleep)).isEqualTo(Verdict.WRONG);
    assertThat(pauses).isZero();
  }
}
