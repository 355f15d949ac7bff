package org.martlet.background.mirror;

import java.util.List;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.work.MirrorEntry;
import org.martlet.common.work.MirrorQueues;

/// The queues of mirrors on one device.
///
/// - Source: `docs/internals/protocol/services.md`.
public interface DeviceQueues {
  List<MirrorQueues.Backlog> backlogs() throws ReplicaFault;

  MirrorEntry.Page entries(QueueId queue, Timestamp after, int limit) throws ReplicaFault;

  /// What the device has of these changes, in their order.
  List<MirrorEntry.Copy> compare(List<MirrorEntry.Change> changes) throws ReplicaFault;

  /// Has the device forget entries or gap marks, unless it has written them again.
  void take(List<String> ids) throws ReplicaFault;
}
