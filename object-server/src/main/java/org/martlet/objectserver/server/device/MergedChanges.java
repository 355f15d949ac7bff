package org.martlet.objectserver.server.device;

import com.google.common.base.Ticker;
import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.function.Supplier;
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
  private final Multiset<Change> unwatched = ConcurrentHashMultiset.create();
  private long completeSince;

  public MergedChanges(Ticker ticker) {
    this.ticker = ticker;
    this.completeSince = ticker.read();
  }

  /// Runs the step that submits a merge and attaches [#add] to its outcome. Between the two, the
  /// merge may be committed and even replaced, so it is unknown whether it was here.
  public <T> T whileSubmitting(ObjectKey key, ObjectClocks merging, Supplier<T> step) {
    Change change = new Change(key, merging);
    unwatched.add(change);
    try {
      return step.get();
    } finally {
      unwatched.remove(change);
    }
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

  /// For how long no merge has brought this change, at least; empty if one has.
  ///
  /// @param change empty if it is neither a body nor a tombstone
  public synchronized Optional<Duration> notMergedFor(
      ObjectKey key, Optional<ObjectClocks> change) {
    Optional<Change> asked = change.map(clocks -> new Change(key, clocks));
    if (asked.filter(mergedAt::containsKey).isPresent()) {
      return Optional.empty();
    }
    boolean isUnknown = asked.filter(unwatched::contains).isPresent();
    return Optional.of(Duration.ofNanos(isUnknown ? 0 : ticker.read() - completeSince));
  }
}
