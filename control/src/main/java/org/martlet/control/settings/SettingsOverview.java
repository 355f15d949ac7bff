package org.martlet.control.settings;

import java.util.List;
import java.util.Optional;

/// Settings, with the values that the machines have.
///
/// @param refusals of machines that keep earlier settings
/// @param silent the machines that do not answer; they take the settings when they return
public record SettingsOverview(List<Row> settings, List<Refusal> refusals, List<String> silent) {
  /// @param key as `martlet config set` takes it
  /// @param value in TOML, with secrets hidden; empty if it has none
  /// @param source default, cluster, file or variable
  /// @param variable that sets it
  /// @param overrides whether these machines' own value hides one of the cluster
  /// @param needsRestart whether these machines still run with an earlier value of the cluster
  public record Row(
      String key,
      String value,
      SettingsReport.Source source,
      Optional<String> variable,
      boolean overrides,
      boolean needsRestart,
      List<String> machines) {}

  public record Refusal(String machine, String reason) {}
}
