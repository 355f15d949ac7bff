package org.martlet.proxyserver.auth.policy;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.martlet.storageservice.ChangeMarks;
import org.martlet.storageservice.container.Failure;

/// Knows whether the cluster has ever had an identity policy. Until then their container is
/// missing, which no lease covers, so that each request would ask for it. Here "never" counts for
/// one term, and the first change waits that long.
///
/// - Threads: any; blocks for [#PATIENCE] at most, and not again while the cluster stays silent.
final class FirstUse {
  static final Duration TERM = Duration.ofSeconds(2);
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  /// The name whose mark tells. No account has it.
  private static final String NAME = "";

  enum State {
    UNUSED,
    USED,
    UNKNOWN
  }

  /// @param at when the lookup began; for `USED`, when it ended
  private record Seen(State state, long at) {}

  private final ChangeMarks marks;
  private final Ticker ticker;
  private final Executor executor;
  private volatile Seen last;
  private volatile boolean wasUnused;
  private CompletableFuture<Seen> next;

  FirstUse(ChangeMarks marks, Ticker ticker, Executor executor) {
    this.marks = marks;
    this.ticker = ticker;
    this.executor = executor;
    this.last = new Seen(State.UNUSED, ticker.read() - TERM.toNanos());
    this.next = CompletableFuture.completedFuture(last);
  }

  State state() throws InterruptedException {
    Seen seen = last;
    if (seen.state == State.USED) {
      return State.USED;
    }
    long now = ticker.read();
    if (now - seen.at < TERM.toNanos() / 2) {
      return seen.state;
    }
    CompletableFuture<Seen> lookup = lookup(now);
    if (now - seen.at < TERM.toNanos() || seen.state == State.UNKNOWN) {
      return seen.state;
    }
    try {
      Seen found = lookup.get(PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
      return now - found.at < TERM.toNanos() ? found.state : State.UNKNOWN;
    } catch (ExecutionException | TimeoutException e) {
      return note(new Seen(State.UNKNOWN, now)).state;
    }
  }

  /// Whether the cluster's last response, however old, said `UNUSED`.
  boolean wasUnused() {
    return wasUnused;
  }

  /// Records the use.
  ///
  /// @return how long other proxies may not know of it yet
  Duration begin() throws InterruptedException {
    if (last.state != State.USED) {
      if (marks.mark(NAME).isEmpty()) {
        marks.changeMarks(List.of(NAME));
      }
      note(new Seen(State.USED, ticker.read()));
    }
    return Duration.ofNanos(Math.max(0, last.at + TERM.toNanos() - ticker.read()));
  }

  private synchronized CompletableFuture<Seen> lookup(long now) {
    if (next.isDone()) {
      try {
        next = CompletableFuture.supplyAsync(() -> note(ask(now)), executor);
      } catch (RejectedExecutionException stopping) {
        next = CompletableFuture.failedFuture(stopping);
      }
    }
    return next;
  }

  private Seen ask(long now) {
    try {
      return marks.mark(NAME).isEmpty()
          ? new Seen(State.UNUSED, now)
          : new Seen(State.USED, ticker.read());
    } catch (Failure failure) {
      return new Seen(State.UNKNOWN, now);
    }
  }

  private synchronized Seen note(Seen seen) {
    if (last.state != State.USED) {
      wasUnused = seen.state == State.UNKNOWN ? wasUnused : seen.state == State.UNUSED;
      // After a slow lookup, requests must not wait for the next one.
      boolean isLate = seen.state == State.UNUSED && ticker.read() - seen.at >= PATIENCE.toNanos();
      last = isLate ? new Seen(State.UNKNOWN, seen.at) : seen;
    }
    return last;
  }
}
