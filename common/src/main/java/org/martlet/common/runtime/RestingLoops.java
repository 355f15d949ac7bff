package org.martlet.common.runtime;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The loops of a process that have nothing to do. One [Chore] asks for all of them once a second
/// whether that has changed, which costs far less than to wake each.
///
/// - Threads: any; the chore runs only while a loop rests.
final class RestingLoops {
  private static final Logger LOG = LoggerFactory.getLogger(RestingLoops.class);

  /// A loop is woken anyway after this time.
  private static final Duration LONGEST_REST = Duration.ofMinutes(10);

  private final Chores chores;
  private final Duration look;
  private final Map<LoopTimer, BooleanSupplier> resting = new ConcurrentHashMap<>();
  private @Nullable Chore watch;

  /// @param look the time between two looks
  RestingLoops(Chores chores, Duration look) {
    this.chores = chores;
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
    if (watch == null) {
      watch = chores.every("resting-loops", look, this::watch);
    }
  }

  private synchronized void endIfNoneRests() {
    if (watch != null && resting.isEmpty()) {
      watch.close();
      watch = null;
    }
  }

  private void watch() {
    resting.forEach(
        (loop, hasWork) -> {
          if (isTrue(hasWork) && resting.remove(loop, hasWork)) {
            loop.wake();
          }
        });
    endIfNoneRests();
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
