package org.martlet.replicator.run;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.martlet.common.erasure.Scheme;

/// The bodies of one policy as one device sees them, and its work on their fragments.
///
/// @param bodies how many bodies have so many fragments on devices that answer. The first primary
///     that answers counts a partition, so the sum over all devices has each body once
/// @param unreached the primaries that this count has missed, as `address/device`
/// @param reached the share of the primaries that it has reached, over all partitions of the
///     device; NaN without a count. Below a half, other devices may have a better count
/// @param isFilled whether a pass has got all fragments for the device that the others could give,
///     and no survey has found a gap since
/// @param left fragments that the device has yet to get or to hand over
/// @param eta until none is left; empty without a basis for an estimate
public record FragmentStatus(
    Space space,
    String device,
    Scheme scheme,
    SortedMap<Integer, Long> bodies,
    List<String> unreached,
    double reached,
    boolean isFilled,
    Done done,
    long left,
    Optional<Duration> eta) {
  public FragmentStatus {
    bodies = Collections.unmodifiableSortedMap(new TreeMap<>(bodies));
    unreached = List.copyOf(unreached);
  }

  /// Fragments since the device was opened.
  ///
  /// @param copied fetched or sent as they were
  /// @param rebuilt computed from others
  /// @param handedOver removed here, because their primary has them
  /// @param lately got or handed over since the present backlog, or else the last one, began
  public record Done(long copied, long rebuilt, long handedOver, long lately) {}

  /// How safe a body is.
  public enum State {
    WHOLE,
    DEGRADED,
    /// Fragments are missing, and one more loss makes it unreadable.
    CRITICAL,
    UNREADABLE
  }

  public long bodiesIn(State state) {
    return bodies.entrySet().stream()
        .filter(count -> stateWith(count.getKey()) == state)
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  private State stateWith(int fragments) {
    if (fragments >= scheme.fragments()) {
      return State.WHOLE;
    }
    if (fragments == scheme.data()) {
      return State.CRITICAL;
    }
    return fragments > scheme.data() ? State.DEGRADED : State.UNREADABLE;
  }

  /// Whether this is a replicated policy, and the device has no bodies to report in it.
  public boolean isUnused() {
    return scheme.isCopies() && bodies.isEmpty() && left == 0 && done.lately() == 0;
  }
}
