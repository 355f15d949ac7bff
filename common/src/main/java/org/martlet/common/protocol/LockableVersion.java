package org.martlet.common.protocol;

import org.martlet.common.model.Timestamp;

/// Distinguishes versions of objects that can be locked from all others, only by their timestamps.
/// So even a server without such a version knows that it must not write a tombstone for it.
///
/// The last 16 bits of the offset in a version's timestamp have this information.
public final class LockableVersion {
  private static final int KIND_BITS = 16;
  private static final long USUAL = 1;
  private static final long LOCKABLE = 2;

  private LockableVersion() {}

  /// The offset in the timestamp of a new version.
  ///
  /// @param number distinguishes versions of the same moment
  public static long offset(int number, boolean isLockable) {
    return Integer.toUnsignedLong(number) << KIND_BITS | (isLockable ? LOCKABLE : USUAL);
  }

  /// Whether two clocks differ at most by the small offsets that the reconciler adds.
  public static boolean isSameWrite(Timestamp a, Timestamp b) {
    return a.ticks() == b.ticks() && a.offset() >>> KIND_BITS == b.offset() >>> KIND_BITS;
  }

  /// Whether the version of that timestamp can be locked.
  public static boolean is(Timestamp moment) {
    return (moment.offset() & ((1L << KIND_BITS) - 1)) == LOCKABLE;
  }
}
