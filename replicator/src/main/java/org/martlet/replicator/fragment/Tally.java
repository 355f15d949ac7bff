package org.martlet.replicator.fragment;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.martlet.common.erasure.Scheme;
import org.martlet.replicator.run.FragmentStatus;
import org.martlet.replicator.run.Space;

/// Counts the bodies and the work of one [Site].
///
/// - Threads: any; nothing blocks.
final class Tally {
  private final InstantSource clock;
  private SortedMap<Integer, Long> bodies = new TreeMap<>();
  private List<String> unreached = List.of();
  private double reached = Double.NaN;
  private boolean isFilled;
  private long copied;
  private long rebuilt;
  private long handedOver;
  private long left;
  private long done;
  private Instant since;

  Tally(InstantSource clock) {
    this.clock = clock;
    this.since = clock.instant();
  }

  /// A pass has counted the bodies, and the fragments to get or to hand over.
  ///
  /// @param missed the primaries that it has not reached
  /// @param share see [Peers#shareReached]
  synchronized void surveyed(
      Survey.Result survey, List<String> missed, double share, long misplaced) {
    long backlog = survey.lacking() + misplaced;
    if (left == 0 && backlog > 0) {
      done = 0;
      since = clock.instant();
    }
    bodies = survey.bodies();
    unreached = missed;
    reached = share;
    isFilled &= survey.lacking() == 0;
    left = backlog;
  }

  /// A pass has been through the device's gaps.
  synchronized void filled(boolean all) {
    isFilled = all;
  }

  /// One fragment of the backlog needs nothing more.
  synchronized void advance() {
    done++;
    left = Math.max(0, left - 1);
  }

  /// A pass has been through its backlog, and this much remains.
  synchronized void remaining(long backlog) {
    left = backlog;
  }

  synchronized void copied() {
    copied++;
  }

  synchronized void rebuilt() {
    rebuilt++;
  }

  synchronized void handedOver() {
    handedOver++;
  }

  synchronized FragmentStatus status(Space space, String device, Scheme scheme) {
    long millis = Duration.between(since, clock.instant()).toMillis();
    Optional<Duration> eta =
        left == 0 || done == 0 || millis < 0
            ? Optional.empty()
            : Optional.of(Duration.ofMillis(Math.round((double) millis / done * left)));
    return new FragmentStatus(
        space,
        device,
        scheme,
        bodies,
        unreached,
        reached,
        isFilled,
        new FragmentStatus.Done(copied, rebuilt, handedOver, done),
        left,
        eta);
  }
}
