package org.martlet.replicator.sweep;

import com.google.common.collect.Comparators;
import java.time.Duration;
import org.martlet.common.protocol.ErasureTimes;

/// The sweeper's pauses. They follow from the cluster's times, and none of them is about safety.
record SweepPace(ErasureTimes times) {
  private static final Duration SHORTEST = Duration.ofMillis(500);
  private static final Duration LONGEST = Duration.ofSeconds(5);

  /// Between two looks for new notes, and after a full page without garbage.
  Duration tick() {
    return Comparators.min(LONGEST, Comparators.max(SHORTEST, times.grace().dividedBy(4)));
  }

  /// Until a failing device, or a note that was left, gets its next try.
  Duration retry() {
    return times.grace().dividedBy(2);
  }

  /// How long a note waits for a device with one of its fragments.
  Duration patience() {
    return times.grace().multipliedBy(10);
  }

  /// Five times as long as a walk over so many fragments takes, up to the cluster's maximum.
  Duration restFor(long fragments) {
    return Comparators.min(
        times.sweepIntervalMax(), tick().multipliedBy(5 * fragments).dividedBy(Source.PAGE));
  }

  /// Until the first walk, which then finds the remains of a crash old enough; and after a walk
  /// that has left something open.
  Duration earlyWalk() {
    return Comparators.min(times.sweepInterval(), times.commitWindow().plus(times.grace()));
  }
}
