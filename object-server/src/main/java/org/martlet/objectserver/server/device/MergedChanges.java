package org.martlet.objectserver.server.device;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.LinkedHashMap;
import org.martlet.common.model.Timestamp;
import org.martlet.objectserver.state.Etag;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;

/// The bodies and tombstones that other replicas have lately brought to a device. The proxy's own
/// request may come later, when something newer has replaced them. It must not count as refused: a
/// client may have read the change here.
///
/// - Source: `docs/adr/0025-majorities.md`.
/// - Bounds: the last [#MOST] changes, in memory.
/// - Threads: any.
public final class MergedChanges {
  static final int MOST = 4096;

  /// Two proxies may choose the same clock, so the clock alone does not identify a change.
  private record Change(ObjectKey key, Timestamp at, boolean deleted, Etag etag) {
    Change(ObjectKey key, ObjectClocks clocks) {
      this(key, clocks.data(), clocks.deleted(), clocks.etag());
    }
  }

  private final Ticker ticker;
  private final LinkedHashMap<Change, Long> mergedAt = new LinkedHashMap<>();
  private long completeSince;

  public MergedChanges(Ticker ticker) {
    this.ticker = ticker;
    this.completeSince = ticker.read();
  }

  /// Notes the state of a record after a merge. A body under later metadata is not what its writer
  /// sent, and does not count.
  public synchronized void add(ObjectKey key, ObjectClocks merged) {
    if (merged.newest().equals(merged.data())) {
      mergedAt.putLast(new Change(key, merged), ticker.read());
      if (mergedAt.size() > MOST) {
        completeSince = mergedAt.pollFirstEntry().getValue();
      }
    }
  }

  public synchronized boolean contains(ObjectKey key, ObjectClocks change) {
    return mergedAt.containsKey(new Change(key, change));
  }

  /// How far back it knows all merges.
  public synchronized Duration reach() {
    return Duration.ofNanos(ticker.read() - completeSince);
  }
}
