package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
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

  /// Blocks until the transport has a result, or fails by a timeout of its own.
  ///
  /// @param unwanted frees a result that comes after an interruption
  default <T> T get(CompletableFuture<T> result, Consumer<T> unwanted)
      throws InterruptedException, HttpFault {
    try {
      while (!result.isDone()) {
        await(result, Duration.ofMinutes(1));
      }
    } catch (InterruptedException e) {
      Listening.to(result, (late, problem) -> Optional.ofNullable(late).ifPresent(unwanted));
      throw e;
    }
    if (result.isCompletedExceptionally()) {
      throw HttpFault.of(result.exceptionNow());
    }
    return result.join();
  }

  /// Blocks until a body gives its next piece, which the caller owns.
  default Chunk next(Body body) throws InterruptedException, HttpFault {
    return get(body.next(), Chunk::release);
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
