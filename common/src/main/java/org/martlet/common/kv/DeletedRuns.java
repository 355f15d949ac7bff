package org.martlet.common.kv;

import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.rocksdb.PerfContext;
import org.rocksdb.RocksDB;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compacts the long runs of deleted keys that cursors meet.
///
/// RocksDB keeps a deleted key until compaction happens to reach it, and each scan steps over it.
/// So without this, the first page of a range that was emptied would cost as much as all its former
/// keys. To compact all tables with many deletions instead would rewrite the whole family again and
/// again for deletions of scattered keys, which hinder no scan.
///
/// - Bound: one compaction at a time, for a tenth of the time at most. A run that is met meanwhile
///   stays until it is met again.
/// - Threads: any; nothing blocks. The work has a thread only while it runs.
final class DeletedRuns {
  /// Some 10 ms for a cursor.
  static final int LONG_RUN = 50_000;

  private static final Logger LOG = LoggerFactory.getLogger(DeletedRuns.class);
  private static final int REST_FACTOR = 9;

  /// Rewrites a range; blocks.
  interface Compaction {
    void run(KeyValueFamily family, KeyRange range) throws KeyValueFault;
  }

  private final RocksDB db;
  private final Compaction compaction;
  private final AtomicBoolean isBusy = new AtomicBoolean();
  private volatile long restsUntil = System.nanoTime();

  DeletedRuns(RocksDB db, Compaction compaction) {
    this.db = db;
    this.compaction = compaction;
  }

  /// For a new cursor; null if the family is not one that clients page through.
  @Nullable Watch watch(KeyValueFamily family, KeyRange range) {
    return family.access() == KeyValueFamily.Access.SCAN_AND_PROBE
        ? new Watch(family, range)
        : null;
  }

  private void met(KeyValueFamily family, KeyRange run) {
    if (System.nanoTime() - restsUntil >= 0 && isBusy.compareAndSet(false, true)) {
      Thread.ofPlatform().daemon().name("compact-deleted").start(() -> compact(family, run));
    }
  }

  private void compact(KeyValueFamily family, KeyRange run) {
    long began = System.nanoTime();
    try {
      compaction.run(family, run);
    } catch (KeyValueFault | IllegalStateException e) {
      LOG.debug("a run of deleted keys was not compacted", e);
    } finally {
      long now = System.nanoTime();
      restsUntil = now + REST_FACTOR * (now - began);
      isBusy.set(false);
    }
  }

  /// Counts the deleted keys that each move of one cursor steps over.
  ///
  /// Threads: that of the cursor, inside the gate.
  final class Watch {
    private final KeyValueFamily family;
    private final KeyRange range;

    /// The last key that the cursor has shown or sought; null for the end of the range.
    private byte @Nullable [] from;

    /// RocksDB counts for each thread.
    private @Nullable Thread thread;

    private @Nullable PerfContext counts;
    private long before;

    private Watch(KeyValueFamily family, KeyRange range) {
      this.family = family;
      this.range = range;
    }

    void isAt(byte @Nullable [] key) {
      from = key;
    }

    void beginMove() {
      before = skipped();
    }

    boolean wasLong() {
      return skipped() - before >= LONG_RUN;
    }

    /// @param to where the move has ended; null for the end of the range
    void compact(boolean isForward, byte @Nullable [] to) {
      byte[] lower = isForward ? from : to;
      byte[] upper = isForward ? to : from;
      met(
          family,
          KeyRange.of(
              lower == null ? range.lower() : lower, upper == null ? range.upper() : upper));
    }

    private long skipped() {
      if (counts == null || !Thread.currentThread().equals(thread)) {
        thread = Thread.currentThread();
        counts = db.getPerfContext();
      }
      return counts.getInternalDeleteSkippedCount();
    }
  }
}
