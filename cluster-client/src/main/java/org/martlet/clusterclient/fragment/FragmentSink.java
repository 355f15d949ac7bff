package org.martlet.clusterclient.fragment;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.Listening;
import org.martlet.clusterclient.backend.ReplicaBody;
import org.martlet.clusterclient.backend.UnwantedBody;
import org.martlet.clusterclient.fragment.FragmentQuorum.Holder;
import org.martlet.clusterclient.fragment.UploadPlan.State;
import org.martlet.common.http.HttpClient;
import org.martlet.common.protocol.Reserves;

/// The upload of one fragment to one device. A device that consents late still gets it, if its
/// queue has all bytes so far.
///
/// - Threads: the writer's; the transport changes its state.
final class FragmentSink {
  private final Holder holder;
  private final ReplicaBody queue;
  private final HttpClient.Upload call;
  private final long dueAt;
  private final AtomicReference<State> state = new AtomicReference<>(State.AWAITED);
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  /// The nanoseconds for which it has kept the others waiting.
  private long lag;

  private volatile boolean isFull;

  /// @param queue the body of the call
  /// @param dueAt when its consent is overdue
  FragmentSink(Holder holder, ReplicaBody queue, HttpClient.Upload call, long dueAt) {
    this.holder = holder;
    this.queue = queue;
    this.call = call;
    this.dueAt = dueAt;
  }

  /// @param changed runs after each change of the state; must not block
  void listen(Runnable changed) {
    Listening.to(
        call.consent(),
        (consents, problem) -> {
          if (consents != null && consents) {
            consented();
            changed.run();
          }
        });
    Listening.to(
        call.response(),
        (response, problem) -> {
          if (response != null) {
            UnwantedBody.discard(response.body());
            isFull = Reserves.isFull(response.headers());
          }
          end(response != null && response.status() == 201);
          changed.run();
        });
  }

  private void consented() {
    if (queue.want()) {
      state.updateAndGet(
          now -> now == State.AWAITED || now == State.OVERDUE ? State.RECEIVING : now);
      call.proceed();
    } else {
      abort();
    }
  }

  private void end(boolean isStored) {
    state.set(isStored ? State.STORED : State.FAILED);
    queue.close();
    ended.complete(isStored);
  }

  /// Whether the device has refused the fragment for lack of space.
  boolean isFull() {
    return isFull;
  }

  Holder holder() {
    return holder;
  }

  BackendNode node() {
    return holder.node();
  }

  ReplicaBody queue() {
    return queue;
  }

  State state() {
    return Objects.requireNonNull(state.get());
  }

  CompletableFuture<Boolean> ended() {
    return ended;
  }

  UploadPlan.Device device() {
    return new UploadPlan.Device(holder, state());
  }

  /// @return true once, when the consent becomes overdue
  boolean becomesOverdue(long now) {
    return now - dueAt >= 0 && state.compareAndSet(State.AWAITED, State.OVERDUE);
  }

  /// @return the sum so far
  long addLag(long nanos) {
    lag += nanos;
    return lag;
  }

  /// Gives up. A silent device keeps its request, whose end tells whether it hangs.
  void giveUp() {
    if (state.compareAndSet(State.OVERDUE, State.FAILED)) {
      end(false);
    } else if (!ended.isDone()) {
      abort();
    }
  }

  private void abort() {
    call.abort();
    end(false);
  }
}
