package org.martlet.common.runtime;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The loops of a process that have nothing to do. One thread asks for all of them once a second
/// whether that has changed, which costs far less than to wake each.
///
/// - Threads: any; its own runs only while a loop rests.
final class RestingLoops {
  private static final Logger LOG = LoggerFactory.getLogger(RestingLoops.class);

  /// A loop is woken anyway after this time.
  private static final Duration LONGEST_REST = Duration.ofMinutes(10);

  private final Duration look;
  private final Map<LoopTimer, BooleanSupplier> resting = new ConcurrentHashMap<>();
  private boolean isWatching;

  /// @param look the time between two looks
  RestingLoops(Duration look) {
    this.look = look;
  }

  /// A timer in real time, whose loop rests here.
  LoopTimer timer() {
    LoopTimer plain = LoopTimer.system();
    return new LoopTimer() {
      @Override
      public void await(Duration pause) throws InterruptedException {
        plain.await(pause);
      }

      @Override
      public void awaitWork(Duration pause, BooleanSupplier hasWork) throws InterruptedException {
        if (isTrue(hasWork)) {
          plain.await(pause);
          return;
        }
        add(plain, hasWork);
        try {
          plain.await(LONGEST_REST);
        } finally {
          resting.remove(plain);
        }
      }

      @Override
      public void wake() {
        plain.wake();
      }
    };
  }

  private synchronized void add(LoopTimer loop, BooleanSupplier hasWork) {
    resting.put(loop, hasWork);
    if (!isWatching) {
      isWatching = true;
      Thread.ofPlatform().daemon().name("resting-loops").start(this::watch);
    }
  }

  private synchronized boolean goesOn() {
    isWatching = !resting.isEmpty();
    return isWatching;
  }

  private void watch() {
    do {
      Uninterruptibles.sleepUninterruptibly(look);
      resting.forEach(
          (loop, hasWork) -> {
            if (isTrue(hasWork) && resting.remove(loop, hasWork)) {
              loop.wake();
            }
          });
    } while (goesOn());
  }

  /// The loop's own turn will meet the same fault, and report it.
  private static boolean isTrue(BooleanSupplier hasWork) {
    try {
      return hasWork.getAsBoolean();
    } catch (RuntimeException e) {
      LOG.debug("cannot tell whether a loop has work", e);
      return true;
    }
  }
}
