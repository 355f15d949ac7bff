package org.martlet.common.runtime;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// Timers that wake their threads seldom.
public final class Timers {
  private static final int IDLE_SECONDS = 5;

  private Timers() {}

  /// A timer for timeouts, which are nearly always cancelled before they are due. Its thread ends
  /// when it has nothing to do, so it need not be closed.
  ///
  /// A new timeout wakes the thread only if it is the earliest, and an empty task is mostly
  /// earlier. In contrast, `completeOnTimeout` and the timed waits of virtual threads wake a thread
  /// whenever a timeout is set or cancelled.
  ///
  /// @param name of the thread; tasks must not block it
  public static ScheduledExecutorService forTimeouts(String name) {
    ScheduledThreadPoolExecutor timer = new SeldomWoken(name);
    timer.setRemoveOnCancelPolicy(true);
    timer.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
    timer.allowCoreThreadTimeOut(true);
    return timer;
  }

  /// Runs a task again and again, each time after the pause that it returns, until the timer is
  /// shut down. So it can be rare while there is nothing to watch.
  ///
  /// @param task must not throw
  @SuppressWarnings("FutureReturnValueIgnored") // the task reports its own failures
  public static void repeat(
      ScheduledExecutorService timer, Duration first, Supplier<Duration> task) {
    try {
      timer.schedule(() -> repeat(timer, task.get(), task), first.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException shutDown) {
      // That is its end.
    }
  }

  private static final class SeldomWoken extends ScheduledThreadPoolExecutor {
    private static final int BEAT_MILLIS = 20;

    private final AtomicBoolean isBeating = new AtomicBoolean();

    SeldomWoken(String name) {
      super(1, Thread.ofPlatform().daemon().name(name).factory());
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
      beat();
      return super.schedule(task, delay, unit);
    }

    @Override
    public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
      beat();
      return super.schedule(task, delay, unit);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the beat does not fail
    private void beat() {
      if (!isBeating.get() && isBeating.compareAndSet(false, true)) {
        super.schedule(() -> isBeating.set(false), BEAT_MILLIS, TimeUnit.MILLISECONDS);
      }
    }
  }
}
