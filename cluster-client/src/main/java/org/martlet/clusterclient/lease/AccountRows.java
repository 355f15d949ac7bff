package org.martlet.clusterclient.lease;

import java.util.Optional;
import org.martlet.clusterclient.backend.ListingReplicas;
import org.martlet.clusterclient.backend.ListingReplicas.Changed;
import org.martlet.clusterclient.backend.ListingServers.Ask;
import org.martlet.clusterclient.backend.WithoutMajority;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;

/// Brings the creation or deletion of a container to a majority of its account's primaries. The
/// counts follow from the container's servers.
///
/// - Threads: any; blocks.
final class AccountRows {
  private final ListingReplicas replicas;
  private final WithoutMajority withoutMajority;

  AccountRows(ListingReplicas replicas, WithoutMajority withoutMajority) {
    this.replicas = replicas;
    this.withoutMajority = withoutMajority;
  }

  /// @param put with `deleted`: the container's clocks
  /// @return 2xx if the change may be acknowledged; 404 if there is no such account
  int send(ObjectPath container, Timestamp put, Timestamp deleted, int policy)
      throws InterruptedException {
    Headers row =
        Headers.of(
            "X-Put-Timestamp",
            put.internal(),
            "X-Delete-Timestamp",
            deleted.internal(),
            "X-Object-Count",
            "0",
            "X-Bytes-Used",
            "0");
    // Counts of this age replace no others.
    row.set(BackendHeaders.TIMESTAMP, Timestamp.ZERO.internal());
    row.set(BackendHeaders.POLICY_INDEX, policy);
    Ask ask = new Ask("PUT", container, "", row, "-");
    Changed changed = replicas.changeInAccount(ask);
    if (new MergedSettings(replicas)
        .spreads(ObjectPath.account(container.account()), changed, Optional.empty())) {
      changed = replicas.changeInAccount(ask);
    }
    int status = changed.result().status();
    boolean goesOn =
        status >= 500
            && withoutMajority.goesOn(
                withoutMajority.defaultPolicy(), WithoutMajority.Work.LISTING);
    return goesOn ? 202 : status;
  }

  /// The same for a state that servers have shown.
  int send(ObjectPath container, ListingHead state) throws InterruptedException {
    int policy = state.policy().orElse(withoutMajority.defaultPolicy());
    return send(container, state.put(), state.deleted(), policy);
  }
}
