package org.martlet.control.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.martlet.common.config.ConfigTable;

/// The table `[health]` of `cluster.toml`.
///
/// @param disablingFile while this file exists, servers report that they should not be used
/// @param fillWarningPercent a device that is fuller needs attention
/// @param importWarning so does an import that has been open for longer
/// @param mirrorWarning and a mirror that has kept tombstones for longer
/// @param holdLimit after this time, either is stopped
public record HealthConfig(
    Optional<Path> disablingFile,
    double fillWarningPercent,
    Duration importWarning,
    Duration mirrorWarning,
    Duration holdLimit) {
  public static final HealthConfig DEFAULT =
      new HealthConfig(
          Optional.empty(), 95, Duration.ofDays(30), Duration.ofDays(30), Duration.ofDays(90));

  /// A healthy mirror holds tombstones for nine days and its walk.
  private static final Duration LEAST_HOLD = Duration.ofDays(30);

  public static HealthConfig read(ConfigTable table) {
    Duration holdLimit = table.duration("hold_limit", DEFAULT.holdLimit);
    if (holdLimit.compareTo(LEAST_HOLD) < 0) {
      table.problem("hold_limit", "must be at least 30 d, or it would break healthy mirrors");
    }
    return new HealthConfig(
        table.optionalPath("disable_path"),
        table.decimal("fill_warning_percent", DEFAULT.fillWarningPercent, 1, 100),
        table.duration("import_warning", DEFAULT.importWarning),
        table.duration("mirror_warning", DEFAULT.mirrorWarning),
        holdLimit);
  }
}
