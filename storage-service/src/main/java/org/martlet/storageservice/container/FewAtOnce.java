package org.martlet.storageservice.container;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Runs a task for each of many things, a few at a time, on virtual threads.
public final class FewAtOnce {
  private FewAtOnce() {}

  /// The task for each thing; may block.
  @FunctionalInterface
  public interface Task<T> {
    void run(T thing) throws InterruptedException;
  }

  /// Returns when all tasks have ended, or as soon as one of them throws.
  ///
  /// @param atOnce the most threads
  public static <T> void each(Collection<T> things, int atOnce, Task<T> task)
      throws InterruptedException {
    Iterator<T> left = things.iterator();
    ReentrantLock lock = new ReentrantLock();
    AtomicReference<@Nullable RuntimeException> problem = new AtomicReference<>();
    Runnable worker =
        () -> {
          try {
            for (T thing = next(left, lock);
                thing != null && problem.get() == null;
                thing = next(left, lock)) {
              task.run(thing);
            }
          } catch (RuntimeException e) {
            problem.compareAndSet(null, e);
          } catch (InterruptedException e) {
            problem.compareAndSet(null, Failure.interrupted());
          }
        };
    List<Thread> workers = new ArrayList<>();
    for (int i = 0; i < Math.min(atOnce, things.size()); i++) {
      workers.add(Thread.ofVirtual().name("few-at-once-" + i).start(worker));
    }
    join(workers);
    RuntimeException thrown = problem.get();
    if (thrown != null) {
      throw thrown;
    }
  }

  /// Finds something for each thing; may block.
  @FunctionalInterface
  public interface Search<T, F> {
    Optional<F> find(T thing) throws InterruptedException;
  }

  /// What was found, in the order of the things. Fails as soon as one search throws.
  ///
  /// @param atOnce the most threads
  public static <T, F> List<F> found(Collection<T> things, int atOnce, Search<T, F> search)
      throws InterruptedException {
    Map<T, F> found = new ConcurrentHashMap<>();
    each(things, atOnce, thing -> search.find(thing).ifPresent(one -> found.put(thing, one)));
    return things.stream().filter(found::containsKey).map(found::get).toList();
  }

  private static <T> @Nullable T next(Iterator<T> left, ReentrantLock lock) {
    lock.lock();
    try {
      return left.hasNext() ? left.next() : null;
    } finally {
      lock.unlock();
    }
  }

  private static void join(List<Thread> workers) throws InterruptedException {
    try {
      for (Thread worker : workers) {
        worker.join();
      }
    } catch (InterruptedException e) {
      workers.forEach(Thread::interrupt);
      throw e;
    }
  }
}
