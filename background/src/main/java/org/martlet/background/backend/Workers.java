package org.martlet.background.backend;

import java.util.Collection;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.martlet.common.peer.ReplicaFault;

/// Runs the same step for many items, several at once, each in a virtual thread.
public final class Workers {
  private final int concurrency;

  /// @param concurrency 1 for one after the other on the caller's thread
  public Workers(int concurrency) {
    this.concurrency = concurrency;
  }

  public int concurrency() {
    return concurrency;
  }

  /// Returns when all are done, or throws the first exception then.
  public <T> void each(Collection<T> items, Consumer<T> step) {
    if (concurrency == 1) {
      items.forEach(step);
      return;
    }
    AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    Semaphore permits = new Semaphore(concurrency);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (T item : items) {
        permits.acquireUninterruptibly();
        if (failure.get() != null) {
          break;
        }
        threads.execute(() -> run(item, step, permits, failure));
      }
    }
    switch (failure.get()) {
      case null -> {}
      case Error error -> throw error;
      case RuntimeException broken -> throw broken;
      case Throwable other -> throw new IllegalStateException(other);
    }
  }

  /// A step that may fail.
  public interface Step<T> {
    void run(T item) throws ReplicaFault;
  }

  /// The same, but the first fault ends it, and is thrown.
  public <T> void eachOrFault(Collection<T> items, Step<T> step) throws ReplicaFault {
    AtomicReference<@Nullable ReplicaFault> fault = new AtomicReference<>();
    each(
        items,
        item -> {
          if (fault.get() != null) {
            return;
          }
          try {
            step.run(item);
          } catch (ReplicaFault e) {
            fault.compareAndSet(null, e);
          }
        });
    @Nullable ReplicaFault first = fault.get();
    if (first != null) {
      throw first;
    }
  }

  private static <T> void run(
      T item, Consumer<T> step, Semaphore permits, AtomicReference<@Nullable Throwable> failure) {
    try {
      step.accept(item);
    } catch (Throwable e) {
      failure.compareAndSet(null, e);
    } finally {
      permits.release();
    }
  }
}
