package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;

/// Asks several devices at once: for questions where each answer counts.
///
/// Once the answers are enough, the others get a grace. A device gets none if it is error-limited,
/// or has not answered since its last grace ran out.
///
/// - Threads: one, which is blocked.
final class AllAnswers {
  private static final BackendAnswer NONE =
      new BackendAnswer(503, new Headers(), Body.empty(), Optional.empty());

  private final BackendClient client;
  private final BackendRequest request;
  private final List<BackendNode> nodes;
  private final Map<BackendNode, CompletableFuture<BackendAnswer>> asked = new HashMap<>();
  private final Semaphore arrived = new Semaphore(0);

  /// @param nodes the position of each is the number of its copy
  AllAnswers(BackendClient client, List<BackendNode> nodes, BackendRequest request) {
    this.client = client;
    this.nodes = nodes;
    this.request = request;
  }

  /// How long to wait for answers.
  ///
  /// @param atMost a backstop; the transport's own timeouts come first
  /// @param enough whether the other devices need not be waited for beyond the grace
  /// @param grace by the time that enough answers took
  record Patience(
      Duration atMost, Predicate<List<BackendAnswer>> enough, UnaryOperator<Duration> grace) {
    Patience(Duration atMost, Predicate<List<BackendAnswer>> enough, Duration grace) {
      this(atMost, enough, taken -> grace);
    }
  }

  /// The head of each answer, in the order of the devices: 503 for a device that failed or was
  /// silent.
  static List<BackendAnswer> of(
      BackendClient client, List<BackendNode> nodes, BackendRequest request, Patience patience)
      throws InterruptedException {
    return new AllAnswers(client, nodes, request).from(nodes, patience);
  }

  /// The same for some of the devices.
  List<BackendAnswer> from(List<BackendNode> some, Patience patience) throws InterruptedException {
    List<BackendNode> awaited = some.stream().filter(client::isPunctual).toList();
    BooleanSupplier enough = () -> patience.enough.test(given(some));
    BooleanSupplier over = () -> haveAnswered(asked.keySet()) || enough.getAsBoolean();
    Duration backstop = patience.atMost.multipliedBy(2);
    long began = client.clock().nanos();
    offer(some);
    await(over, backstop);
    if (!asked.keySet().containsAll(some) && !enough.getAsBoolean()) {
      some.forEach(this::ask);
      await(over, backstop);
    }
    Duration grace = patience.grace.apply(Duration.ofNanos(client.clock().nanos() - began));
    if (enough.getAsBoolean() && grace.isPositive()) {
      await(() -> haveAnswered(awaited), grace);
      long waited = client.clock().nanos() - began;
      asked.forEach(
          (node, answer) -> {
            if (awaited.contains(node)
                && !answer.isDone()
                && waited >= client.distances().allowance(node)) {
              client.overdue(node, answer);
            }
          });
    }
    return given(some);
  }

  /// Asks those that were not asked yet, without waiting. Leaves out devices that owe too
  /// many answers.
  void offer(List<BackendNode> some) {
    some.stream().filter(client::hasRoom).forEach(this::ask);
  }

  private void ask(BackendNode node) {
    if (!asked.containsKey(node)) {
      CompletableFuture<BackendAnswer> answer =
          client
              .send(node, nodes.indexOf(node), request)
              .response()
              .handle((response, problem) -> heard(node, response, problem));
      asked.put(node, answer);
      Listening.to(answer, (head, problem) -> arrived.release());
    }
  }

  private boolean haveAnswered(Collection<BackendNode> some) {
    return some.stream().map(asked::get).allMatch(answer -> answer == null || answer.isDone());
  }

  /// A device that has not answered in this time counts as failed.
  private void await(BooleanSupplier done, Duration atMost) throws InterruptedException {
    WaitClock clock = client.clock();
    long end = clock.nanos() + atMost.toNanos();
    while (!done.getAsBoolean() && end - clock.nanos() > 0) {
      clock.sleep(arrived, end - clock.nanos());
    }
  }

  private List<BackendAnswer> given(List<BackendNode> some) {
    return some.stream().map(asked::get).map(of -> of == null ? NONE : of.getNow(NONE)).toList();
  }

  private BackendAnswer heard(
      BackendNode node, @Nullable Response response, @Nullable Throwable problem) {
    if (response == null) {
      if (problem != null) {
        client.note(node, problem);
      }
      return NONE;
    }
    UnwantedBody.discard(response.body());
    int status = client.vote(node, request, response).status();
    return new BackendAnswer(status, response.headers(), Body.empty(), Optional.of(node));
  }
}
