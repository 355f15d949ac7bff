package org.martlet.common.protocol;

import org.martlet.common.model.Timestamp;

/// The clocks of records that were copied from another store. No client's write has one.
///
/// - Shape of the offset: bit 62; 24 bits of order within the tick; 22 bits that tell versions
///   apart; the 16 bits of [LockableVersion].
/// - Source: `docs/adr/0062-copies-keep-their-clocks.md`.
public final class ForeignClock {
  private static final long FLAG = 1L << 62;
  private static final int ORDER_SHIFT = 38;
  private static final int MAX_ORDER = (1 << 24) - 1;
  private static final int HASH_MASK = (1 << 22) - 1;

  /// Each millisecond leaves room for so many versions with its date.
  private static final int TIES = 1 << 14;

  private ForeignClock() {}

  public static boolean is(Timestamp clock) {
    return (clock.offset() & FLAG) != 0;
  }

  /// @param millis 0 to 999; orders the clocks of one tick
  public static Timestamp of(long ticks, int millis, int hash, boolean isLockable) {
    return at(ticks, millis * TIES, LockableVersion.offset(hash & HASH_MASK, isLockable));
  }

  /// The clock of the same version at the beginning of another tick.
  public static Timestamp movedTo(Timestamp clock, long ticks) {
    return at(ticks, 0, clock.offset());
  }

  /// The clock itself if it is in a later place than the other, or else its version's in the next
  /// place.
  public static Timestamp above(Timestamp clock, Timestamp other) {
    Timestamp next =
        is(other) && order(other) < MAX_ORDER
            ? at(other.ticks(), order(other) + 1, clock.offset())
            : movedTo(clock, other.ticks() + 1);
    return Timestamp.max(clock, next);
  }

  /// The next clock for a version whose record has a tombstone. It has the same tick.
  public static Timestamp beside(Timestamp clock, boolean isLockable) {
    long number = (clock.offset() | FLAG) >>> Short.SIZE;
    return new Timestamp(
        clock.ticks(), (number + 1) << Short.SIZE | LockableVersion.offset(0, isLockable));
  }

  private static int order(Timestamp clock) {
    return (int) (clock.offset() >> ORDER_SHIFT) & MAX_ORDER;
  }

  private static Timestamp at(long ticks, int order, long identity) {
    return new Timestamp(
        ticks, FLAG | ((long) order << ORDER_SHIFT) | (identity & ((1L << ORDER_SHIFT) - 1)));
  }
}
