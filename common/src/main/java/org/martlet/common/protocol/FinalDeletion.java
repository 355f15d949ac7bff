package org.martlet.common.protocol;

import org.martlet.common.model.Timestamp;

/// The clock of a container's deletion that a majority has decided. It holds whatever rows the
/// container has or gets: their writes were not acknowledged. The clock's offset tells it from
/// other deletions, so it merges like them, also in the account.
///
/// - Source: `docs/adr/0024-settings-are-leased.md`.
public final class FinalDeletion {
  private static final int KIND_BITS = 16;
  private static final long FINAL = 0xf000;

  private FinalDeletion() {}

  /// @param number distinguishes deletions of the same moment
  public static Timestamp at(Timestamp moment, int number) {
    return new Timestamp(moment.ticks(), Integer.toUnsignedLong(number) << KIND_BITS | FINAL);
  }

  public static boolean is(Timestamp deletion) {
    return (deletion.offset() & ((1L << KIND_BITS) - 1)) == FINAL;
  }

  /// The clock that replaces a final deletion with one that any live row undoes.
  public static Timestamp revoked(Timestamp deletion) {
    return new Timestamp(deletion.ticks(), deletion.offset() + 1);
  }
}
