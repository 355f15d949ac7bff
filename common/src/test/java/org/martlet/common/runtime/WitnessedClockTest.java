package org.martlet.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class WitnessedClockTest {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration MONTH = Duration.ofDays(30);
  private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

  private static final class Machine extends Ticker implements Timing {
    private Instant wall = START;
    private long nanos;

    void run(Duration time) {
      step(time);
      nanos += time.toNanos();
    }

    void step(Duration by) {
      wall = wall.plus(by);
    }

    @Override
    public long read() {
      return nanos;
    }

    @Override
    public Instant instant() {
      return wall;
    }

    @Override
    public Ticker ticker() {
      return this;
    }

    @Override
    public void sleep(Duration time) {
      run(time);
    }

    @Override
    public LoopTimer timer(String loop) {
      return LoopTimer.system();
    }
  }

  private final Machine machine = new Machine();
  private final WitnessedClock clock = new WitnessedClock(machine);
  private boolean areOthersHeard = true;

  WitnessedClockTest() {
    clock.await(() -> areOthersHeard);
  }

  private void recall(Instant noted) {
    clock.recall(new WitnessedClock.Note(noted, Duration.ZERO, Duration.ZERO));
  }

  private Duration lag() {
    return Duration.between(WitnessedClock.proven(clock), clock.instant());
  }

  @Test
  void aFirstStartAndSmallStepsAreBelieved() {
    assertThat(lag()).isZero();
    recall(START.minus(WitnessedClock.FAR));
    assertThat(lag()).isZero();
    machine.step(WitnessedClock.LEAP);
    assertThat(lag()).isZero();
  }

  @Test
  void aClockThatComesBackFromThePastDatesNothingInTheFuture() {
    TimestampSource timestamps = new TimestampSource(clock);
    timestamps.next();

    for (Duration behind :
        List.of(MONTH, DAY, MONTH, Duration.ofSeconds(1), MONTH, Duration.ZERO)) {
      machine.wall = START.minus(behind);

      assertThat(timestamps.next().toInstant()).isBetween(START, START.plusSeconds(10));
    }
  }

  @Test
  void aLeapIsBelievedAfterADay() {
    machine.step(MONTH);
    assertThat(lag()).isEqualTo(MONTH);
    machine.run(DAY.minusSeconds(1));
    assertThat(lag()).isEqualTo(MONTH);
    machine.run(Duration.ofSeconds(1));
    assertThat(lag()).isZero();
  }

  @Test
  void aLeapDoesNotInheritTheTrialOfAnEarlierOne() {
    machine.step(DAY);
    assertThat(lag()).isEqualTo(DAY);
    machine.run(Duration.ofHours(23));
    machine.step(MONTH);
    machine.run(Duration.ofHours(1));
    assertThat(lag()).isEqualTo(MONTH);
  }

  @Test
  void aLaptopThatSleepsEveryNightDoesNotFallBehind() {
    for (int night = 0; night < 100; night++) {
      machine.step(Duration.ofHours(16));
      assertThat(lag()).isLessThanOrEqualTo(Duration.ofDays(5));
      machine.run(Duration.ofHours(8));
    }
  }

  @Test
  void norDoesAMachineThatIsSwitchedOffEveryNight() {
    WitnessedClock.Note note = clock.note();
    for (int night = 0; night < 100; night++) {
      machine.step(Duration.ofHours(16));
      WitnessedClock next = new WitnessedClock(machine);
      next.recall(note);
      assertThat(Duration.between(WitnessedClock.proven(next), next.instant()))
          .isBetween(Duration.ofHours(16), Duration.ofDays(5));
      machine.run(Duration.ofHours(8));
      note = next.note();
    }
  }

  @Test
  void theTrialOfAnEarlierRunProvesNoOtherLeap() {
    machine.step(DAY);
    clock.recall(new WitnessedClock.Note(START, MONTH, DAY));
    assertThat(lag()).isEqualTo(DAY);
  }

  @Test
  void aClockFarBehindIsBelievedOnlyWhenItIsConfirmed() {
    machine.step(MONTH.negated());
    assertThat(WitnessedClock.isBehind(clock)).isTrue();
    machine.run(DAY.multipliedBy(3));
    assertThat(WitnessedClock.isBehind(clock)).isTrue();
    assertThat(lag()).isZero();
    clock.confirm();
    assertThat(WitnessedClock.doubt(clock)).isEmpty();
  }

  @Test
  void theLatestNoteCounts() {
    recall(START.minus(MONTH));
    recall(START.minus(DAY));
    recall(START.minus(MONTH));
    assertThat(lag()).isEqualTo(DAY);
  }

  @Test
  void anotherMachineProvesOnlyWhatItHasReckoned() {
    areOthersHeard = false;
    recall(START.minus(MONTH));
    clock.hear(START.minus(MONTH));
    assertThat(lag()).isEqualTo(MONTH);
    clock.hear(START.minus(DAY));
    assertThat(lag()).isEqualTo(DAY);
    clock.hear(START);
    assertThat(lag()).isZero();
    assertThat(WitnessedClock.unseen(clock)).isZero();
  }

  @Test
  void aSharedLeapStaysExcusedForADayWhenAnotherMachineBelievesItFirst() {
    recall(START.minus(MONTH));
    clock.hear(START);
    assertThat(lag()).isZero();
    assertThat(WitnessedClock.unseen(clock)).isEqualTo(MONTH);
    machine.run(DAY);
    assertThat(WitnessedClock.unseen(clock)).isZero();
  }

  @Test
  void withoutTheOtherMachinesNoTrialEndsAndNoTimeIsExcused() {
    areOthersHeard = false;
    recall(START.minus(MONTH));
    machine.run(DAY.multipliedBy(2));
    assertThat(lag()).isEqualTo(MONTH);
    assertThat(WitnessedClock.unseen(clock)).isZero();

    areOthersHeard = true;
    assertThat(WitnessedClock.unseen(clock)).isEqualTo(MONTH);
  }
}
