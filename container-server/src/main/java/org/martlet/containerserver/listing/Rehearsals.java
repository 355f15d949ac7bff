package org.martlet.containerserver.listing;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.math.IntMath;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.model.Timestamp;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies changes to a transaction that is never written. That reads what the committer will read
/// for them, whatever it is: rows, versions, marks and digests.
///
/// A small listing that has just been changed is in memory, so its changes need no rehearsal. Nor
/// do short changes of a *warm* one: none of its last rows has waited for the disk. The first wait
/// ends that, also one of the committer.
///
/// Threads: any platform thread; [#run] blocks on the device.
final class Rehearsals {
  private static final Logger LOG = LoggerFactory.getLogger(Rehearsals.class);

  /// A listing is small below this many live rows, and this many bytes of all rows.
  private static final long SMALL_ROWS = 10_000;

  private static final long SMALL_BYTES = 1 << 20;

  /// A listing is warm after so many rows without a wait.
  static final int WARM_ROWS = 256;

  /// A longer change could keep the committer for a second, if it is the first to wait.
  private static final int SHORT_ROWS = 64;

  /// Less than a seek, and far more than a read from the page cache.
  private static final long WAIT_NANOS = Duration.ofMillis(2).toNanos();

  private static final Duration SIZE_KEPT = Duration.ofSeconds(5);
  private static final int SIZES_KEPT = 1024;

  private final KeyValueStore store;
  private final RowsAhead ahead;
  private final ListingEnvironment environment;
  private final Cache<ListingId, Boolean> isSmall;
  private final Cache<ListingId, Integer> rowsSinceWait;

  Rehearsals(KeyValueStore store, RowsAhead ahead, ListingEnvironment environment) {
    this.store = store;
    this.ahead = ahead;
    this.environment = environment;
    this.isSmall =
        CacheBuilder.newBuilder()
            .maximumSize(SIZES_KEPT)
            .expireAfterWrite(SIZE_KEPT)
            .ticker(environment.ticker())
            .build();
    this.rowsSinceWait =
        CacheBuilder.newBuilder()
            .maximumSize(SIZES_KEPT)
            .expireAfterAccess(SIZE_KEPT)
            .ticker(environment.ticker())
            .build();
  }

  /// Never blocks.
  boolean isNeededBy(ChangedRows<?> change) {
    return !change.rows().isEmpty()
        && !Boolean.TRUE.equals(isSmall.getIfPresent(change.listing()))
        && !(change.rows().size() <= SHORT_ROWS && isWarm(change.listing()));
  }

  private boolean isWarm(ListingId id) {
    Integer rows = rowsSinceWait.getIfPresent(id);
    return rows != null && rows >= WARM_ROWS;
  }

  /// Returns whether this thread has waited for the disk from now on. Time alone would count busy
  /// processors, and misses alone the page cache.
  BooleanSupplier watch() {
    long misses = store.missesOfThread();
    long began = environment.ticker().read();
    return () ->
        environment.ticker().read() - began >= WAIT_NANOS && store.missesOfThread() != misses;
  }

  /// The committer has waited for the disk, for any of these changes.
  void waitedFor(List<PendingChange<?>> group) {
    group.forEach(
        change -> change.changedRows().forEach(rows -> rowsSinceWait.invalidate(rows.listing())));
  }

  /// Never fails: the committer meets the same fault, and deals with it.
  ///
  /// @param until how long the committer may need what was found
  @SuppressWarnings("FutureReturnValueIgnored") // releasing cannot fail
  void run(ListingId id, ListingChange<?> change, CompletableFuture<?> until) {
    RowsAhead.Recording reads = ahead.record();
    try {
      BooleanSupplier hasWaited = watch();
      Timestamp now = Timestamp.of(environment.clock().instant());
      ListingTransaction transaction =
          new ListingTransaction(reads, environment.stateHasher(), now);
      change.prefetch(transaction);
      change.apply(transaction);
      transaction.writeTo(store.newBatch());
      if (!hasWaited.getAsBoolean()) {
        rowsSinceWait.asMap().merge(id, change.cost(), IntMath::saturatedAdd);
      } else {
        rowsSinceWait.invalidate(id);
      }
      if (isSmall.getIfPresent(id) == null) {
        long rows = transaction.totals(id).all().rows();
        isSmall.put(id, rows < SMALL_ROWS && bytes(id) < SMALL_BYTES);
      }
    } catch (KeyValueFault | RuntimeException e) {
      LOG.debug("the rows of a change of {} cannot be looked up", id, e);
    } finally {
      until.whenComplete((result, failure) -> reads.release());
    }
  }

  private long bytes(ListingId id) throws KeyValueFault {
    KeyRange all = KeyRange.startingWith(ListingKeys.listing(id.kind(), id.hash()));
    return store.approximateBytes(ListingKeys.ROWS, all);
  }
}
