package org.martlet.e2e.chaos;

import java.time.Duration;
import org.martlet.common.runtime.Waiting;

/// The beat at which all clients act. Between beats they rest, so that the load is light; and
/// they begin together, so that their requests overlap all the same.
///
/// Threads: any.
final class Pace {
  private final long origin = System.nanoTime();
  private final long beat;
  private volatile int stride = 1;

  Pace(Duration beat) {
    this.beat = beat.toNanos();
  }

  /// From now on only one of so many beats counts.
  void stride(int beats) {
    stride = beats;
  }

  /// Waits for the next beat, and returns its number.
  int next() {
    int every = stride;
    long now = System.nanoTime() - origin;
    long number = (now / beat / every + 1) * every;
    Waiting.pause(Duration.ofNanos(number * beat - now));
    return Math.toIntExact(number);
  }
}
