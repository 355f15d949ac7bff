package org.martlet.objectserver.server.device;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ByteSize;
import org.martlet.common.protocol.Refused;
import org.martlet.common.runtime.Invariant;

/// The memory for bodies on their way into volumes: one budget for all devices of a JVM.
///
/// - A device may use at most twice the free memory, but always one body. So one device that hangs
///   gets two thirds of the whole, and two get two fifths each: there is always something left for
///   the others. Such a share wastes less than a fixed part for each device.
/// - A caller that does not find enough memory waits its turn for a limited time, and then gets
///   503. Callers that wait for their own device's share do not hold up others.
/// - Threads: any.
public final class BodyBudget {
  /// The most bytes of [#takeSpare].
  static final int SPARE = 32 << 20;

  private static final int SHARE_OF_FREE = 2;

  private record Waiter(
      String device, long bytes, long turn, CompletableFuture<@Nullable Void> granted) {}

  /// The bytes that one device uses, and the callers that wait for it. Exists only while there is
  /// either.
  private static final class Line {
    private final ArrayDeque<Waiter> waiters = new ArrayDeque<>();
    private long held;
  }

  private final long capacity;
  private final int maxWaiters;
  private final Duration maxWait;
  private final Map<String, Line> lines = new HashMap<>();
  private final Semaphore spare = new Semaphore(SPARE);
  private long left;
  private long turns;

  /// @param maxWaiters how many callers may wait for memory, for each device
  /// @param maxWait the longest time that each may wait
  public BodyBudget(ByteSize capacity, int maxWaiters, Duration maxWait) {
    this.capacity = capacity.bytes();
    this.left = this.capacity;
    this.maxWaiters = maxWaiters;
    this.maxWait = maxWait;
  }

  /// Reserves this many bytes, which the caller must return with [#release]. The future fails with
  /// [Refused] (503) if they are not available in time.
  ///
  /// @param device the name of the device for which they are
  public CompletableFuture<@Nullable Void> take(String device, long bytes) {
    if (bytes > capacity) {
      return CompletableFuture.failedFuture(exhausted());
    }
    Waiter waiter;
    synchronized (lines) {
      Line line = lines.computeIfAbsent(device, first -> new Line());
      if (line.waiters.size() >= maxWaiters) {
        return CompletableFuture.failedFuture(exhausted());
      }
      waiter = new Waiter(device, bytes, turns++, new CompletableFuture<>());
      line.waiters.add(waiter);
    }
    grant();
    if (!waiter.granted.isDone()) {
      CompletableFuture.delayedExecutor(maxWait.toMillis(), TimeUnit.MILLISECONDS)
          .execute(() -> giveUp(waiter));
    }
    return waiter.granted;
  }

  /// Reserves bytes for a body that arrives at its client's pace, which the caller must return with
  /// [#release]. Such bodies leave half of the budget to the others, and never wait.
  ///
  /// @return whether they are reserved
  boolean takeForSlow(String device, long bytes) {
    synchronized (lines) {
      Line line = lines.computeIfAbsent(device, first -> new Line());
      boolean isRoom = left - bytes >= capacity / 2 && isWithinShare(line, bytes);
      if (isRoom) {
        left -= bytes;
        line.held += bytes;
      }
      forgetIfIdle(device);
      return isRoom;
    }
  }

  /// Reserves bytes that the caller can do without, and must return with [#releaseSpare]. They are
  /// not part of the budget: slow uploads keep them for long, and must not hold up small bodies.
  ///
  /// @return whether they are reserved
  boolean takeSpare(int bytes) {
    return spare.tryAcquire(bytes);
  }

  void releaseSpare(int bytes) {
    spare.release(bytes);
  }

  private void giveUp(Waiter waiter) {
    boolean waiting;
    synchronized (lines) {
      Line line = lines.get(waiter.device);
      waiting = line != null && line.waiters.remove(waiter);
      forgetIfIdle(waiter.device);
    }
    if (waiting) {
      waiter.granted.completeExceptionally(exhausted());
      grant();
    }
  }

  private void forgetIfIdle(String device) {
    lines.computeIfPresent(
        device, (key, line) -> line.held == 0 && line.waiters.isEmpty() ? null : line);
  }

  public void release(String device, long bytes) {
    if (bytes == 0) {
      return;
    }
    synchronized (lines) {
      left += bytes;
      Line line = lines.get(device);
      long held = line == null ? 0 : line.held;
      Invariant.check(held >= bytes, "more memory for bodies is given back than was taken");
      if (line != null) {
        line.held -= bytes;
      }
      forgetIfIdle(device);
    }
    grant();
  }

  private void grant() {
    List<Waiter> granted = new ArrayList<>();
    synchronized (lines) {
      for (Waiter next = next(); next != null && next.bytes <= left; next = next()) {
        Line line = lines.get(next.device);
        if (line == null || !next.equals(line.waiters.poll())) {
          throw new IllegalStateException("who waits is not in the line of the device");
        }
        left -= next.bytes;
        line.held += next.bytes;
        granted.add(next);
      }
    }
    granted.forEach(waiter -> waiter.granted.complete(null));
  }

  /// The caller that has waited longest, among those whose device has not used up its share.
  private @Nullable Waiter next() {
    Waiter next = null;
    for (Line line : lines.values()) {
      Waiter first = line.waiters.peek();
      if (first != null && isWithinShare(line, first.bytes)) {
        next = next == null || first.turn < next.turn ? first : next;
      }
    }
    return next;
  }

  private boolean isWithinShare(Line line, long bytes) {
    return line.held == 0 || line.held + bytes <= SHARE_OF_FREE * (left - bytes);
  }

  /// The number of free bytes.
  public long left() {
    synchronized (lines) {
      return left;
    }
  }

  private static Refused exhausted() {
    return new Refused(503, "Too many bodies are under way");
  }
}
