package org.martlet.objectserver.store.engine;

import com.google.common.base.Ticker;
import com.google.common.util.concurrent.RateLimiter;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.common.budget.DiskBudget;
import org.martlet.common.model.ByteSize;
import org.martlet.common.runtime.LoopTimer;

/// Cuts the long work of one thread into steps, each with a turn from the disk's budget, and keeps
/// the rate that an operator has set.
///
/// Threads: [#limit] and [#bytesPerSecond] from any; the others from the one that works.
final class Pacer {
  /// Both are about one seek of a hard disk, which is what a client may have to wait.
  private static final long STEP_BYTES = 1 << 20;

  private static final long STEP_NANOS = Duration.ofMillis(5).toNanos();
  private static final Duration LOOK = Duration.ofMillis(100);

  private final DiskBudget budget;
  private final Ticker ticker;
  private final BooleanSupplier isUrgent;
  private volatile @Nullable RateLimiter limiter;
  private DiskBudget.@Nullable Turn turn;
  private long began;
  private long bytes;

  /// Makes the pacers of one disk, and the loops that use them.
  record Factory(DiskBudget budget, Ticker ticker, Function<String, LoopTimer> timers) {
    BackgroundLoop loop(String name, Duration interval, Runnable work) {
      return new BackgroundLoop(name, interval, timers.apply(name), work);
    }

    /// @param bytesPerSecond 0 for no limit
    /// @param isUrgent whether the work needs no turns now
    Pacer of(ByteSize bytesPerSecond, BooleanSupplier isUrgent) {
      return new Pacer(budget, ticker, bytesPerSecond.bytes(), isUrgent);
    }
  }

  private Pacer(DiskBudget budget, Ticker ticker, long bytesPerSecond, BooleanSupplier isUrgent) {
    this.budget = budget;
    this.ticker = ticker;
    this.isUrgent = isUrgent;
    limit(bytesPerSecond);
  }

  /// Returns when the thread may use the disk for so many bytes, or for a lookup with 0.
  ///
  /// @param isStopped ends the wait for the rate
  void pace(long count, BooleanSupplier isStopped) {
    if (!isPaid(count, Duration.ZERO)) {
      rest();
      while (!isStopped.getAsBoolean() && !isPaid(count, LOOK)) {
        LockSupport.parkNanos(LOOK.toNanos());
      }
    }
    if (turn == null || bytes + count > STEP_BYTES || ticker.read() - began >= STEP_NANOS) {
      rest();
      turn = isUrgent.getAsBoolean() || isStopped.getAsBoolean() ? () -> {} : budget.awaitTurn();
      began = ticker.read();
      bytes = 0;
    }
    bytes += count;
  }

  private boolean isPaid(long count, Duration within) {
    RateLimiter rate = limiter;
    return rate == null || count == 0 || rate.tryAcquire(Math.toIntExact(count), within);
  }

  /// Ends the present step. Call this when the work ends.
  void rest() {
    if (turn != null) {
      turn.close();
      turn = null;
    }
  }

  /// @param bytesPerSecond 0 for no limit
  void limit(long bytesPerSecond) {
    limiter = bytesPerSecond == 0 ? null : RateLimiter.create((double) bytesPerSecond);
  }

  long bytesPerSecond() {
    RateLimiter rate = limiter;
    return rate == null ? 0 : Math.round(rate.getRate());
  }
}
