package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ShownState;
import org.martlet.common.protocol.Standing;

/// The requests of one read, for a thread that waits for their responses. It teaches the
/// [ReadOrder] and the [ErrorLimiter] how the devices behave.
///
/// Requests that are still running at the end are not cut off: their responses are discarded.
///
/// - Threads: one sends and waits; responses arrive on any.
final class Inquiry implements AutoCloseable {
  /// The end of a request.
  sealed interface Reply {
    /// The number of the request, from 0.
    int number();
  }

  /// @param nanos how long the device took
  record Shown(int number, BackendNode node, Standing standing, ShownState state, long nanos)
      implements Reply {}

  record Failed(int number) implements Reply {}

  private static final class Sent {
    final BackendNode node;
    final CompletableFuture<Response> call;
    final long since;
    boolean hasEnded;
    boolean isOverdue;

    /// Until it is taken or discarded.
    @Nullable Response response;

    Sent(BackendNode node, CompletableFuture<Response> call, long since) {
      this.node = node;
      this.call = call;
      this.since = since;
    }
  }

  private final BackendClient client;
  private final ReadOrder order;
  private final List<Sent> sent = new ArrayList<>(4);
  private final Semaphore wake = new Semaphore(0);
  private List<Reply> arrived = new ArrayList<>(2);
  private int wanted = Integer.MAX_VALUE;
  private boolean hasFailure;
  private boolean closed;

  Inquiry(BackendClient client, ReadOrder order) {
    this.client = client;
    this.order = order;
  }

  void send(BackendNode node, BackendRequest request) {
    int number = sent.size();
    long since = order.now();
    Sent one = new Sent(node, client.send(node, number, request).response(), since);
    sent.add(one);
    Listening.to(one.call, (response, problem) -> ended(number, one, request, response, problem));
  }

  private void ended(
      int number,
      Sent one,
      BackendRequest request,
      @Nullable Response response,
      @Nullable Throwable problem) {
    long nanos = order.now() - one.since;
    if (problem != null) {
      client.note(one.node, problem);
    }
    Reply reply =
        response == null ? new Failed(number) : reply(number, one.node, request, response, nanos);
    if (reply instanceof Failed) {
      order.failed(one.node.device(), nanos);
    } else {
      order.took(one.node.device(), nanos);
    }
    if (!keep(one, reply, response) && response != null) {
      UnwantedBody.discard(response.body());
    }
  }

  private Reply reply(
      int number, BackendNode node, BackendRequest request, Response response, long nanos) {
    boolean hasFailed =
        client.vote(node, request, response).status() >= 500
            && !response.headers().contains(BackendHeaders.LOST);
    ShownState state = ShownState.of(response.status(), response.headers());
    return hasFailed || state.isMalformed()
        ? new Failed(number)
        : new Shown(number, node, Standing.of(response.headers()), state, nanos);
  }

  private synchronized boolean keep(Sent one, Reply reply, @Nullable Response response) {
    one.hasEnded = true;
    if (closed) {
      return false;
    }
    one.response = response;
    arrived.add(reply);
    hasFailure |= reply instanceof Failed;
    if (isEnough(wanted)) {
      wanted = Integer.MAX_VALUE;
      wake.release();
    }
    return true;
  }

  private boolean isEnough(int count) {
    return hasFailure || arrived.size() >= count;
  }

  /// Waits for so many new replies, for one failure, or until a moment of the [WaitClock].
  ///
  /// @return the new replies; fewer if the moment has passed
  List<Reply> await(int count, long until) throws InterruptedException {
    WaitClock clock = client.clock();
    while (!expect(count) && clock.nanos() < until) {
      clock.sleep(wake, until - clock.nanos());
    }
    return takeArrived();
  }

  private synchronized boolean expect(int count) {
    wanted = count;
    return isEnough(count);
  }

  private synchronized List<Reply> takeArrived() {
    List<Reply> taken = arrived;
    arrived = new ArrayList<>(0);
    wanted = Integer.MAX_VALUE;
    hasFailure = false;
    return taken;
  }

  /// The moment of the [WaitClock] after this time.
  long after(Duration time) {
    return client.clock().nanos() + time.toNanos();
  }

  /// Notes that the running requests take too long, so that other reads avoid their devices.
  void overdue() {
    for (Sent one : running()) {
      order.took(one.node.device(), order.now() - one.since);
      if (!one.isOverdue) {
        one.isOverdue = true;
        client.overdue(one.node, one.call);
      }
    }
  }

  /// Whether a reply waits to be taken, or such a device owes one.
  synchronized boolean expectsReply(Predicate<BackendNode> from) {
    return !arrived.isEmpty() || running().stream().anyMatch(one -> from.test(one.node));
  }

  private synchronized List<Sent> running() {
    return sent.stream().filter(one -> !one.hasEnded).toList();
  }

  /// Hands a response over: the caller must read or discard its body.
  synchronized BackendAnswer take(int number) {
    Sent one = sent.get(number);
    @Nullable Response response = one.response;
    if (response == null) {
      throw new IllegalStateException("there is no response " + number);
    }
    one.response = null;
    return new BackendAnswer(
        response.status(), response.headers(), response.body(), Optional.of(one.node));
  }

  /// Discards the responses that have arrived, except those to keep.
  void keepOnly(IntPredicate isKept) {
    for (int number = 0; number < sent.size(); number++) {
      @Nullable Response response = isKept.test(number) ? null : release(sent.get(number));
      if (response != null) {
        UnwantedBody.discard(response.body());
      }
    }
  }

  private synchronized @Nullable Response release(Sent one) {
    @Nullable Response response = one.response;
    one.response = null;
    return response;
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    keepOnly(number -> false);
  }
}
