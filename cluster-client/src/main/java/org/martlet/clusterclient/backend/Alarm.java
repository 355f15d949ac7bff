package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/// Lets one thread wait for a result, with an alarm that goes off meanwhile.
///
/// The waiter looks at the clock every [#SLICE] rather than being woken when the alarm is set:
/// the result nearly always comes first, and a wake-up costs more than the alarm is worth. So an
/// alarm that is shorter than a slice may go off late.
final class Alarm {
  static final Duration SLICE = Duration.ofMillis(25);
  private static final long OFF = Long.MAX_VALUE;

  private final WaitClock clock;
  private final long origin;
  private final AtomicLong dueAt = new AtomicLong(OFF);

  Alarm(WaitClock clock) {
    this.clock = clock;
    this.origin = clock.nanos();
  }

  /// Sets the alarm, from any thread, and replaces an earlier one.
  void in(Duration delay) {
    dueAt.set(elapsed() + delay.toNanos());
  }

  private long elapsed() {
    return clock.nanos() - origin;
  }

  /// Blocks until the result is there. Calls `onAlarm` on this thread each time the alarm goes off.
  @SuppressWarnings("FutureReturnValueIgnored") // the result itself is looked at
  <T> T await(CompletableFuture<T> result, Runnable onAlarm)
      throws InterruptedException, ExecutionException {
    Semaphore wake = new Semaphore(0);
    result.whenComplete((value, failure) -> wake.release());
    do {
      long due = dueAt.get();
      clock.sleep(wake, Math.min(SLICE.toNanos(), due - elapsed()));
      // compareAndSet keeps an alarm that another thread sets at this moment.
      if (!result.isDone() && elapsed() >= due && dueAt.compareAndSet(due, OFF)) {
        onAlarm.run();
      }
    } while (!result.isDone());
    return result.get();
  }
}
