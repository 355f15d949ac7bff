package org.martlet.common.config;

import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/// Values by the dotted names of their keys, as an operator gives them.
///
/// - Errors: an [IllegalArgumentException] that repeats no value, since it may be a secret.
public final class SettingValues {
  private SettingValues() {}

  /// The value is read as that of an environment variable: see [Overrides].
  public static Map<String, JsonNode> of(String name, String value) {
    try {
      return leaves(name, GivenText.parsed(value));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("the value of " + name + " " + e.getMessage(), e);
    }
  }

  /// The keys of a TOML text. A table such as `[object-server.store]` names its file.
  ///
  /// @param source its name in messages
  public static Map<String, JsonNode> in(String source, String toml) {
    Map<String, JsonNode> values = new TreeMap<>();
    try {
      ConfigReader.treeOf(source, toml)
          .forEachEntry((name, value) -> values.putAll(leaves(name, value)));
    } catch (ConfigException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    Map<String, JsonNode> named = new TreeMap<>();
    values.forEach(
        (name, value) ->
            named.put(name.replaceFirst("^([a-z]+-server|replicator)\\.", "$1:"), value));
    return named;
  }

  /// Takes tables apart. Lists stay whole, and so does a table with names that no path can have.
  private static Map<String, JsonNode> leaves(String name, JsonNode value) {
    if (value.isEmpty()
        || !value.isObject()
        || !value.propertyNames().stream().allMatch(SettingKey.NAME.asMatchPredicate())) {
      return Map.of(name, value);
    }
    Map<String, JsonNode> leaves = new TreeMap<>();
    value.forEachEntry((key, inner) -> leaves.putAll(leaves(name + "." + key, inner)));
    return leaves;
  }
}
