package org.martlet.replicator.run;

import java.util.List;
import java.util.Optional;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.ForgetItem;
import org.martlet.common.replication.FrameHead;
import org.martlet.common.replication.MergeResult;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.replication.RecordRange;
import org.martlet.common.work.Page;
import org.martlet.replicator.plan.RecordPage;

/// The objects of one policy on one device.
public interface ObjectReplica extends Replica {
  /// The longest body in a batch; longer ones travel alone ([#copyFrom]).
  long MAX_BATCHED_BODY = 2 << 20;

  /// The device's records in a range, and whether, by its own ring, it is a primary of the
  /// partition in which the range begins.
  ///
  /// @param votes whether it has all that it has acknowledged of the range's first name
  record Listed(RecordPage page, boolean isPrimary, boolean votes) {}

  /// The result of copying one record.
  ///
  /// @param head the head from the source
  record Copied(FrameHead head, MergeResult result) {}

  /// @param limit 1 to [org.martlet.common.replication.RecordList#MAX_ENTRIES]
  Listed records(RecordRange range, int limit) throws ReplicaFault;

  /// Names the device's present state.
  String mark() throws ReplicaFault;

  /// The tombstones whose newest clock is in a span of time, and that have not changed since a
  /// [#mark].
  ///
  /// @param from the `next` of the page before, also with another mark; empty for the first
  /// @param limit see [#records]
  Page<RecordEntry> tombstones(
      Timestamp since, Timestamp before, String mark, Optional<String> from, int limit)
      throws ReplicaFault;

  /// The hash of each record's container; [ObjectHash#MIN] if the record is gone or damaged.
  ///
  /// @param names at most [org.martlet.common.protocol.RecordHead#MAX_ASKED], read in this order
  List<ObjectHash> containers(List<RecordName> names) throws ReplicaFault;

  /// Whole records with their bodies, as bytes to pass on. Bodies longer than [#MAX_BATCHED_BODY],
  /// and records that are gone or damaged, are left out. The answer ends early if it would be too
  /// large. A server that is short of memory leaves out bodies above 1 MiB, too.
  ///
  /// @return in the order of the request
  List<RecordFrame> fetch(List<RecordName> names) throws ReplicaFault;

  /// Sends records to this device. If the answer says so, their content is durable there.
  ///
  /// @return one result for each, in order
  List<MergeResult> merge(List<RecordFrame> frames) throws ReplicaFault;

  /// Copies one record with a body of any size from another device to this one, as a stream.
  ///
  /// @return empty if the source does not have it, or found it damaged before it sent anything
  Optional<Copied> copyFrom(ObjectReplica source, RecordName name) throws ReplicaFault;

  /// Makes the device forget records that have not changed.
  ///
  /// @return one outcome for each, in order
  List<ForgetItem.Outcome> forget(Reason reason, List<ForgetItem> items) throws ReplicaFault;

  /// The reason for forgetting a record.
  enum Reason {
    /// A handoff copy that all primaries have.
    DROPPED,
    /// A tombstone past its time.
    PURGED,
    /// The same on another primary: see [ForgetItem#lapsed].
    LAPSED,
    /// A coded record for which a peer has answered [MergeResult.Outcome#BODY_GONE].
    BODY_GONE,
    /// The same, where other primaries have an earlier record. The device has no vote for the name
    /// until it has that, too.
    OUTVOTED,
    /// Any record. The device keeps it unless its own check gives [MergeResult.Outcome#BODY_GONE].
    IF_BODY_GONE
  }

  /// The same device, which also takes records that belong elsewhere.
  default ObjectReplica asStandIn() {
    return this;
  }
}
