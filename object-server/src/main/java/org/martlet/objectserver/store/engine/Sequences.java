package org.martlet.objectserver.store.engine;

import java.util.concurrent.atomic.AtomicLong;

/// Gives out sequence numbers: epoch ‖ counter. Each is greater than all earlier ones of this
/// device.
///
/// Threads: any.
final class Sequences {
  private static final int COUNTER_BITS = 40;

  private final AtomicLong last;
  private final int epoch;

  /// @param epoch greater than that of every earlier start that gave out numbers
  Sequences(int epoch) {
    if (epoch <= 0 || epoch >= 1 << (Long.SIZE - 1 - COUNTER_BITS)) {
      throw new IllegalArgumentException("epoch is out of range: " + epoch);
    }
    this.epoch = epoch;
    this.last = new AtomicLong((long) epoch << COUNTER_BITS);
  }

  long next() {
    return last.incrementAndGet();
  }

  /// Gives out so many numbers in a row, and returns the first.
  long reserve(int count) {
    return last.getAndAdd(count) + 1;
  }

  static int epochOf(long sequence) {
    return (int) (sequence >>> COUNTER_BITS);
  }

  /// Whether a number was given out since the device was opened.
  boolean isOfThisStart(long sequence) {
    return epochOf(sequence) == epoch;
  }

  int epoch() {
    return epoch;
  }
}
