package org.martlet.background;

import java.util.Optional;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.work.ExpiringObjects;
import org.martlet.common.work.ExpiringObjects.Expiring;
import org.martlet.common.work.Page;

/// Finds the expired objects of a device.
public interface ExpiringSource {
  /// Objects that expired at or before a moment, in the order of their expiry.
  ///
  /// @param before seconds since the epoch, inclusive
  /// @param after the `next` of the previous page; empty for the first
  Page<Expiring> expiring(long before, Optional<String> after, int limit) throws ReplicaFault;

  /// @param calls to the object service
  static ExpiringSource over(DeviceCalls calls) {
    return (before, after, limit) -> {
      String path = "/replication/expiring?before=" + before + "&limit=" + limit;
      return Page.get(calls, path, "after", after, 16 << 20, ExpiringObjects.class);
    };
  }
}
