package org.martlet.containerserver.server.usage;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ObjectHash;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.listing.ListingStore;
import org.martlet.containerserver.listing.replica.ListingWork;

/// Reads the containers of one device in passes, a batch at a time. After a pass, it rests until
/// something changes.
///
/// - Threads: one step at a time; [#ranking] from any.
final class UsageScan {
  private static final Duration STEP = Duration.ofMillis(100);

  /// What decides which device of a process counts a bucket.
  ///
  /// @param ring the version of the container ring
  record Placement(long ring, Set<String> devices) {}

  private record Start(long writes, Placement placement) {}

  private final ListingStore store;
  private final BucketMetricsConfig config;
  private @Nullable Start start;
  private Optional<ObjectHash> next = Optional.empty();
  private Ranking partial = Ranking.NONE;
  private volatile Ranking whole = Ranking.NONE;

  UsageScan(ListingStore store, BucketMetricsConfig config) {
    this.store = store;
    this.config = config;
  }

  /// The result of the last whole pass.
  Ranking ranking() {
    return whole;
  }

  /// Does not touch the disk.
  boolean isDue(Placement placement) {
    return next.isPresent() || !new Start(store.writes(), placement).equals(start);
  }

  /// Reads one batch; blocks. After a fault, the next step reads the same.
  ///
  /// @param counts whether this device counts a container
  /// @return whether a pass has ended
  boolean step(Placement placement, Predicate<ObjectHash> counts) throws ListingFault {
    if (next.isEmpty()) {
      start = new Start(store.writes(), placement);
      next = Optional.of(ObjectHash.MIN);
    }
    ListingWork.UsedContainers page =
        new ListingWork(store)
            .usage(next.orElseThrow(), config.batch(), STEP, BucketUsage.ATTRIBUTES);
    List<BucketUsage> found =
        page.containers().stream()
            .filter(
                one -> !one.id().path().account().startsWith(".") && counts.test(one.id().hash()))
            .map(BucketUsage::of)
            .toList();
    partial = partial.plus(Ranking.of(found), config.limit());
    next = page.next();
    if (next.isEmpty()) {
      whole = partial;
      partial = Ranking.NONE;
    }
    return next.isEmpty();
  }
}
