package org.martlet.common.runtime;

import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/// Ends the pauses of a loop of background work.
///
/// - Threads: one waits, and any wakes it.
public interface LoopTimer {
  /// Blocks until the loop's next turn.
  void await(Duration pause) throws InterruptedException;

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
