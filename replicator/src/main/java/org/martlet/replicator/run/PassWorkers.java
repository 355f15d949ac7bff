package org.martlet.replicator.run;

import java.util.Collection;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;

/// The workers that run steps of replication passes, several at once.
public interface PassWorkers {
  int PARTS_AT_ONCE = 32;

  /// One step.
  interface Step<T> {
    void run(T item) throws LocalFault;
  }

  /// Runs the step for each item, and waits for all. After a fault, it starts no further step, and
  /// throws the fault when the running ones have ended.
  <T> void each(Collection<T> items, Step<T> step) throws LocalFault;

  /// The same for the parts of one step, such as its requests to different devices. They need no
  /// workers of their own, and [#PARTS_AT_ONCE] run at once.
  default <T> void together(Collection<T> parts, Step<T> step) throws LocalFault {
    each(parts, step);
  }

  /// Virtual threads, at most as many at once as there are permits. Others who use the same permits
  /// share them.
  static PassWorkers of(Semaphore permits) {
    return new PassWorkers() {
      @Override
      public <T> void each(Collection<T> items, Step<T> step) throws LocalFault {
        PassWorkers.inThreads(permits, items, step);
      }

      @Override
      public <T> void together(Collection<T> parts, Step<T> step) throws LocalFault {
        PassWorkers.inThreads(new Semaphore(PARTS_AT_ONCE), parts, step);
      }
    };
  }

  private static <T> void inThreads(Semaphore permits, Collection<T> items, Step<T> step)
      throws LocalFault {
    AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (T item : items) {
        if (!acquire(permits)) {
          failure.compareAndSet(
              null, new LocalFault(new ReplicaFault(ReplicaFault.Kind.STOPPED, "interrupted")));
          break;
        }
        if (failure.get() != null) {
          permits.release();
          break;
        }
        threads.execute(() -> run(permits, item, step, failure));
      }
    }
    switch (failure.get()) {
      case null -> {}
      case LocalFault fault -> throw fault;
      case Error error -> throw error;
      case RuntimeException broken -> throw broken;
      case Throwable other -> throw new IllegalStateException(other);
    }
  }

  /// The steps of other devices can keep all permits for hours, and this device may have to close.
  private static boolean acquire(Semaphore permits) {
    try {
      permits.acquire();
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static <T> void run(
      Semaphore permits, T item, Step<T> step, AtomicReference<@Nullable Throwable> failure) {
    try {
      step.run(item);
    } catch (Throwable e) {
      failure.compareAndSet(null, e);
    } finally {
      permits.release();
    }
  }
}
