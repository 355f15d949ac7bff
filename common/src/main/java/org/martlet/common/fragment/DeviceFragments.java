package org.martlet.common.fragment;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Body;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.replication.HashRange;

/// The fragments on one device. Every `policy` is a body policy.
///
/// - Bound: a limit is at most [FragmentLists#MAX_ITEMS]; longer lists take several requests.
/// - Threads: any that may block.
public interface DeviceFragments {
  /// The finest part power of digests. It may be finer than that of the ring.
  int MAX_PART_POWER = 30;

  /// The digests of all that the device has, by partition and index.
  List<FragmentDigest> digests(int policy, int partPower) throws ReplicaFault;

  /// The same for some partitions.
  List<FragmentDigest> digests(int policy, int partPower, Collection<PartitionId> partitions)
      throws ReplicaFault;

  /// Lists from the index, in the order of names. Only the last page is shorter than the limit.
  ///
  /// @param after the last name of the page before
  List<ListedFragment> list(int policy, HashRange range, Optional<FragmentName> after, int limit)
      throws ReplicaFault;

  /// The same for several ranges.
  ///
  /// @param ranges in ascending order, without overlap; at most [FragmentLists#MAX_ITEMS]
  List<ListedFragment> listAll(
      int policy, List<HashRange> ranges, Optional<FragmentName> after, int limit)
      throws ReplicaFault;

  FragmentsHere look(int policy, BodyName body) throws ReplicaFault;

  /// The bytes, which the caller reads or closes; empty if the fragment is absent or damaged.
  /// Damage behind the first chunk breaks the body off.
  Optional<Body> read(int policy, FragmentName name) throws ReplicaFault;

  /// Stores a fragment durably, whatever the device's ring says. May be repeated.
  ///
  /// @return false if the length or the CRC of the bytes is not that of the description
  boolean write(ObjectPath owner, CodedBody body, int index, Body bytes) throws ReplicaFault;

  /// Reads many fragments, in the order of the device's disk. It leaves out those that are absent,
  /// damaged or longer than [FragmentFrame#MAX_FRAGMENT], and may end early if it is busy.
  ///
  /// @param names at most [FragmentLists#MAX_ITEMS], and [FragmentFrame#MAX_PAGE] together
  void readPage(int policy, List<FragmentName> names, PageParser.Sink sink) throws ReplicaFault;

  /// The same as [#write] for a page of fragments, which share their syncs. After a fault, any of
  /// them may be stored.
  ///
  /// @return for each whether it is stored
  List<Boolean> writePage(int policy, List<FragmentFrame.Whole> page) throws ReplicaFault;

  /// Keeps bodies from being dropped as garbage for a while, because their records are merged.
  ///
  /// @return for each body, the fragments that stay; see [FragmentLists#INDEXES]
  List<Integer> pin(int policy, List<BodyName> bodies) throws ReplicaFault;

  /// Drops all fragments of bodies that no record names. The device keeps those that are held or
  /// being read, and everything within the time of grace after its start.
  ///
  /// @return a result for each body
  List<DropResult> dropGarbage(int policy, List<BodyName> bodies) throws ReplicaFault;

  /// Drops fragments that their primaries have. The device keeps those whose primary it is by its
  /// own ring, and those that are being read.
  ///
  /// @return a result for each fragment
  List<DropResult> dropHandedOver(int policy, List<FragmentName> names) throws ReplicaFault;

  /// Adds hints with [FragmentHint.Reason#MISSED].
  void hintMissed(int policy, List<FragmentName> names) throws ReplicaFault;

  /// Removes and returns the oldest hints, of all policies.
  List<FragmentHint> takeHints(int limit) throws ReplicaFault;

  /// Whether it is certain that no hint has come since [#takeHints] last found none. Does not
  /// block.
  default boolean hasNoNewHints(int limit) {
    return false;
  }
}
