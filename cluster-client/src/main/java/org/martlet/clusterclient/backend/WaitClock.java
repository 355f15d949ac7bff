package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.HttpFault;
import org.martlet.common.runtime.Timers;

/// The clock of threads that wait for devices: it tells the time, and ends a wait at its timeout.
///
/// Threads: any.
public interface WaitClock {
  /// Nanoseconds since some fixed moment.
  long nanos();

  /// Blocks until it gets a permit, or `nanos` have passed. It may leave a permit behind, so the
  /// caller must check why it woke up.
  void sleep(Semaphore wake, long nanos) throws InterruptedException;

  /// Blocks until the work has ended, or the time has passed.
  ///
  /// @return whether it has ended
  default boolean await(CompletableFuture<?> work, Duration time) throws InterruptedException {
    Semaphore wake = new Semaphore(0);
    Listening.to(work, (result, problem) -> wake.release());
    if (!work.isDone()) {
      sleep(wake, time.toNanos());
    }
    return work.isDone();
  }

  /// Blocks until a body gives its next piece, which the caller owns. The body's own timeouts end
  /// the wait.
  default Chunk next(Body body) throws InterruptedException, HttpFault {
    CompletableFuture<Chunk> next = body.next();
    try {
      while (!next.isDone()) {
        await(next, Duration.ofMinutes(1));
      }
    } catch (InterruptedException e) {
      Listening.to(next, (late, problem) -> Optional.ofNullable(late).ifPresent(Chunk::release));
      throw e;
    }
    if (next.isCompletedExceptionally()) {
      throw HttpFault.of(next.exceptionNow());
    }
    return next.join();
  }

  /// Real time, with a timer thread of its own.
  static WaitClock system() {
    ScheduledExecutorService timer = Timers.forTimeouts("proxy-alarms");
    return new WaitClock() {
      @Override
      public long nanos() {
        return System.nanoTime();
      }

      @Override
      public void sleep(Semaphore wake, long nanos) throws InterruptedException {
        Future<?> timeout = timer.schedule(() -> wake.release(), nanos, TimeUnit.NANOSECONDS);
        try {
          wake.acquire();
        } finally {
          timeout.cancel(false);
        }
      }
    };
  }
}
