package org.martlet.replicator.plan;

import org.martlet.common.replication.RecordClocks;

/// The content of a push. A peer may still ask for a body that was not sent: it may have lost the
/// body since, or have other headers that no clock shows.
public enum PushContent {
  /// Only the state: it is a tombstone, or the peer has the same body or a later one.
  STATE,
  /// The state and the body.
  STATE_AND_BODY;

  /// For a peer that does not have the record.
  public static PushContent toNothing(RecordClocks ours) {
    return ours.data().deleted() ? STATE : STATE_AND_BODY;
  }

  /// For a peer that has the record.
  static PushContent to(RecordClocks peers, RecordClocks ours) {
    return ours.data().compareTo(peers.data()) > 0 ? toNothing(ours) : STATE;
  }
}
