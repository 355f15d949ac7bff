package org.martlet.objectserver.index;

import java.util.HashMap;
import java.util.Map;
import org.martlet.common.model.Timestamp;

/// How old the tombstones of each policy are at most, as the last scan and the changes since have
/// shown. It spares a device without a [TombstoneIndex] the scans that would find nothing.
///
/// - Threads: any.
public final class OldestTombstones {
  private final Map<Integer, Long> known = new HashMap<>();
  private final Map<Integer, Long> scanning = new HashMap<>();

  OldestTombstones() {}

  /// Whether the policy may have a tombstone whose clocks are older than a moment.
  public synchronized boolean mayBeBefore(int policy, Timestamp moment) {
    return known.getOrDefault(policy, 0L) <= moment.ticks();
  }

  public synchronized void scanBegins(int policy) {
    scanning.put(policy, Long.MAX_VALUE);
  }

  /// Notes a tombstone that a scan has read, or that a change has made visible.
  public synchronized void saw(int policy, long ticks) {
    known.computeIfPresent(policy, (any, oldest) -> Math.min(oldest, ticks));
    scanning.computeIfPresent(policy, (any, oldest) -> Math.min(oldest, ticks));
  }

  /// Has no effect if the scan began before the device was opened.
  public synchronized void scanEnds(int policy) {
    Long oldest = scanning.remove(policy);
    if (oldest != null) {
      known.put(policy, oldest);
    }
  }
}
