package org.martlet.replicator.listing;

import com.google.common.collect.Sets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.HashRange;
import org.martlet.replicator.listing.ListingReplica.ReclaimFrom;
import org.martlet.replicator.listing.ListingReplica.ReclaimStep;
import org.martlet.replicator.plan.Leaf;
import org.martlet.replicator.run.Pass;
import org.martlet.replicator.run.SpaceExchange.Reclaimed;

/// Forgets the old deleted rows and listings of one device.
///
/// The limit moves in steps of a seventh of the reclaim age, and a partition is read once for each.
/// So a deleted row is read eight times, in sequence. All replicas have the same limit, so they are
/// equal again as soon as each has taken the step. A listing with a hold has a limit of its own.
///
/// - Source: `docs/adr/0054-removals-by-the-page.md`.
/// - Threads: one pass at a time.
final class RowReclaim {
  private static final int STEPS_PER_AGE = 7;

  private final ListingReplica local;
  private final long stepTicks;

  /// The partitions that were read for a limit, by a ring.
  private final Set<PartitionId> done = new HashSet<>();

  private Timestamp doneBefore = Timestamp.ZERO;
  private long doneInRing;

  RowReclaim(ListingReplica local, Duration reclaimAge) {
    this.local = local;
    this.stepTicks =
        Math.max(1, reclaimAge.toMillis() * (Timestamp.TICKS_PER_SECOND / 1000) / STEPS_PER_AGE);
  }

  private Timestamp inSteps(Timestamp limit) {
    return Timestamp.ofTicks(limit.ticks() / stepTicks * stepTicks);
  }

  /// @param clean the partitions of which no other primary lacks anything
  Reclaimed among(Pass pass, Set<PartitionId> clean) throws LocalFault {
    Timestamp before = inSteps(pass.ages().withoutHold());
    if (!before.equals(doneBefore) || pass.ring().version() != doneInRing) {
      doneBefore = before;
      doneInRing = pass.ring().version();
      done.clear();
    }
    Reclaimed reclaimed = reclaim(pass, Sets.difference(clean, done), local::reclaim);
    if (pass.isCurrent().getAsBoolean()) {
      done.addAll(clean);
    }
    return reclaimed;
  }

  /// See [SpaceExchange.Reclaim#finishAlone].
  Reclaimed alone(Pass pass, Set<PartitionId> partitions) throws LocalFault {
    return reclaim(pass, partitions, local::reclaimAlone);
  }

  private interface ReclaimCall {
    ReclaimStep run(ReclaimFrom from, Timestamp before) throws ReplicaFault;
  }

  private Reclaimed reclaim(Pass pass, Set<PartitionId> partitions, ReclaimCall call)
      throws LocalFault {
    long forgotten = 0;
    for (HashRange range : splitAtHolds(ranges(partitions, pass.ring().partPower()), pass)) {
      Timestamp before = inSteps(pass.ages().lapsedIn(range.first()));
      Optional<ReclaimFrom> from = Optional.of(new ReclaimFrom(range, ""));
      while (from.isPresent() && pass.isCurrent().getAsBoolean()) {
        ReclaimFrom next = from.get();
        ReclaimStep step = LocalFault.in(() -> call.run(next, before));
        forgotten += step.rows() + step.listings();
        from = step.next();
      }
    }
    return new Reclaimed(forgotten, 0);
  }

  /// Gives each listing with a hold a range of its own.
  private static List<HashRange> splitAtHolds(List<HashRange> ranges, Pass pass) {
    List<HashRange> pieces = new ArrayList<>();
    for (HashRange range : ranges) {
      TreeSet<ObjectHash> starts = new TreeSet<>(Set.of(range.first()));
      for (ObjectHash held :
          pass.ages().underHold().subMap(range.first(), true, range.last(), true).keySet()) {
        starts.add(held);
        held.next().filter(range::contains).ifPresent(starts::add);
      }
      for (ObjectHash start : starts) {
        Optional<ObjectHash> end =
            Optional.ofNullable(starts.higher(start)).flatMap(ObjectHash::previous);
        pieces.add(new HashRange(start, end.orElse(range.last())));
      }
    }
    return pieces;
  }

  /// Partitions as ranges of hashes; neighbours become one range.
  private static List<HashRange> ranges(Set<PartitionId> partitions, int partPower) {
    List<HashRange> ranges = new ArrayList<>();
    int before = -2;
    for (PartitionId partition : new TreeSet<>(partitions)) {
      HashRange range = Leaf.of(partition, partPower).range();
      if (partition.value() == before + 1) {
        range = new HashRange(ranges.removeLast().first(), range.last());
      }
      ranges.add(range);
      before = partition.value();
    }
    return ranges;
  }
}
