package org.martlet.containerserver.listing;

import com.google.common.primitives.Longs;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.kv.WriteMode;
import org.martlet.containerserver.listing.row.ListingKeys;

/// Decides which groups of changes need no sync, because the device's log of objects has them all.
///
/// - Invariant: each row that is written and not synced has at least the sequence that is on stable
///   storage under [ListingKeys#replayFrom]. A database that was closed has no such key.
/// - Source: `docs/adr/0030-one-sync.md`.
/// - Threads: the committer, except for [#synced].
final class UnsyncedRows {
  /// How long rows stay without a sync.
  static final Duration PERIOD = Duration.ofMillis(100);

  private static final long NO_KEY = Long.MAX_VALUE;

  /// Writes a batch.
  interface Write {
    void in(WriteMode mode) throws KeyValueFault;
  }

  private final KeyValueStore store;
  private long replayFrom = NO_KEY;
  private long highest;
  private long since;
  private volatile CompletableFuture<Boolean> synced = CompletableFuture.completedFuture(true);

  UnsyncedRows(KeyValueStore store) {
    this.store = store;
  }

  /// From which sequence a database may lack rows; empty if it lacks none.
  static OptionalLong lostIn(KeyValueReader stored) throws KeyValueFault {
    byte[] value = stored.get(ListingKeys.LISTINGS, ListingKeys.replayFrom());
    if (value == null) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(value.length == Long.BYTES ? Longs.fromByteArray(value) : 0);
  }

  /// Completes when all that is written by now is synced.
  CompletableFuture<?> synced() {
    return synced;
  }

  /// Writes the batch of a group, in the mode that it needs.
  void write(List<PendingChange<?>> group, KeyValueBatch batch, long nanos, Write write)
      throws KeyValueFault {
    LongSummaryStatistics logged = new LongSummaryStatistics();
    group.forEach(change -> change.loggedAt().ifPresent(logged));
    boolean isAllLogged = !group.isEmpty() && logged.getCount() == group.size();
    highest = Math.max(highest, logged.getMax());
    if (isAllLogged && logged.getMin() >= replayFrom) {
      if (!batch.isEmpty()) {
        write.in(WriteMode.LOGGED);
      }
      if (synced.isDone()) {
        since = nanos;
        synced = new CompletableFuture<>();
      }
    } else if (isAllLogged) {
      highest = logged.getMax();
      writeSynced(batch, logged.getMin(), write);
    } else if (!synced.isDone() || synced.isCompletedExceptionally()) {
      // Also without a change: a sender may learn from this group that a row is here already.
      writeSynced(batch, highest, write);
    } else if (!batch.isEmpty()) {
      write.in(WriteMode.SYNCED);
    }
  }

  private void writeSynced(KeyValueBatch batch, long from, Write write) throws KeyValueFault {
    batch.put(ListingKeys.LISTINGS, ListingKeys.replayFrom(), Longs.toByteArray(from));
    // After a failure, either value may be on the disk.
    replayFrom = replayFrom == NO_KEY ? NO_KEY : Math.max(replayFrom, from);
    write.in(WriteMode.SYNCED);
    replayFrom = from;
    synced.complete(true);
    synced = CompletableFuture.completedFuture(true);
  }

  /// Nanoseconds until a sync is due; empty if none is.
  OptionalLong dueIn(long nanos) {
    return synced.isDone()
        ? OptionalLong.empty()
        : OptionalLong.of(since + PERIOD.toNanos() - nanos);
  }

  /// A write has failed, so the marks of the rows must stay.
  void failed(Throwable cause) {
    synced.completeExceptionally(cause);
  }

  /// Syncs for the last time.
  void close() throws KeyValueFault {
    if (replayFrom != NO_KEY) {
      KeyValueBatch batch = store.newBatch();
      batch.delete(ListingKeys.LISTINGS, ListingKeys.replayFrom());
      store.write(batch, WriteMode.SYNCED);
      synced.complete(true);
    }
  }
}
