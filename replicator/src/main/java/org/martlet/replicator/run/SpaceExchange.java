package org.martlet.replicator.run;

import java.util.List;
import java.util.Set;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.HashRange;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.plan.PassStep;

/// Makes one local device and another equal in one space, below the level of digests. This part is
/// different for objects and for listings; the pass above it is the same for all.
///
/// - Errors: a fault of a peer is a [ReplicaFault] if the method concerns one peer, and is
///   otherwise reported to the pass ([Pass#failed]). A fault of the local device is always thrown
///   as [LocalFault].
/// - Threads: any that may block; several steps of one pass may run at once.
public interface SpaceExchange {
  /// The local device.
  Replica local();

  /// Another device; nothing is sent yet.
  Replica peer(RingDevice device);

  /// Sends another primary the local device's data in a range of hashes that it lacks. The range is
  /// within one partition.
  ///
  /// @throws ReplicaFault if the peer does not answer
  Comparison compare(Pass pass, RingDevice peer, HashRange range) throws ReplicaFault, LocalFault;

  /// Sends another primary some partitions of which it has nothing, if that is cheaper than to
  /// compare each.
  ///
  /// @return whether it has sent anything
  default boolean refill(Pass pass, RingDevice peer, List<PartitionId> empty)
      throws ReplicaFault, LocalFault {
    return false;
  }

  /// How a comparison ended.
  enum Comparison {
    /// Both have the same, or the missing data may be forgotten.
    SAME,
    /// They differed, and the peer was sent the data that it lacked.
    DIFFERED,
    /// They differed, and the peer had no room for some of the data.
    PEER_FULL,

    /// They differed, and the local device had no room for some of the data.
    LOCAL_FULL,

    /// By its own ring, the peer is not a primary: nothing was sent.
    RINGS_DIFFER
  }

  /// Fetches the records that a pass has found to be missing here, if they are few and have not
  /// come since. Listings need not: their comparison brings what either side lacks.
  ///
  /// @return whether the local device now has everything that the compared devices had
  default boolean fetchMissing(Pass pass) throws LocalFault {
    return true;
  }

  /// Sends the local device's data of a partition that belongs elsewhere to all its primaries, and
  /// forgets the data that all of them have.
  Handover giveAway(Pass pass, PassStep.GiveAway step) throws LocalFault;

  /// The result of giving data away.
  ///
  /// @param forgotten here, durably
  /// @param kept until a primary answers, its ring is ours, or a listing has its update
  /// @param silent how many of those kept wait only for primaries that do not answer: until these
  ///     are back, nothing can be done
  /// @param held past the reclaim age and unknown to every primary: an operator must look at them
  /// @param parked how many of those kept may stay while a ring settles: see [FullPeers]
  record Handover(long forgotten, long kept, long silent, long held, long parked) {
    public static final Handover NOTHING = new Handover(0, 0, 0, 0);

    public Handover(long forgotten, long kept, long silent, long held) {
      this(forgotten, kept, silent, held, 0);
    }

    public static Handover parked(long count) {
      return new Handover(0, count, 0, 0, count);
    }

    /// For an exchange that does not know why records were kept.
    public Handover(long forgotten, long kept, long held) {
      this(forgotten, kept, 0, held);
    }

    public Handover plus(Handover other) {
      return new Handover(
          forgotten + other.forgotten,
          kept + other.kept,
          silent + other.silent,
          held + other.held,
          parked + other.parked);
    }

    boolean waitsForSilentOnly() {
      return kept > 0 && silent == kept;
    }

    /// Whether something is left, but no change of the ring has to wait for it.
    public boolean isParked() {
      return parked > 0 && parked == kept + held;
    }

    /// Whether held records are all that a change of the ring might wait for.
    public boolean onlyHolds() {
      return held > 0 && kept == parked;
    }

    public boolean isComplete() {
      return kept == 0 && held == 0;
    }
  }

  /// Notes the data past the reclaim age, before comparisons that may show that no other primary
  /// needs it any more.
  default Reclaim beginReclaim(Pass pass) throws LocalFault {
    return Reclaim.NOTHING;
  }

  /// Whether the last reclaim has left work for the next pass, so as not to hold up repairs.
  default boolean hasMoreToReclaim() {
    return false;
  }

  /// The data that [#beginReclaim] has noted.
  interface Reclaim {
    Reclaim NOTHING = clean -> new Reclaimed(0, 0);

    /// Forgets the noted data that has not changed.
    ///
    /// @param clean the partitions that have since been compared with every other primary, and were
    ///     equal
    Reclaimed finish(Set<PartitionId> clean) throws LocalFault;

    /// Forgets data that this device can tell again to a primary that does not know it.
    ///
    /// @param partitions some primary of them has been silent for longer than the reclaim age, and
    ///     all others, at least one, were equal
    default Reclaimed finishAlone(Set<PartitionId> partitions) throws LocalFault {
      return Reclaimed.NOTHING;
    }
  }

  /// @param kept data that stays because there was no clean comparison
  record Reclaimed(long forgotten, long kept) {
    public static final Reclaimed NOTHING = new Reclaimed(0, 0);
  }
}
