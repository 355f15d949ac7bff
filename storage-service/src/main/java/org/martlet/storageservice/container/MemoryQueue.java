package org.martlet.storageservice.container;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// The requests that wait for a [SharedMemory] or its pools.
///
/// - Order: each payer has a line for each pool, in the order of arrival. Free memory goes to the
///   line whose tenant holds least, and a line that is beyond its share holds up no other.
/// - Bound: one entry for each request, and so for each connection.
/// - Threads: any. Its lock is taken before those of the memory.
final class MemoryQueue {
  private static final long LOOK_NANOS = Duration.ofMillis(500).toNanos();

  private record Line(SharedMemory memory, Payer payer) {}

  private record Waiter(long bytes, CountDownLatch granted) {}

  private record Turn(Line line, long held) {}

  private final Map<Line, Queue<Waiter>> lines = new LinkedHashMap<>();

  /// Lets releases pass without the lock while nobody waits.
  private volatile int size;

  /// @param isInVain ends the wait; asked at once, and then twice a second
  /// @return whether the bytes were taken from the memory
  boolean await(
      SharedMemory memory, Payer payer, long bytes, Duration patience, BooleanSupplier isInVain)
      throws InterruptedException {
    Line line = new Line(memory, payer);
    Waiter waiter = new Waiter(bytes, new CountDownLatch(1));
    synchronized (this) {
      lines.computeIfAbsent(line, first -> new ArrayDeque<>()).add(waiter);
      size++;
      serve();
    }
    try {
      for (long left = patience.toNanos(); left > 0; left -= LOOK_NANOS) {
        if (waiter.granted.getCount() == 0
            || isInVain.getAsBoolean()
            || waiter.granted.await(Math.min(left, LOOK_NANOS), TimeUnit.NANOSECONDS)) {
          break;
        }
      }
      return !leave(line, waiter);
    } catch (InterruptedException e) {
      if (!leave(line, waiter)) {
        memory.take(payer, -bytes);
        serve();
      }
      throw e;
    }
  }

  /// @return false if it has got its memory meanwhile
  private synchronized boolean leave(Line line, Waiter waiter) {
    if (waiter.granted.getCount() == 0) {
      return false;
    }
    remove(line, waiter);
    serve();
    return true;
  }

  /// Gives free memory to those who wait.
  void serve() {
    if (size > 0) {
      synchronized (this) {
        boolean goesOn = true;
        while (goesOn) {
          goesOn = serveOne();
        }
      }
    }
  }

  private synchronized boolean serveOne() {
    List<Turn> turns = new ArrayList<>();
    for (Line line : lines.keySet()) {
      turns.add(new Turn(line, line.memory.heldBy(line.payer.tenant())));
    }
    turns.sort(Comparator.comparingLong(Turn::held));
    for (Turn turn : turns) {
      Waiter first = waitersOf(turn.line).element();
      if (turn.line.memory.take(turn.line.payer, first.bytes)) {
        remove(turn.line, first);
        first.granted.countDown();
        return true;
      }
    }
    return false;
  }

  /// The line goes behind those of other tenants that hold as much.
  private synchronized void remove(Line line, Waiter waiter) {
    Queue<Waiter> waiters = waitersOf(line);
    waiters.remove(waiter);
    size--;
    lines.remove(line);
    if (!waiters.isEmpty()) {
      lines.put(line, waiters);
    }
  }

  private Queue<Waiter> waitersOf(Line line) {
    return requireNonNull(lines.get(line));
  }

  int size() {
    return size;
  }
}
