package org.martlet.common.runtime;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// The one timer for the regular work of a process. Turns fall on whole seconds, or on multiples of
/// a shorter pause, and one thread takes all that are due together.
///
/// - Invariant: a [Chore] may block, also for ever. Those that wait behind it get threads of their
///   own after [#PATIENCE].
/// - Bound: a thread for each chore. All end when they have no work, so this need not be closed.
/// - Threads: any.
public final class Chores {
  private static final Duration PATIENCE = Duration.ofMillis(50);
  private static final long GRID_NANOS = Duration.ofSeconds(1).toNanos();
  private static final int IDLE_SECONDS = 5;

  private record Round(Queue<Chore> chores, Future<?> alarm) {}

  private final ScheduledThreadPoolExecutor alarms =
      new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name("alarms").factory());
  private final Executor workers =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform().daemon().name("chores").factory());
  private final long origin = System.nanoTime();

  /// By the nanoseconds since the origin. Guarded by this.
  private final Map<Long, Round> rounds = new HashMap<>();

  public Chores() {
    alarms.setRemoveOnCancelPolicy(true);
    alarms.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
    alarms.allowCoreThreadTimeOut(true);
  }

  /// Those of the process if the clock is its [Timing], and else new ones.
  public static Chores of(InstantSource clock) {
    return clock instanceof Timing timing ? timing.chores() : new Chores();
  }

  /// Runs a task again and again, each time after about this pause.
  ///
  /// @param name of its thread
  public Chore every(String name, Duration pause, Runnable task) {
    return repeat(
        name,
        pause,
        () -> {
          task.run();
          return pause;
        });
  }

  /// The same for a task that returns its next pause.
  public Chore repeat(String name, Duration first, Supplier<Duration> task) {
    Chore chore = new Chore(this, name, first, task);
    plan(chore);
    return chore;
  }

  /// The time of a turn: at most half a second, and half the pause, from the end of the pause.
  static long due(long now, long pause) {
    long grid = Math.clamp(pause, 1, GRID_NANOS);
    return (now + pause + grid / 2) / grid * grid;
  }

  synchronized void plan(Chore chore) {
    if (!chore.isClosed()) {
      long now = System.nanoTime() - origin;
      rounds
          .computeIfAbsent(
              due(now, chore.pause().toNanos()),
              due ->
                  new Round(
                      // The rare ones take longest.
                      new PriorityBlockingQueue<>(1, Comparator.comparing(Chore::pause)),
                      alarms.schedule(() -> begin(due), due - now, TimeUnit.NANOSECONDS)))
          .chores
          .add(chore);
    }
  }

  synchronized void cancel(Chore chore) {
    rounds.values().forEach(round -> round.chores.remove(chore));
    rounds.values().removeIf(round -> round.chores.isEmpty() && round.alarm.cancel(false));
  }

  private synchronized Queue<Chore> take(long due) {
    Round round = rounds.remove(due);
    return round == null ? new PriorityBlockingQueue<>() : round.chores;
  }

  private void begin(long due) {
    Queue<Chore> waiting = take(due);
    CountDownLatch ended = new CountDownLatch(1);
    try {
      workers.execute(
          () -> {
            drain(waiting);
            ended.countDown();
          });
      if (!Uninterruptibles.awaitUninterruptibly(ended, PATIENCE)) {
        for (int left = waiting.size(); left > 0; left--) {
          workers.execute(() -> drain(waiting));
        }
      }
    } catch (OutOfMemoryError noThread) {
      FatalErrors.passOn(noThread);
      drain(waiting);
    }
  }

  private static void drain(Queue<Chore> waiting) {
    for (Chore next = waiting.poll(); next != null; next = waiting.poll()) {
      next.takeTurn();
    }
  }
}
