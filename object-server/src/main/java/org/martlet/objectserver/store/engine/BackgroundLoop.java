package org.martlet.objectserver.store.engine;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.martlet.common.runtime.LoopTimer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Repeats the same work until it is stopped: an interval after the last time, or as soon as it is
/// asked to. Each turn gets a new thread; in between, only a virtual one waits.
///
/// Nothing may depend on the exact moment, because it waits on wall time. An exception ends the
/// loop, so work that must continue has to catch what it can.
///
/// Threads: any. It never interrupts a turn, since that would close the files that it reads.
final class BackgroundLoop {
  private static final Logger LOG = LoggerFactory.getLogger(BackgroundLoop.class);

  private final String name;
  private final Duration interval;
  private final Runnable work;
  private final LoopTimer timer;
  private volatile @Nullable Thread thread;

  private volatile boolean stopped;

  /// @param name of the thread
  /// @param interval between the end of one turn and the start of the next
  BackgroundLoop(String name, Duration interval, Runnable work) {
    this(name, interval, LoopTimer.system(), work);
  }

  BackgroundLoop(String name, Duration interval, LoopTimer timer, Runnable work) {
    this.timer = timer;
    this.name = name;
    this.interval = interval;
    this.work = work;
  }

  void start(ThreadFactory threads) {
    thread = Thread.ofVirtual().name(name).start(() -> run(threads));
  }

  private void run(ThreadFactory threads) {
    boolean goesOn = true;
    while (goesOn && awaitTurn()) {
      goesOn = takeTurn(threads);
    }
  }

  /// @return false if the work has thrown
  private boolean takeTurn(ThreadFactory threads) {
    AtomicBoolean hasReturned = new AtomicBoolean();
    Thread turn =
        threads.newThread(
            () -> {
              work.run();
              hasReturned.set(true);
            });
    turn.setName(name);
    turn.start();
    Uninterruptibles.joinUninterruptibly(turn);
    return hasReturned.get();
  }

  /// @return false once stopped
  private boolean awaitTurn() {
    try {
      timer.await(interval);
      return !stopped;
    } catch (InterruptedException e) {
      LOG.warn("interrupted: {} stops until the device is opened again", name, e);
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /// Starts the next turn at once, or right after the current one.
  void wake() {
    timer.wake();
  }

  /// Starts no more turns. The work asks [#isStopped] whether to give up the current one.
  void stop() {
    stopped = true;
    timer.wake();
  }

  boolean isStopped() {
    return stopped;
  }

  /// Waits until it has ended, after [#stop].
  ///
  /// @return whether it has ended
  boolean join(Duration limit) throws InterruptedException {
    Thread started = thread;
    return started == null || started.join(limit);
  }
}
