package org.martlet.control.settings;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.martlet.common.config.ClusterValues;
import org.martlet.common.config.ConfigEntry;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.config.SettingKey;
import org.martlet.common.json.OrEmpty;

/// The settings with which a machine runs.
///
/// @param refusal why it keeps earlier settings of the cluster in place of the present ones
/// @param settings all keys; a list of tables is one
/// @param damage a sentence for each file of its home that it cannot mend
public record SettingsReport(
    Optional<String> refusal, List<Setting> settings, @OrEmpty List<String> damage) {
  /// Where a value comes from.
  public enum Source {
    DEFAULT,
    CLUSTER,
    FILE,
    VARIABLE;

    /// Whether it is the machine's.
    public boolean isOwn() {
      return this == FILE || this == VARIABLE;
    }

    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// @param key with its file, such as `proxy-server:read_only.read_only`
  /// @param value in TOML, with secrets hidden; empty if it has none
  /// @param variable that sets it
  /// @param overrides whether the machine's own value hides one of the cluster
  /// @param needsRestart whether the server still runs with an earlier value of the cluster
  public record Setting(
      String key,
      String value,
      Source source,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> variable,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) @OrEmpty boolean overrides,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) @OrEmpty boolean needsRestart) {

    /// @param entries all that a file's reader has asked for
    /// @param waiting the keys that need a restart
    public static List<Setting> of(
        ConfigRole role, List<ConfigEntry> entries, ClusterValues shared, Set<SettingKey> waiting) {
      Map<SettingKey, List<ConfigEntry>> byKey = new LinkedHashMap<>();
      for (ConfigEntry entry : entries) {
        byKey
            .computeIfAbsent(SettingKey.around(role, entry.path()), first -> new ArrayList<>())
            .add(entry);
      }
      return byKey.entrySet().stream()
          .map(one -> of(one.getKey(), one.getValue(), shared, waiting))
          .toList();
    }

    private static Setting of(
        SettingKey key, List<ConfigEntry> entries, ClusterValues shared, Set<SettingKey> waiting) {
      List<ConfigEntry> set = entries.stream().filter(ConfigEntry::isSet).toList();
      Optional<String> givenBy = set.stream().flatMap(one -> one.givenBy().stream()).findFirst();
      Source source =
          givenBy
              .map(origin -> origin.equals(ClusterValues.ORIGIN) ? Source.CLUSTER : Source.VARIABLE)
              .orElse(set.isEmpty() ? Source.DEFAULT : Source.FILE);
      boolean isOwn = source.isOwn();
      return new Setting(
          key.toString(),
          valueOf(key, entries),
          source,
          givenBy.filter(origin -> source == Source.VARIABLE),
          isOwn && shared.values().keySet().stream().anyMatch(one -> one.sets(key)),
          !isOwn && waiting.stream().anyMatch(one -> one.sets(key)));
    }

    private static String valueOf(SettingKey key, List<ConfigEntry> entries) {
      if (entries.size() == 1) {
        return entries.getFirst().value();
      }
      return entries.stream()
          .filter(entry -> entry.isSet() && !entry.isTables())
          .map(entry -> entry.path().substring(key.path().length()) + " = " + entry.value())
          .collect(Collectors.joining(", "));
    }
  }
}
