package org.martlet.background.event;

import java.util.List;
import org.martlet.background.backend.DeviceQueue;
import org.martlet.common.peer.ReplicaFault;

/// The queue of events of one device.
public interface EventSource extends DeviceQueue<QueuedEvent> {
  /// The state of an event on a replica, for others that have the same event.
  enum Knowledge {
    WAITING,
    TAKEN,
    UNKNOWN
  }

  /// The states on this device of events that wait on another one, in the same order.
  List<Knowledge> compare(List<String> ids) throws ReplicaFault;
}
