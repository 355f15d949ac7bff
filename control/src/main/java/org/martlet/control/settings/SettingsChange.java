package org.martlet.control.settings;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.martlet.common.config.SettingValues;
import org.martlet.common.json.OrEmpty;
import tools.jackson.databind.JsonNode;

/// Changes of the cluster's settings, which are made together or not at all. A key is written as
/// `TABLE.KEY`, with `FILE:` before it if several files have it.
///
/// @param set values by key. Each is read as TOML if it begins like a list, a table or a quoted
///     text, or is a number, true or false
/// @param toml more keys to set, as the text of a configuration file
/// @param unset keys, or whole tables
/// @param replace whether all other settings go
public record SettingsChange(
    @OrEmpty Map<String, String> set,
    @OrEmpty String toml,
    @OrEmpty List<String> unset,
    @OrEmpty boolean replace) {

  /// All keys to set, with tables taken apart.
  ///
  /// @throws IllegalArgumentException if a value cannot be read
  public Map<String, JsonNode> values() {
    Map<String, JsonNode> all = new TreeMap<>(SettingValues.in("the file", toml));
    set.forEach((name, value) -> all.putAll(SettingValues.of(name, value)));
    return all;
  }

  /// The keys that it sets, without their values.
  public List<String> names() {
    return List.copyOf(values().keySet());
  }

  /// The keys whose values make servers read or write a file. With those, somebody could send the
  /// cluster's secrets anywhere.
  ///
  /// @throws IllegalArgumentException if a value cannot be read
  public List<String> namingFiles() {
    return values().entrySet().stream()
        .filter(one -> SettingScope.namesFile(one.getKey(), one.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  @Override
  public String toString() {
    return "(hidden)";
  }
}
