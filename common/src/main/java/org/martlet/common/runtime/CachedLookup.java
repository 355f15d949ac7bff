package org.martlet.common.runtime;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One entry of a cache of lookups. It has one load at a time, pauses after a failure, and keeps
/// the last value through failures. The cache says how old a value may be, and which entries stay.
///
/// To forget a value, a cache drops the entry: a load that still runs then stores into nothing.
///
/// - Units: nanoseconds of [Rules#clock].
/// - Threads: any; [#known] takes no lock, and no load runs under one.
public final class CachedLookup<V> {
  private final Rules rules;
  private volatile Known<V> known;
  private @Nullable CompletableFuture<Known<V>> running;
  private long runningSince;

  /// @param executor runs the loads
  /// @param pause for so long after a failure, no load begins
  /// @param isFailure other exceptions only reach those who wait for that load
  public record Rules(
      LongSupplier clock,
      Executor executor,
      Duration pause,
      Predicate<RuntimeException> isFailure) {
    /// Every exception is a failure.
    public Rules(Ticker ticker, Executor executor, Duration pause) {
      this(ticker::read, executor, pause, any -> true);
    }

    /// The first caller loads in its own thread.
    public Rules(InstantSource clock, Duration pause, Class<? extends RuntimeException> failure) {
      this(
          () -> ChronoUnit.NANOS.between(Instant.EPOCH, clock.instant()),
          Runnable::run,
          pause,
          failure::isInstance);
    }

    public long now() {
      return clock.getAsLong();
    }
  }

  /// Times count in both directions, so a clock that is set back keeps nothing for long.
  ///
  /// @param began when the load of the value began
  /// @param failure of the last load
  /// @param ended when the last load ended
  public record Known<V>(
      @Nullable V value, long began, @Nullable RuntimeException failure, long ended) {
    /// The value, if it is younger than this.
    public @Nullable V within(long age, long now) {
      return Math.abs(now - began) < age ? value : null;
    }

    public boolean hasEndedWithin(long time, long now) {
      return Math.abs(now - ended) < time;
    }

    public boolean hasFailedWithin(long time, long now) {
      return failure != null && hasEndedWithin(time, now);
    }

    /// The outcome of the last load: its value, or its failure.
    public V orThrow() {
      if (failure != null) {
        throw failure;
      }
      return Objects.requireNonNull(value);
    }
  }

  /// @param isShared whether another caller has begun it
  public record Load<V>(CompletableFuture<Known<V>> result, boolean isShared) {
    /// Waits without a limit, also if the thread is interrupted.
    public Known<V> join() {
      try {
        return result.join();
      } catch (CompletionException e) {
        throw e.getCause() instanceof RuntimeException cause ? cause : e;
      }
    }
  }

  public CachedLookup(Rules rules) {
    this(rules, new Known<>(null, 0, null, 0));
  }

  private CachedLookup(Rules rules, Known<V> known) {
    this.rules = rules;
    this.known = known;
  }

  /// An entry with this value and its age, but without the load and the failure.
  public CachedLookup<V> successor() {
    Known<V> last = known;
    return new CachedLookup<>(rules, new Known<>(last.value, last.began, null, last.ended));
  }

  public Known<V> known() {
    return known;
  }

  /// Begins a load, unless one runs, one has ended since the caller looked, or there is a pause.
  ///
  /// @param seen what [#known] gave the caller
  @SuppressWarnings("ReferenceEquality") // each load makes a new one
  public Load<V> renew(Known<V> seen, Supplier<V> source) {
    long now = rules.now();
    CompletableFuture<Known<V>> mine;
    synchronized (this) {
      if (running != null) {
        return new Load<>(running, true);
      }
      if (known != seen || seen.hasFailedWithin(rules.pause.toNanos(), now)) {
        return new Load<>(CompletableFuture.completedFuture(known), true);
      }
      mine = new CompletableFuture<>();
      running = mine;
      runningSince = now;
    }
    try {
      mine.completeAsync(() -> load(source, now), rules.executor);
    } catch (RejectedExecutionException stopping) {
      end();
      mine.completeExceptionally(stopping);
    }
    return new Load<>(mine, false);
  }

  private Known<V> load(Supplier<V> source, long began) {
    try {
      return store(new Known<>(source.get(), began, null, rules.now()));
    } catch (RuntimeException e) {
      if (!rules.isFailure.test(e)) {
        throw e;
      }
      return failed(e);
    } finally {
      end();
    }
  }

  private synchronized Known<V> store(Known<V> next) {
    known = next;
    return next;
  }

  private synchronized Known<V> failed(RuntimeException failure) {
    return store(new Known<>(known.value, known.began, failure, rules.now()));
  }

  private synchronized void end() {
    running = null;
  }

  /// Counts a load that takes too long as a failure, until it ends.
  @SuppressWarnings("ReferenceEquality")
  public synchronized void giveUp(Known<V> seen, RuntimeException failure) {
    if (known == seen && running != null) {
      failed(failure);
    }
  }

  /// For a source that finds that the value must serve no more, and then fails.
  public synchronized void dropValue() {
    known = new Known<>(null, runningSince, known.failure, known.ended);
  }

  public synchronized boolean hasLoadedFor(long time, long now) {
    return running != null && Math.abs(now - runningSince) >= time;
  }
}
