package org.martlet.common.config;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A key of a configuration file, written as `proxy-server:read_only.read_only`.
///
/// @param path the names of its tables and its own, between dots
public record SettingKey(ConfigRole role, String path) implements Comparable<SettingKey> {
  static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,128}");
  private static final int MAX_NAMES = 8;
  private static final Pattern PATH =
      Pattern.compile(NAME + "(?:\\." + NAME + "){0," + (MAX_NAMES - 1) + "}");

  /// @throws IllegalArgumentException if the path is not one
  public SettingKey {
    if (!PATH.matcher(path).matches()) {
      throw new IllegalArgumentException(
          "not the name of a setting: %s; write TABLE.KEY, such as read_only.read_only"
              .formatted(Values.quoted(path)));
    }
  }

  /// @throws IllegalArgumentException if the text does not begin with a file
  public static SettingKey parse(String text) {
    int colon = text.indexOf(':');
    String file = text.substring(0, Math.max(0, colon));
    for (ConfigRole role : ConfigRole.values()) {
      if (role.fileName().equals(file) || role.fileName().equals(file + ".toml")) {
        return new SettingKey(role, text.substring(colon + 1));
      }
    }
    throw new IllegalArgumentException(
        "%s names no configuration file: before the colon stands cluster, proxy-server, object-server, container-server or replicator"
            .formatted(Values.quoted(text)));
  }

  /// The key of a [ConfigEntry]. It ends before the number of an element of a list, and before a
  /// free name that no key can have.
  public static SettingKey around(ConfigRole role, String path) {
    if (PATH.matcher(path).matches()) {
      return new SettingKey(role, path);
    }
    return new SettingKey(
        role,
        Stream.of(path.split("\\[", 2)[0].split("\\."))
            .takeWhile(NAME.asMatchPredicate())
            .limit(MAX_NAMES)
            .collect(Collectors.joining(".")));
  }

  /// Whether it gives the other key its value, perhaps as the name of a file.
  public boolean sets(SettingKey other) {
    return covers(other) || (role == other.role && path.equals(other.path + "_file"));
  }

  /// Whether it is the other key, or a table around it.
  public boolean covers(SettingKey other) {
    return role == other.role && (other.path.equals(path) || other.path.startsWith(path + "."));
  }

  /// Whether one of the two covers the other.
  public boolean overlaps(SettingKey other) {
    return covers(other) || other.covers(this);
  }

  @Override
  public int compareTo(SettingKey other) {
    return toString().compareTo(other.toString());
  }

  @Override
  public String toString() {
    return role.fileName().replace(".toml", ":") + path;
  }
}
