package org.martlet.common.runtime;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A task that [Chores] repeat, one turn after the other, until it is closed.
///
/// - Errors: a turn that throws is logged, and the next one follows after the same pause.
/// - Threads: any; turns run on platform threads.
public final class Chore implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Chore.class);

  private final Chores chores;
  private final String name;
  private final Supplier<Duration> task;
  private volatile Duration pause;
  private volatile boolean isClosed;

  /// Guarded by this.
  private @Nullable Thread running;

  Chore(Chores chores, String name, Duration first, Supplier<Duration> task) {
    this.chores = chores;
    this.name = name;
    this.pause = first;
    this.task = task;
  }

  Duration pause() {
    return pause;
  }

  public boolean isClosed() {
    return isClosed;
  }

  void takeTurn() {
    if (!begins()) {
      return;
    }
    Thread thread = Thread.currentThread();
    String usual = thread.getName();
    try {
      thread.setName(name);
      pause = task.get();
    } catch (RuntimeException | Error e) {
      if (!isClosed) {
        LOG.error("{} failed and will be tried again", name, e);
      }
      FatalErrors.passOn(e);
    } finally {
      thread.setName(usual);
      ends();
      chores.plan(this);
    }
  }

  private synchronized boolean begins() {
    running = isClosed ? null : Thread.currentThread();
    return running != null;
  }

  /// An interrupt is dropped: it would close the files of the thread's next chore.
  private synchronized void ends() {
    running = null;
    Thread.interrupted();
    notifyAll();
  }

  /// No turn begins from now on. One that has begun goes on.
  @Override
  public void close() {
    isClosed = true;
    chores.cancel(this);
  }

  /// Closes it, and interrupts a turn that has begun.
  public synchronized void abort() {
    close();
    if (running != null) {
      running.interrupt();
    }
  }

  /// Waits for the end of the last turn, after [#close].
  ///
  /// @return whether it has ended
  public synchronized boolean join(Duration limit) throws InterruptedException {
    long until = System.nanoTime() + limit.toNanos();
    while (running != null && until - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, until - System.nanoTime());
    }
    return running == null;
  }
}
