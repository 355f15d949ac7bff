package org.martlet.common.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.martlet.common.json.Json;
import org.martlet.common.runtime.Failures;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// The settings that an operator has made for the whole cluster. They stand in wherever neither a
/// file nor a variable of the machine sets the key.
///
/// - Shape: `docs/internals/disk-format.md`, "The cluster's settings".
///
/// @param values may be secrets
public record ClusterValues(Map<SettingKey, JsonNode> values) {
  public static final ClusterValues NONE = new ClusterValues(Map.of());

  /// What messages and [ConfigEntry#givenBy] call their origin.
  public static final String ORIGIN = "martlet config";

  /// The machine's copy, beside its configuration files.
  public static final String FILE = "from-cluster.json";

  public static final int MAX_BYTES = 256 << 10;
  private static final int FORMAT = 1;

  private record Stored(int format, Map<String, JsonNode> values) {}

  public ClusterValues {
    values = Collections.unmodifiableMap(new TreeMap<>(values));
  }

  /// Those of the machine that has this configuration file.
  ///
  /// @throws ConfigException if its copy cannot be read
  public static ClusterValues beside(Path file) throws ConfigException {
    Path copy = file.resolveSibling(FILE);
    try {
      String text = TextFile.read(copy, MAX_BYTES);
      return text.isBlank() ? NONE : parse(text);
    } catch (NoSuchFileException e) {
      return NONE;
    } catch (IOException | IllegalArgumentException e) {
      String message =
          Failures.reason(e) + "; delete it, and the server writes it again when it starts";
      throw new ConfigException(copy.toString(), List.of(new ConfigProblem(0, message)));
    }
  }

  /// @throws IllegalArgumentException if it is damaged, or of a later release
  public static ClusterValues parse(String json) {
    Stored stored;
    try {
      stored = Json.read(json.getBytes(UTF_8), Stored.class);
    } catch (JacksonException e) {
      // Jackson's message may quote a secret.
      throw new IllegalArgumentException("the cluster's settings are damaged");
    }
    if (stored.format() != FORMAT) {
      throw new IllegalArgumentException("the cluster's settings are of a later release");
    }
    Map<SettingKey, JsonNode> values = new TreeMap<>();
    stored.values().forEach((key, value) -> values.put(SettingKey.parse(key), value));
    return new ClusterValues(values);
  }

  public String text() {
    Map<String, JsonNode> byName = new TreeMap<>();
    values.forEach((key, value) -> byName.put(key.toString(), value));
    return Json.text(new Stored(FORMAT, byName));
  }

  /// Replaces the key, and all keys below it.
  ///
  /// @throws IllegalArgumentException if a table around it is set as a whole
  public ClusterValues with(SettingKey key, JsonNode value) {
    Map<SettingKey, JsonNode> changed = new TreeMap<>(without(key).values);
    changed.put(key, value);
    return new ClusterValues(changed);
  }

  /// Removes the key, and all keys below it.
  ///
  /// @throws IllegalArgumentException if a table around it is set as a whole
  public ClusterValues without(SettingKey key) {
    Map<SettingKey, JsonNode> changed = new TreeMap<>(values);
    changed.keySet().removeIf(key::covers);
    for (SettingKey other : changed.keySet()) {
      if (other.covers(key)) {
        throw new IllegalArgumentException(
            other.path() + " is set as a whole, so it must be changed as a whole");
      }
    }
    return new ClusterValues(changed);
  }

  /// The keys that have other values there, or only on one side.
  public Set<SettingKey> differences(ClusterValues other) {
    Set<SettingKey> keys = new TreeSet<>(values.keySet());
    keys.addAll(other.values.keySet());
    keys.removeIf(key -> Objects.equals(values.get(key), other.values.get(key)));
    return keys;
  }

  /// By path.
  Map<String, JsonNode> of(ConfigRole role) {
    Map<String, JsonNode> ofRole = new TreeMap<>();
    values.forEach(
        (key, value) -> {
          if (key.role() == role) {
            ofRole.put(key.path(), value);
          }
        });
    return ofRole;
  }

  @Override
  public String toString() {
    return values.keySet().toString();
  }
}
