package org.martlet.replicator.listing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.martlet.common.exchange.ListingRows;
import org.martlet.common.exchange.RowExchange;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.HashRange;
import org.martlet.common.replication.ListingEntry;
import org.martlet.common.replication.ListingPart;
import org.martlet.common.replication.RowSpan;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.plan.Leaf;
import org.martlet.replicator.plan.PassStep;
import org.martlet.replicator.run.Pass;
import org.martlet.replicator.run.PeerHealth;
import org.martlet.replicator.run.Space;
import org.martlet.replicator.run.SpaceExchange;

/// Makes listings of one kind equal on the local device and on others. It sends the missing rows
/// and states in both directions at once, because they are merged.
///
/// A complete exchange counts as a comparison without differences: after it, the other device has
/// everything that this device had at its start, including deletions. So deleted rows can be
/// reclaimed even in a container that changes all the time.
///
/// - Bound: a page of row digests from each side, and one part of a listing, for each running step.
/// - Threads: any that may block.
public final class ListingExchange implements SpaceExchange {
  /// How many listings to compare at a time.
  static final int PAGE = 1_000;

  /// A listing that has got rows during its handover is handed over again, which takes less time.
  private static final int HANDOVER_ATTEMPTS = 5;

  private final ListingReplica local;
  private final RowReclaim rows;
  private final Function<RingDevice, ListingReplica> peers;

  /// @param local the local device, used like any other
  /// @param peers finds a device; sends nothing yet
  public ListingExchange(ListingReplica local, Function<RingDevice, ListingReplica> peers) {
    this(local, peers, Duration.ZERO);
  }

  /// @param reclaimAge deleted rows are forgotten in seven steps for each such time
  public ListingExchange(
      ListingReplica local, Function<RingDevice, ListingReplica> peers, Duration reclaimAge) {
    this.rows = new RowReclaim(local, reclaimAge);
    this.local = local;
    this.peers = peers;
  }

  @Override
  public ListingReplica local() {
    return local;
  }

  @Override
  public ListingReplica peer(RingDevice device) {
    return peers.apply(device);
  }

  @Override
  public Comparison compare(Pass pass, RingDevice peer, HashRange range)
      throws ReplicaFault, LocalFault {
    ListingReplica there = peer(peer);
    Optional<HashRange> rest = Optional.of(range);
    boolean same = true;
    boolean peerFull = false;
    boolean localFull = false;
    while (rest.isPresent()) {
      if (!pass.isCurrent().getAsBoolean()) {
        return Comparison.DIFFERED;
      }
      HashRange from = rest.get();
      ListingReplica.Listed ours = LocalFault.in(() -> local.listings(from, PAGE));
      ListingReplica.Listed theirs = there.listings(from, PAGE);
      if (!theirs.isPrimary()) {
        return Comparison.RINGS_DIFFER;
      }
      ListingDifferences found = ListingDifferences.of(ours, theirs, from);
      for (ObjectHash listing : found.differing()) {
        RowExchange exchange = new RowExchange(terms(pass, listing), local, there, listing);
        switch (exchange.inBothDirections()) {
          case SAME -> {}
          case NOT_YET -> same = false;
          case PEER_FULL -> peerFull = true;
          case LOCAL_FULL -> localFull = true;
          case NOT_PRIMARY -> {
            return Comparison.RINGS_DIFFER;
          }
        }
      }
      rest = found.rest();
    }
    if (localFull || peerFull) {
      return localFull ? Comparison.LOCAL_FULL : Comparison.PEER_FULL;
    }
    return same ? Comparison.SAME : Comparison.DIFFERED;
  }

  private static RowExchange.Terms terms(Pass pass, ObjectHash listing) {
    return new RowExchange.Terms(
        pass.ages().lapsedIn(listing), pass.isCurrent(), pass.progress()::moved);
  }

  @Override
  public Handover giveAway(Pass pass, PassStep.GiveAway step) throws LocalFault {
    Handover total = Handover.NOTHING;
    Optional<HashRange> rest =
        Optional.of(Leaf.of(step.partition(), pass.ring().partPower()).range());
    while (rest.isPresent()) {
      HashRange from = rest.get();
      ListingReplica.Listed page = LocalFault.in(() -> local.listings(from, PAGE));
      for (ListingEntry listing : page.entries()) {
        if (!pass.isCurrent().getAsBoolean()) {
          return total.plus(new Handover(0, 1, 0));
        }
        total = total.plus(giveAway(pass, step.primaries(), listing.hash()));
      }
      rest = page.next().map(next -> new HashRange(next, from.last()));
    }
    return total;
  }

  private Handover giveAway(Pass pass, List<RingDevice> primaries, ObjectHash listing)
      throws LocalFault {
    for (int attempt = 0; attempt < HANDOVER_ATTEMPTS; attempt++) {
      Optional<ListingRows.Summary> ours = LocalFault.in(() -> local.summary(listing, RowSpan.ALL));
      if (ours.isEmpty()) {
        return new Handover(1, 0, 0);
      }
      OfferedRows offer = OfferedRows.of(pass, local, listing, ours.get(), primaries, peers);
      if (offer.isUnknown()) {
        return primaries.stream().allMatch(pass::mayAsk)
            ? held(!offer.lacksAnswer())
            : new Handover(0, 1, 1, 0);
      }
      boolean all = true;
      boolean allThatAnswer = true;
      List<RingDevice> full = new ArrayList<>();
      for (RingDevice primary : primaries) {
        RowExchange.Outcome outcome = bring(pass, offer, primary, listing);
        if (outcome == RowExchange.Outcome.PEER_FULL) {
          full.add(primary);
        } else if (outcome != RowExchange.Outcome.SAME) {
          all = false;
          allThatAnswer &= !pass.mayAsk(primary);
        }
      }
      if (!all) {
        return new Handover(0, 1, allThatAnswer && full.isEmpty() ? 1 : 0, 0);
      }
      if (offer.holdsRows()) {
        return held(!offer.lacksAnswer() && pass.full().mayWait(listing, full));
      }
      if (!full.isEmpty()) {
        boolean mayWait = pass.full().mayWait(listing, full);
        if (mayWait && !pass.full().isLeaving()) {
          return Handover.parked(1);
        }
        if (!mayWait || !hasStandIn(pass, listing)) {
          full.forEach(device -> pass.progress().awaitsRoom(PeerHealth.label(device)));
          return new Handover(0, 1, 0);
        }
      }
      Digest given = ours.get().digests().all();
      if (LocalFault.in(() -> local.drop(listing, given))) {
        return new Handover(1, 0, 0);
      }
    }
    return new Handover(0, 1, 0);
  }

  private static Handover held(boolean isRestHandedOver) {
    return new Handover(0, isRestHandedOver ? 0 : 1, 1);
  }

  /// @return `SAME` if the primary has all of it
  private RowExchange.Outcome bring(
      Pass pass, OfferedRows offer, RingDevice primary, ObjectHash listing) throws LocalFault {
    if (!pass.mayAsk(primary)) {
      return RowExchange.Outcome.NOT_YET;
    }
    ListingReplica there = peer(primary);
    try {
      RowExchange.Outcome outcome =
          new RowExchange(terms(pass, listing), offer, there, listing).thereOnly(RowSpan.ALL);
      if (outcome == RowExchange.Outcome.NOT_PRIMARY) {
        pass.progress().ringsDiffer(primary);
      }
      return outcome == RowExchange.Outcome.SAME && !hadItReported(there, listing)
          ? RowExchange.Outcome.NOT_YET
          : outcome;
    } catch (ReplicaFault e) {
      pass.failed(primary, e);
      return e.kind() == ReplicaFault.Kind.FULL
          ? RowExchange.Outcome.PEER_FULL
          : RowExchange.Outcome.NOT_YET;
    }
  }

  /// Another handoff keeps the listing of a device that leaves, until its primaries have room.
  private boolean hasStandIn(Pass pass, ObjectHash listing) throws LocalFault {
    for (RingDevice standIn : pass.full().standIns(listing)) {
      try {
        RowExchange exchange =
            new RowExchange(terms(pass, listing), local, peer(standIn).asStandIn(), listing);
        if (pass.mayAsk(standIn) && exchange.thereOnly(RowSpan.ALL) == RowExchange.Outcome.SAME) {
          return true;
        }
      } catch (ReplicaFault e) {
        pass.failed(standIn, e);
      }
    }
    return false;
  }

  /// Lets a primary report the container. The account may have its last report from this device,
  /// which had fewer rows.
  private boolean hadItReported(ListingReplica there, ObjectHash listing)
      throws ReplicaFault, LocalFault {
    if (there.summary(listing, RowSpan.ALL).isEmpty()) {
      // It was deleted here so long ago that the primary does not need it.
      return true;
    }
    Optional<ListingPart> state = LocalFault.in(() -> local.fetch(listing, List.of()));
    return state.isEmpty() || there.merge(listing, state.get(), true);
  }

  @Override
  public Reclaim beginReclaim(Pass pass) {
    return new Reclaim() {
      @Override
      public Reclaimed finish(Set<PartitionId> clean) throws LocalFault {
        return rows.among(pass, clean);
      }

      @Override
      public Reclaimed finishAlone(Set<PartitionId> partitions) throws LocalFault {
        return pass.progress().space().equals(Space.CONTAINERS)
            ? rows.alone(pass, partitions)
            : Reclaimed.NOTHING;
      }
    };
  }
}
