package org.martlet.control.settings;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.config.NearestName;
import org.martlet.common.config.SettingKey;
import org.martlet.control.settings.SettingsReport.Setting;

/// What the machines have reported of their settings.
///
/// @param reports by the address of a machine's object server
public record MachineSettings(Map<String, SettingsReport> reports) {
  public static final MachineSettings NONE = new MachineSettings(Map.of());

  /// A row for each value of these keys, with the machines that have it.
  public List<SettingsOverview.Row> rows(Predicate<SettingKey> wanted) {
    Map<Setting, List<String>> machines = new LinkedHashMap<>();
    reports.forEach(
        (machine, report) ->
            report
                .settings()
                .forEach(
                    one -> machines.computeIfAbsent(one, first -> new ArrayList<>()).add(machine)));
    Set<SettingKey> all = keys();
    List<SettingsOverview.Row> rows = new ArrayList<>();
    machines.forEach(
        (one, which) ->
            keyOf(one)
                .filter(wanted)
                .ifPresent(
                    key ->
                        rows.add(
                            new SettingsOverview.Row(
                                nameOf(key, all),
                                one.value(),
                                one.source(),
                                one.variable(),
                                one.overrides(),
                                one.needsRestart(),
                                which))));
    rows.sort(Comparator.comparing(SettingsOverview.Row::key));
    return rows;
  }

  public List<SettingsOverview.Refusal> refusals() {
    return reports.entrySet().stream()
        .flatMap(
            one ->
                one.getValue().refusal().stream()
                    .map(why -> new SettingsOverview.Refusal(one.getKey(), why)))
        .toList();
  }

  /// The keys that fit on some machine.
  public Set<SettingKey> keys(Predicate<Setting> fits) {
    return reports.values().stream()
        .flatMap(report -> report.settings().stream())
        .filter(fits)
        .distinct()
        .flatMap(setting -> keyOf(setting).stream())
        .collect(Collectors.toSet());
  }

  private Set<SettingKey> keys() {
    return keys(setting -> true);
  }

  /// Empty for a file that only a later release has.
  private static Optional<SettingKey> keyOf(Setting setting) {
    try {
      return Optional.of(SettingKey.parse(setting.key()));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static String nameOf(SettingKey key, Set<SettingKey> all) {
    boolean isAmbiguous =
        Stream.of(ConfigRole.values())
            .anyMatch(role -> role != key.role() && all.contains(new SettingKey(role, key.path())));
    return isAmbiguous ? key.toString() : key.path();
  }

  /// The keys or tables that an operator may mean by a name; at least one.
  ///
  /// @throws IllegalArgumentException if no file has it
  public List<SettingKey> named(String name) {
    Set<SettingKey> all = keys();
    List<SettingKey> found =
        (name.contains(":")
                ? Stream.of(SettingKey.parse(name))
                : Stream.of(ConfigRole.values()).map(role -> new SettingKey(role, name)))
            .filter(key -> all.stream().anyMatch(known -> key.sets(known) || known.covers(key)))
            .toList();
    if (found.isEmpty()) {
      List<String> names = all.stream().map(key -> nameOf(key, all)).sorted().toList();
      throw new IllegalArgumentException(
          "there is no setting "
              + name
              + NearestName.of(name, names)
                  .or(() -> names.stream().filter(one -> one.endsWith("." + name)).findFirst())
                  .map(near -> "; did you mean " + near + "?")
                  .orElse("; martlet config list --all shows them"));
    }
    return found;
  }
}
