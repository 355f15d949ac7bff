package org.martlet.background.backend;

import java.util.List;
import org.martlet.common.peer.ReplicaFault;

/// The entries of one kind in the queue of a device.
///
/// - Source: docs/internals/protocol/services.md.
public interface DeviceQueue<T> {
  /// Some entries, oldest first.
  ///
  /// @param last where the next page begins
  /// @param isLast whether nothing more waits
  record Page<T>(List<T> entries, long last, boolean isLast) {}

  /// @param after 0, or the `last` of the previous page
  Page<T> waiting(long after, int limit) throws ReplicaFault;

  /// Has the device forget entries.
  void take(List<String> ids) throws ReplicaFault;
}
