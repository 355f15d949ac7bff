package org.martlet.proxyserver.swift.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.Requests;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.AccessDecider;
import org.martlet.storageservice.rights.Senders;

class BulkMemoryTest {
  private final SharedMemory heap = SharedMemory.ofHeap(0);
  private final BulkMemory memory = new BulkMemory(heap, Action.DELETE_OBJECT);

  /// Takes all that a sender can get for requests to `AUTH_test`, and returns how many MiB that is.
  private int greedy(Principal sender) {
    RequestContext request = Requests.of("POST", "/v1/AUTH_test?bulk-delete");
    request.authenticated(sender, new AccessDecider(account -> true, account -> ""));
    SharedMemory.Part part =
        memory.part(new InnerRequests(request, inner -> Response.empty(204), "/v1/AUTH_test"));
    int taken = 0;
    while (part.take(1 << 20)) {
      taken++;
    }
    return taken;
  }

  @ParameterizedTest
  @ValueSource(strings = {"test", "test2"})
  void usersWithoutRightsTakeNothingFromTheOwnerOrFromOtherRequests(String tenant) {
    long before = heap.left();
    assertThat(greedy(Senders.user(tenant + ":first"))).isEqualTo(6);
    assertThat(greedy(Senders.user(tenant + ":second"))).isEqualTo(1);
    assertThat(heap.left()).isEqualTo(before);
    assertThat(greedy(Senders.owner("test:tester"))).isEqualTo(32);
  }
}
