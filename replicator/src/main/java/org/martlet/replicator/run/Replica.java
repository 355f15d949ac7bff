package org.martlet.replicator.run;

import java.util.OptionalInt;
import java.util.SortedMap;
import org.martlet.common.model.Digest;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.ReplicaFault;

/// The data of one space on one device: the objects of a policy, containers, or accounts. This
/// interface has the upper levels of the comparison, which are the same for all of them.
///
/// - Errors: [ReplicaFault]; every request may be repeated.
/// - Threads: any that may block.
public interface Replica {
  /// The digests of all partitions with data on the device.
  SortedMap<PartitionId, Digest> roots(int partPower) throws ReplicaFault;

  /// Lets the device compare root digests: the answer has only differences.
  ///
  /// @param ours at most [org.martlet.common.replication.DigestTable#MAX_ENTRIES]; [Digest#ZERO]
  ///     for an empty partition
  /// @return the device's digests of the partitions in which it differs
  SortedMap<PartitionId, Digest> differing(int partPower, SortedMap<PartitionId, Digest> ours)
      throws ReplicaFault;

  /// The digests of the non-empty leaves of one partition.
  ///
  /// @param bits how many leading bits of the hash should select a leaf
  LeafDigests leaves(int partPower, PartitionId partition, int bits) throws ReplicaFault;

  /// Tells the device that a pass over it has ended, with a ring that contains it.
  ///
  /// @param whole whether the device has everything that all other primaries had
  /// @return whether the device knows that it had everything once, and has lost nothing since
  boolean inTouch(boolean whole) throws ReplicaFault;

  /// The version of the ring that the device's server has; negative if it does not tell.
  default long ringVersion(Space space) throws ReplicaFault {
    return -1;
  }

  /// How many rings the device's server keeps from before this version; empty if it has another
  /// one, or does not tell.
  default OptionalInt previousRings(Space space, long version) throws ReplicaFault {
    return OptionalInt.of(0);
  }
}
