package org.martlet.replicator.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.BodyReferences.Verdict;
import org.martlet.common.fragment.LastScan;
import org.martlet.common.protocol.ErasureTimes;

/// What the sweeper asks when there is little to find, and what it leaves when there is much.
@Tag("slow")
class SweepCostTest extends SweepCase {
  private long scanEnded;

  /// The device tells of more fragments than a test can have.
  private ScanNotes notesOf(long fragments) {
    return new ScanNotes() {
      @Override
      public LastScan last(int policy) {
        return new LastScan(scanEnded, fragments);
      }

      @Override
      public void ended(int policy) {
        scanEnded = wall.millis();
      }
    };
  }

  private void storeLive(int count) {
    IntStream.range(0, count).forEach(i -> local.verdicts.put(withoutNote(), Verdict.NAMED));
  }

  private int questionsIn(int seconds) {
    local.questions = 0;
    after(seconds);
    return local.questions;
  }

  @Test
  void aLargeDeviceRestsThroughARestartAndASmallOneDoesNot() {
    close.run();
    storeLive(15_000);
    Runnable first = sweeper.add(local, local, notesOf(15_000), probations(), List.of(0));
    assertThat(questionsIn(10 * MINUTE)).isEqualTo(15_000);
    first.run();
    Runnable large = sweeper.add(local, local, notesOf(288_000), probations(), List.of(0));
    assertThat(questionsIn(HOUR + 50 * MINUTE)).isZero();
    assertThat(questionsIn(20 * MINUTE)).isEqualTo(15_000);
    large.run();
    sweeper.add(local, local, notesOf(15_000), probations(), List.of(0));
    assertThat(questionsIn(10 * MINUTE)).isEqualTo(15_000);
  }

  @Test
  void theRestGrowsWithTheFragmentsUpToAMonthUnlessTheIntervalIsSet() {
    SweepPace usual = new SweepPace(ErasureTimes.DEFAULT);
    assertThat(usual.restFor(11_500_000).toDays()).isEqualTo(3);
    assertThat(usual.restFor(115_000_000)).hasDays(30);
    Duration day = Duration.ofDays(1);
    assertThat(new SweepPace(new ErasureTimes(day, day, day)).restFor(115_000_000)).isEqualTo(day);
  }

  @ParameterizedTest
  @ValueSource(ints = {2_000, 20_000})
  void oneUndecidedBodyCostsItsPageAgainAndNotALap(int live) {
    storeLive(live);
    BodyName doubtful = withoutNote();
    devices.get(1).verdicts.put(doubtful, Verdict.UNSURE);
    assertThat(questionsIn(10 * MINUTE)).isEqualTo(live + 1);
    assertThat(questionsIn(6 * MINUTE)).isBetween(1, Source.PAGE);
    devices.get(1).verdicts.remove(doubtful);
    after(10 * MINUTE);
    assertThat(local.fragments).hasSize(live);
    assertThat(questionsIn(30 * MINUTE)).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 1000})
  void deletionsWaitNoLongerWhenThereAreMore(int perTick) {
    for (int tick = 0; tick < 24; tick++) {
      for (int i = 0; i < perTick; i++) {
        deleted();
      }
      after(5);
    }
    assertThat(local.notes.size()).as("those of one grace").isLessThanOrEqualTo(14 * perTick);
  }
}
