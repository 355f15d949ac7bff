package org.martlet.common.http.server;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.PeerKey;
import org.martlet.common.http.wire.HeadBudget;

/// The state that the connections of one server share, with requests that come without one.
///
/// - Invariant: a server first serves, then leaves, then drains, and never goes back.
/// - Threads: any.
public final class ServerState {
  private final HttpServerConfig config;
  private final HttpHandler handler;
  private final DateHeader date;
  private final HeadBudget heads;
  private final ServerMeters meters;
  private final RequestLog log;
  private final DiscardBudget discards;
  private final Set<Guest> guests = ConcurrentHashMap.newKeySet();
  private final AtomicInteger count = new AtomicInteger();
  private final AtomicInteger refused = new AtomicInteger();
  private final AtomicInteger requests = new AtomicInteger();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition emptied = lock.newCondition();
  private volatile Phase phase = Phase.SERVING;
  private volatile boolean hurried;
  private volatile @Nullable LinkRule links;

  /// What occupies a place in the server: a connection, or a request that came without one.
  interface Guest {
    /// Accepts no further request, and leaves if none is running.
    void drain();

    /// Leaves in any state.
    void closeNow();
  }

  record LinkRule(PeerKey key, Predicate<String> isOwn) {}

  private enum Phase {
    SERVING,
    /// Connections end after their next answer.
    LEAVING,
    /// No further request is accepted.
    DRAINING
  }

  ServerState(
      HttpServerConfig config,
      HttpHandler handler,
      DateHeader date,
      HeadBudget heads,
      ServerMeters meters,
      RequestLog log,
      DiscardBudget discards) {
    this.config = config;
    this.handler = handler;
    this.date = date;
    this.heads = heads;
    this.meters = meters;
    this.log = log;
    this.discards = discards;
  }

  HttpServerConfig config() {
    return config;
  }

  HttpHandler handler() {
    return handler;
  }

  DateHeader date() {
    return date;
  }

  HeadBudget heads() {
    return heads;
  }

  ServerMeters meters() {
    return meters;
  }

  RequestLog log() {
    return log;
  }

  DiscardBudget discards() {
    return discards;
  }

  void acceptLinks(LinkRule rule) {
    links = rule;
  }

  /// Null if no link is accepted now under that name.
  @Nullable PeerKey linkKey(String host) {
    LinkRule rule = links;
    return rule == null || isLeaving() || !rule.isOwn().test(host) ? null : rule.key();
  }

  /// Whether the server is stopping: every connection ends after its next answer.
  boolean isLeaving() {
    return phase != Phase.SERVING;
  }

  /// Whether no further request is accepted.
  boolean isDraining() {
    return phase == Phase.DRAINING;
  }

  /// The number of open connections.
  int connectionCount() {
    return count.get();
  }

  /// The number of requests whose response is not finished.
  int requestCount() {
    return requests.get();
  }

  /// Accepts a guest, unless there are too many.
  boolean admit(Guest guest) {
    if (count.incrementAndGet() > config.maxConnections()) {
      count.decrementAndGet();
      return false;
    }
    guests.add(guest);
    if (isDraining()) {
      guest.drain();
    }
    return true;
  }

  /// Whether a connection that was not admitted may stay until its client has sent the request. If
  /// so, [#refusedLeft] must follow. They are bounded, because each takes a file descriptor.
  boolean keepsRefused() {
    if (refused.incrementAndGet() > Math.ceilDiv(config.maxConnections(), 4)) {
      refusedLeft();
      return false;
    }
    return true;
  }

  void refusedLeft() {
    refused.decrementAndGet();
  }

  void left(Guest guest) {
    guests.remove(guest);
    if (count.decrementAndGet() == 0 && isLeaving()) {
      wakeWaiting();
    }
  }

  private void wakeWaiting() {
    lock.lock();
    try {
      emptied.signalAll();
    } finally {
      lock.unlock();
    }
  }

  void requestBegan() {
    requests.incrementAndGet();
  }

  void requestEnded() {
    requests.decrementAndGet();
  }

  void leave() {
    phase = Phase.LEAVING;
  }

  void drain() {
    phase = Phase.DRAINING;
    guests.forEach(Guest::drain);
  }

  /// Ends [#awaitEmpty], now and later.
  void hurry() {
    hurried = true;
    wakeWaiting();
  }

  /// Waits until no connection is open, or [#hurry] is called.
  void awaitEmpty(Duration atMost) {
    await(atMost, () -> count.get() > 0 && !hurried);
  }

  /// Waits until no connection is open, even if [#hurry] is called.
  void awaitEnd(Duration atMost) {
    await(atMost, () -> count.get() > 0);
  }

  private void await(Duration atMost, BooleanSupplier going) {
    long left = atMost.toNanos();
    lock.lock();
    try {
      while (going.getAsBoolean() && left > 0) {
        left = emptied.awaitNanos(left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      lock.unlock();
    }
  }

  void closeAll() {
    guests.forEach(Guest::closeNow);
  }
}
