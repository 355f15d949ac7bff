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
public record HealthConfig(
    Optional<Path> disablingFile,
    double fillWarningPercent,
    Duration importWarning,
    Duration mirrorWarning) {
  public static final HealthConfig DEFAULT =
      new HealthConfig(Optional.empty(), 95, Duration.ofDays(30), Duration.ofDays(30));

  public static HealthConfig read(ConfigTable table) {
    return new HealthConfig(
        table.optionalPath("disable_path"),
        table.decimal("fill_warning_percent", DEFAULT.fillWarningPercent, 1, 100),
        table.duration("import_warning", DEFAULT.importWarning),
        table.duration("mirror_warning", DEFAULT.mirrorWarning));
  }
}
