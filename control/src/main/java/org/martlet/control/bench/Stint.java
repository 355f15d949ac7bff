package org.martlet.control.bench;

import java.time.Duration;

/// The time for one measurement.
///
/// @param began by [System#nanoTime]
public record Stint(long began, Duration length) {
  public static Stint begin(Duration length) {
    return new Stint(System.nanoTime(), length);
  }

  public boolean lasts() {
    return System.nanoTime() - began < length.toNanos();
  }

  /// By the time that has really passed, since the last operation may end late.
  public long perSecond(long amount) {
    return Math.round(amount * 1e9 / Math.max(1, System.nanoTime() - began));
  }
}
