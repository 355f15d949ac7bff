package org.martlet.jobs.mirror;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.martlet.storageservice.container.Failure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Runs a proxy's turns at walks, first come, first served. No remote gets all places, so a dead
/// one holds up no other.
///
/// - Bound: [#MAX_WAITING] turns for each remote; others are offered again in the next round.
/// - Threads: any; nothing blocks.
final class Turns implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Turns.class);
  private static final int AT_ONCE = 6;
  private static final int PER_REMOTE = 2;
  private static final int MAX_WAITING = 1000;

  interface Task {
    /// @return whether more may be due at once
    boolean run() throws InterruptedException;
  }

  private final Semaphore places = new Semaphore(AT_ONCE, true);
  private final Map<String, Semaphore> remotes = new ConcurrentHashMap<>();
  private final Set<String> offered = ConcurrentHashMap.newKeySet();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /// Does nothing if work of that name waits or runs.
  void offer(Walker.Work work, Runnable hasMore) {
    Semaphore line =
        remotes.computeIfAbsent(work.remote(), first -> new Semaphore(PER_REMOTE, true));
    if (line.getQueueLength() < MAX_WAITING && offered.add(work.name())) {
      threads.execute(
          () -> {
            if (run(work, line)) {
              hasMore.run();
            }
          });
    }
  }

  private boolean run(Walker.Work work, Semaphore line) {
    try {
      return within(line, () -> within(places, work.task()));
    } catch (InterruptedException closed) {
      return false;
    } catch (RuntimeException e) {
      LOG.atLevel(e instanceof Failure || threads.isShutdown() ? Level.DEBUG : Level.ERROR)
          .setCause(e)
          .log("the walk of a mirror cannot go on now");
      return false;
    } finally {
      offered.remove(work.name());
    }
  }

  private static boolean within(Semaphore limit, Task task) throws InterruptedException {
    limit.acquire();
    try {
      return task.run();
    } finally {
      limit.release();
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
