package org.martlet.control.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.Secret;

/// The table `[health]` of `cluster.toml`.
///
/// @param disablingFile while this file exists, servers report that they should not be used
/// @param fillWarningPercent a device that is fuller needs attention
/// @param importWarning so does an import that has been open for longer
/// @param mirrorWarning and a mirror that has kept tombstones for longer
/// @param holdLimit after this time, either is stopped
/// @param metricsToken whoever sends it also gets the metrics that name buckets
public record HealthConfig(
    Optional<Path> disablingFile,
    double fillWarningPercent,
    Duration importWarning,
    Duration mirrorWarning,
    Duration holdLimit,
    Optional<Secret> metricsToken) {
  public static final HealthConfig DEFAULT =
      new HealthConfig(
          Optional.empty(),
          95,
          Duration.ofDays(30),
          Duration.ofDays(30),
          Duration.ofDays(90),
          Optional.empty());

  /// A healthy mirror holds tombstones for nine days and its walk.
  private static final Duration LEAST_HOLD = Duration.ofDays(30);

  public static HealthConfig read(ConfigTable table) {
    Duration holdLimit = table.duration("hold_limit", DEFAULT.holdLimit);
    if (holdLimit.compareTo(LEAST_HOLD) < 0) {
      table.problem("hold_limit", "must be at least 30 d, or it would break healthy mirrors");
    }
    Optional<Secret> metricsToken = table.optionalSecret("metrics_token");
    if (metricsToken.filter(token -> !token.reveal().matches("[!-~]{16,}")).isPresent()) {
      table.problem("metrics_token", "must have 16 or more ASCII characters, and no spaces");
    }
    return new HealthConfig(
        table.optionalPath("disable_path"),
        table.decimal("fill_warning_percent", DEFAULT.fillWarningPercent, 1, 100),
        table.duration("import_warning", DEFAULT.importWarning),
        table.duration("mirror_warning", DEFAULT.mirrorWarning),
        holdLimit,
        metricsToken);
  }
}
