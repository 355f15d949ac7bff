package org.martlet.common.runtime;

import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Ends the pauses of a loop of background work.
///
/// - Threads: one waits, and any wakes it.
public interface LoopTimer {
  /// Blocks until the loop's next turn.
  void await(Duration pause) throws InterruptedException;

  /// The same for a loop that would find nothing to do unless a condition holds. Without work, it
  /// may rest longer than the pause; then its turn comes within a second after the work.
  ///
  /// @param hasWork must be cheap, and must not block: another thread asks it while the loop rests
  default void awaitWork(Duration pause, BooleanSupplier hasWork) throws InterruptedException {
    await(pause);
  }

  /// Ends the present pause, or else the next one.
  void wake();

  /// One that waits in real time.
  static LoopTimer system() {
    BlockingQueue<Boolean> calls = new ArrayBlockingQueue<>(1);
    return new LoopTimer() {
      @Override
      public void await(Duration pause) throws InterruptedException {
        calls.poll(TimeUnit.NANOSECONDS.convert(pause), TimeUnit.NANOSECONDS);
      }

      @Override
      public void wake() {
        calls.offer(true);
      }
    };
  }
}
