package org.martlet.clusterclient.fragment;

import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.martlet.common.runtime.Timers;

/// Runs tasks later, for bodies that no thread waits for.
@FunctionalInterface
public interface Delays {
  /// @param task must not block
  Future<?> after(long nanos, Runnable task);

  /// Real time, with a timer thread of its own.
  static Delays system() {
    ScheduledExecutorService timer = Timers.forTimeouts("fragment-alarms");
    return (nanos, task) -> timer.schedule(task, nanos, TimeUnit.NANOSECONDS);
  }
}
