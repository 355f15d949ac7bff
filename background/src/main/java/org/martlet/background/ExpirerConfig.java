package org.martlet.background;

import java.time.Duration;
import org.martlet.common.config.ConfigTable;

/// How to delete expired objects.
///
/// @param interval between the starts of two passes
/// @param grace between an object's expiry, when reads no longer show it, and its deletion: an
///     acknowledged change of the expiry must have reached a majority by then
/// @param concurrency how many objects to handle at once
public record ExpirerConfig(Duration interval, Duration grace, int concurrency) {
  public static final ExpirerConfig DEFAULT =
      new ExpirerConfig(Duration.ofMinutes(1), Duration.ofSeconds(30), 500);

  public ExpirerConfig {
    if (!interval.isPositive() || grace.isNegative() || concurrency < 1) {
      throw new IllegalArgumentException("an interval, a grace or a concurrency is too small");
    }
  }

  /// Reads the table of the expirer.
  public static ExpirerConfig read(ConfigTable table) {
    return new ExpirerConfig(
        table.duration("interval", DEFAULT.interval),
        table.duration("grace", DEFAULT.grace),
        table.integer("concurrency", DEFAULT.concurrency, 1, 1000));
  }
}
