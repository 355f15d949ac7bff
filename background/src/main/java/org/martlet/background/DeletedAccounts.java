package org.martlet.background;

import java.util.Optional;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.work.Page;
import org.martlet.common.work.ReapableAccounts;
import org.martlet.common.work.ReapableAccounts.Deleted;

/// Finds the accounts of a device that are marked as deleted and still have containers.
public interface DeletedAccounts {
  /// @param from the `next` of the previous page; empty for the first
  Page<Deleted> deleted(Optional<String> from, int limit) throws ReplicaFault;

  /// @param calls to the account service
  static DeletedAccounts over(DeviceCalls calls) {
    return (from, limit) ->
        Page.get(
            calls,
            "/replication/deleted?limit=" + limit,
            "from",
            from,
            4 << 20,
            ReapableAccounts.class);
  }
}
