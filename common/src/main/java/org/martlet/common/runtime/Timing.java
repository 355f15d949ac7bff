package org.martlet.common.runtime;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/// The time of a process: its wall clock, its monotonic clock, and the waits that follow them.
/// Timeouts of connections are not among these.
///
/// - Threads: any.
public interface Timing extends InstantSource, Sleeper {
  /// Measures leases, holds and the life of cached settings.
  Ticker ticker();

  /// Makes the timer of one loop of background work.
  LoopTimer timer(String loop);

  /// For small regular work, in real time.
  default Chores chores() {
    return new Chores();
  }

  static Timing system() {
    return of(InstantSource.system());
  }

  /// Real time, but for the wall clock.
  static Timing of(InstantSource clock) {
    Chores chores = new Chores();
    RestingLoops loops = new RestingLoops(chores, Duration.ofSeconds(1));
    return new Timing() {
      @Override
      public Instant instant() {
        return clock.instant();
      }

      @Override
      public long millis() {
        return clock.millis();
      }

      @Override
      public Ticker ticker() {
        return Ticker.systemTicker();
      }

      @Override
      public void sleep(Duration time) throws InterruptedException {
        Thread.sleep(time);
      }

      @Override
      public LoopTimer timer(String loop) {
        return loops.timer();
      }

      @Override
      public Chores chores() {
        return chores;
      }
    };
  }
}
