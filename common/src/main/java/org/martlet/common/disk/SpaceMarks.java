package org.martlet.common.disk;

/// The shares of a device that are kept free, in ten-thousandths.
///
/// @param reserve with less free space, bodies are refused
/// @param reserveHard with less free space, the device counts as full; not above `reserve`. See
///     [SpaceUse] for what it still accepts
public record SpaceMarks(int reserve, int reserveHard) {
  public static final SpaceMarks DEFAULT = new SpaceMarks(100, 10);

  private static final double PERCENT = 100;

  public SpaceMarks {
    if (reserveHard < 0 || reserve < reserveHard || reserve > 10_000) {
      throw new IllegalArgumentException(
          "reserves are not in order: reserve_hard_percent = %s is not from 0 up to reserve_percent = %s"
              .formatted(reserveHard / PERCENT, reserve / PERCENT));
    }
  }

  /// The same in percent, as in the configuration.
  public static SpaceMarks ofPercent(double reserve, double reserveHard) {
    return new SpaceMarks(
        (int) Math.round(reserve * PERCENT), (int) Math.round(reserveHard * PERCENT));
  }

  public double reservePercent() {
    return reserve / PERCENT;
  }

  public double reserveHardPercent() {
    return reserveHard / PERCENT;
  }
}
