package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.exchange.HttpListingRows;
import org.martlet.common.exchange.ListingRows;
import org.martlet.common.http.Response;
import org.martlet.common.ring.RingDevice;

/// The primaries of a name by all rings, to be asked one by one.
///
/// - Threads: any; nothing here blocks.
public final class Members {
  private final BackendClient client;
  private final ReadOrder order;
  private final Placement placement;

  Members(BackendClient client, ReadOrder order, Placement placement) {
    this.client = client;
    this.order = order;
    this.placement = placement;
  }

  public Placement placement() {
    return placement;
  }

  /// All of them, best first. Those that are known to be late or to fail come last.
  public List<BackendNode> inOrder() {
    Set<BackendNode> all = new LinkedHashSet<>();
    for (RingDevice primary : order.of(placement.primaries())) {
      all.add(new BackendNode(primary, placement.partition(), false));
    }
    all.addAll(placement.members());
    List<BackendNode> nodes = new ArrayList<>();
    List<BackendNode> last = new ArrayList<>();
    all.forEach(node -> (isPunctual(node) ? nodes : last).add(node));
    order.preferNear(nodes, client);
    nodes.addAll(last);
    return nodes;
  }

  /// Whether it is worth asking a device that is not needed.
  public boolean isPunctual(BackendNode node) {
    return client.isPunctual(node);
  }

  public Distances distances() {
    return client.distances();
  }

  /// Notes that a device is late. Others ask it last until this request ends.
  public void overdue(BackendNode node, CompletableFuture<?> answer) {
    client.overdue(node, answer);
  }

  /// Never fails: a device that does not answer has the status 503.
  public CompletableFuture<BackendAnswer> send(BackendNode node, BackendRequest request) {
    long start = order.now();
    return client
        .send(node, 0, request)
        .response()
        .handle(
            (response, problem) -> {
              BackendAnswer answer = heard(node, request, response, problem);
              if (answer.status() >= 500) {
                order.failed(node.device(), order.now() - start);
              } else if (request.method().equals("HEAD")) {
                // The time of a GET depends on its page.
                order.took(node.device(), order.now() - start);
              }
              return answer;
            });
  }

  private BackendAnswer heard(
      BackendNode node,
      BackendRequest request,
      @Nullable Response response,
      @Nullable Throwable problem) {
    if (response == null) {
      if (problem != null) {
        client.note(node, problem);
      }
      return BackendAnswer.withoutBody(503, null);
    }
    int status = client.vote(node, request, response).status();
    return new BackendAnswer(status, response.headers(), response.body(), Optional.of(node));
  }

  /// Notes for the log why a device's rows were not reconciled.
  public void notReconciled(BackendNode node, BackendRequest request, String why) {
    client.answers().failed(request.transactionId(), node, "reconciliation", why);
  }

  /// The rows of a device.
  ///
  /// @param patience for each of its answers
  public ListingRows rows(BackendNode node, Duration patience) {
    return HttpListingRows.forClient(client.calls(node, patience));
  }

  /// The clock of those that wait for these devices.
  public WaitClock clock() {
    return client.clock();
  }
}
