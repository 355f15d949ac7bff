package org.martlet.clusterclient.backend;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/// Simulated time for several threads. One runs at a time, and time passes only while all sleep, so
/// the same events always give the same history. Unlike an [Interleaving], it knows timeouts.
///
/// The threads must not wait for each other, except by sleeping here.
public final class Timeline extends Ticker implements WaitClock {
  /// A thread's work.
  public interface Task {
    void run() throws InterruptedException;
  }

  private record Event(long at, long number, Runnable action) {}

  private record Sleeper(Thread thread, Semaphore wake, long until) {}

  private final Queue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::number));
  private final List<Sleeper> sleepers = new ArrayList<>();
  private long now;
  private long scheduled;
  private volatile Thread current;
  private volatile Throwable failure;

  @Override
  public long nanos() {
    return now;
  }

  @Override
  public long read() {
    return now;
  }

  /// @param action must not sleep
  public void after(Duration delay, Runnable action) {
    events.add(new Event(now + delay.toNanos(), scheduled++, action));
  }

  public void sleep(Duration time) {
    sleep(new Semaphore(0), time.toNanos());
  }

  @Override
  public void sleep(Semaphore wake, long nanos) {
    long until = now + Math.clamp(nanos, 0, Long.MAX_VALUE - now);
    sleepers.add(new Sleeper(Thread.currentThread(), wake, until));
    handOver();
    awaitTurn();
    wake.tryAcquire();
  }

  /// Returns when all have ended. Events that are due later stay for the next run.
  ///
  /// @throws IllegalStateException if a task or an event has failed
  public void run(List<Task> tasks) throws InterruptedException {
    List<Thread> threads =
        tasks.stream().map(task -> Thread.ofVirtual().unstarted(() -> play(task))).toList();
    threads.forEach(thread -> sleepers.add(new Sleeper(thread, new Semaphore(0), now)));
    handOver();
    threads.forEach(Thread::start);
    for (Thread thread : threads) {
      thread.join();
    }
    if (failure != null) {
      throw new IllegalStateException("the simulation failed", failure);
    }
  }

  private void play(Task task) {
    awaitTurn();
    guarded(task);
    handOver();
  }

  private void guarded(Task task) {
    try {
      task.run();
    } catch (InterruptedException | RuntimeException | Error e) {
      failure = failure == null ? e : failure;
    }
  }

  /// Lets events happen until a thread wakes, and gives it the turn.
  private void handOver() {
    while (!sleepers.isEmpty()) {
      long wakes = Long.MAX_VALUE;
      for (int i = 0; i < sleepers.size(); i++) {
        Sleeper sleeper = sleepers.get(i);
        if (sleeper.until <= now || sleeper.wake.availablePermits() > 0) {
          sleepers.remove(i);
          current = sleeper.thread;
          LockSupport.unpark(sleeper.thread);
          return;
        }
        wakes = Math.min(wakes, sleeper.until);
      }
      if (events.isEmpty() || events.element().at > wakes) {
        now = wakes;
      } else {
        Event event = events.remove();
        now = event.at;
        guarded(event.action::run);
      }
    }
  }

  private void awaitTurn() {
    while (Thread.currentThread() != current) {
      LockSupport.park(this);
    }
  }
}
