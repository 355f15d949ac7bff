package org.martlet.control.witness;

import com.fasterxml.jackson.annotation.JsonFormat;

/// A moment in the life of a disk. No clock is involved.
///
/// @param run random, and new whenever the disk is opened
/// @param tick grows with every stamp, across runs
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
record Stamp(long run, long tick) {
  /// Far from an overflow.
  static final long MAX_TICK = 1L << 60;

  Stamp {
    if (tick < 0 || tick > MAX_TICK) {
      throw new IllegalArgumentException("a tick is out of range: " + tick);
    }
  }
}
