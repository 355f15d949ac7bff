package org.martlet.proxyserver.swift.bulk;

import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.swift.Router;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.policy.Action;

/// The memory for one kind of bulk requests. Their rights are checked name by name, after the body
/// has been read. So senders who may have no right at all share a little memory of their own: in
/// the common memory, they would shrink the shares of their account's owners.
///
/// - Threads: any; blocks if an account's ACL is not cached.
final class BulkMemory {
  /// The longest list of names takes 25 MiB, and an archive 5 MiB.
  private static final long OF_ALL = 64 << 20;

  private static final long OF_GUESTS = 12 << 20;

  private final SharedMemory all;
  private final SharedMemory guests = new SharedMemory(OF_GUESTS);
  private final Action action;

  /// @param action senders who lack it in the account as a whole are guests
  BulkMemory(SharedMemory heap, Action action) {
    this.all = heap.pool(OF_ALL);
    this.action = action;
  }

  SharedMemory.Part part(InnerRequests requests) {
    return (isGuest(requests) ? guests : all).part(requests.payer());
  }

  private boolean isGuest(InnerRequests requests) {
    try {
      return !requests.client().may(action, Router.parse(requests.account()).account());
    } catch (ApiException | Failure reportedForEachName) {
      return true;
    }
  }
}
