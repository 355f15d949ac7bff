package org.martlet.common.runtime;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The threads and the queues of a [DeviceLane], which has the rules.
final class LaneThreads {
  private static final Logger LOG = LoggerFactory.getLogger(DeviceLane.class);

  /// A thread ends after so long without work.
  private static final Duration IDLE = Duration.ofSeconds(5);

  private record Waiting(long sinceNanos, Runnable work, Runnable refuse) {}

  private final String name;
  private final DeviceLane.Limits limits;
  private final LongSupplier nanos;
  private final Supplier<? extends Exception> busy;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final ArrayDeque<Waiting> queue = new ArrayDeque<>();
  private final ArrayDeque<Runnable> admitted = new ArrayDeque<>();
  private final List<Thread> threads = new ArrayList<>();
  private boolean closed;

  LaneThreads(
      String name,
      DeviceLane.Limits limits,
      LongSupplier nanos,
      Supplier<? extends Exception> busy) {
    this.name = name;
    this.limits = limits;
    this.nanos = nanos;
    this.busy = busy;
  }

  void enqueue(Runnable work, CompletableFuture<?> result) {
    Runnable refuse = () -> result.completeExceptionally(busy.get());
    Waiting waiting = new Waiting(nanos.getAsLong(), work, refuse);
    lock.lock();
    try {
      if (!closed && queue.size() < limits.queue()) {
        wakeOne();
        queue.add(waiting);
        return;
      }
    } finally {
      lock.unlock();
    }
    refuse.run();
  }

  void execute(Runnable work) {
    lock.lock();
    try {
      if (!closed) {
        wakeOne();
        admitted.add(work);
        return;
      }
    } finally {
      lock.unlock();
    }
    work.run();
  }

  /// The caller holds the lock.
  private void wakeOne() {
    if (threads.size() == limits.threads() || lock.hasWaiters(changed)) {
      changed.signal();
    } else {
      threads.add(Thread.ofPlatform().daemon().name(name + "-" + threads.size()).start(this::work));
    }
  }

  private boolean isOverdue(Waiting waiting) {
    return nanos.getAsLong() - waiting.sinceNanos > limits.waitMax().toNanos();
  }

  void refuseOverdue() {
    List<Waiting> overdue = new ArrayList<>();
    lock.lock();
    try {
      while (!queue.isEmpty() && isOverdue(queue.getFirst())) {
        overdue.add(queue.removeFirst());
      }
    } finally {
      lock.unlock();
    }
    overdue.forEach(waiting -> waiting.refuse.run());
  }

  int depth() {
    lock.lock();
    try {
      return queue.size() + admitted.size();
    } finally {
      lock.unlock();
    }
  }

  private void work() {
    for (Runnable next = take(); next != null; next = take()) {
      try {
        next.run();
      } catch (RuntimeException | Error e) {
        LOG.error("a task on a device's thread failed", e);
        FatalErrors.passOn(e);
      }
    }
  }

  /// The caller holds the lock. An interrupt is dropped: it would close the files of the next task.
  @SuppressWarnings("WaitNotInLoop") // the caller has the loop
  private boolean awaitsInVain() {
    try {
      return changed.awaitNanos(IDLE.toNanos()) <= 0;
    } catch (InterruptedException e) {
      return false;
    }
  }

  /// The next piece of work; null when the thread is to end.
  private @Nullable Runnable take() {
    boolean hasIdled = false;
    lock.lock();
    try {
      while (true) {
        Runnable resumed = admitted.poll();
        if (resumed != null) {
          return resumed;
        }
        Waiting waiting = queue.poll();
        if (waiting != null) {
          return isOverdue(waiting) ? waiting.refuse : waiting.work;
        }
        if (closed) {
          return null;
        }
        if (hasIdled) {
          threads.remove(Thread.currentThread());
          return null;
        }
        hasIdled = awaitsInVain();
      }
    } finally {
      lock.unlock();
    }
  }

  boolean close(Duration limit) {
    lock.lock();
    try {
      closed = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
    long until = System.nanoTime() + limit.toNanos();
    boolean ended = true;
    for (Thread thread : threads) {
      ended &= join(thread, Duration.ofNanos(until - System.nanoTime()));
    }
    return ended;
  }

  private static boolean join(Thread thread, Duration limit) {
    try {
      return thread.join(limit);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
