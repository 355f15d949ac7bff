package org.martlet.control.log;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.config.ConfigTable;

/// The table `[log]` of `cluster.toml`.
///
/// @param level of all loggers without a level of their own
/// @param levels of loggers by name; a name includes all loggers below it
/// @param format of an event
/// @param file receives the events; without it, they go to standard output
/// @param storageAccess which requests of clients storage servers log
/// @param repeats how many similar warnings and errors to write
public record LogConfig(
    LogLevel level,
    Map<String, LogLevel> levels,
    Format format,
    Optional<Path> file,
    StorageAccess storageAccess,
    Repeats repeats) {
  public static final LogConfig DEFAULT =
      new LogConfig(
          LogLevel.INFO,
          Map.of(),
          Format.TEXT,
          Optional.empty(),
          StorageAccess.NOTABLE,
          Repeats.DEFAULT);

  /// What `storage_access` says.
  public enum StorageAccess {
    NONE,
    /// Without the key: requests that fail or are slow.
    NOTABLE,
    ALL
  }

  /// The format of an event.
  public enum Format {
    /// For people.
    TEXT,
    /// One object per line.
    JSON
  }

  /// @param lines how many of one kind to write in an interval; 0 for all of them
  /// @param interval after which one line reports the others
  public record Repeats(int lines, Duration interval) {
    public static final Repeats DEFAULT = new Repeats(10, Duration.ofSeconds(30));

    public Repeats {
      if (!interval.isPositive()) {
        throw new IllegalArgumentException("repeat_interval is not positive");
      }
    }
  }

  public static LogConfig read(ConfigTable table) {
    return new LogConfig(
        table.choice("level", DEFAULT.level),
        levels(table.texts("levels", List.of())),
        table.choice("format", DEFAULT.format),
        table.optionalPath("file"),
        storageAccess(table),
        new Repeats(
            table.integer("repeat_lines", Repeats.DEFAULT.lines, 0, 1_000_000),
            table.duration("repeat_interval", Repeats.DEFAULT.interval)));
  }

  private static StorageAccess storageAccess(ConfigTable table) {
    boolean isOn = table.bool("storage_access", true);
    if (!table.has("storage_access")) {
      return DEFAULT.storageAccess;
    }
    return isOn ? StorageAccess.ALL : StorageAccess.NONE;
  }

  private static Map<String, LogLevel> levels(List<String> lines) {
    Map<String, LogLevel> levels = new LinkedHashMap<>();
    for (String line : lines) {
      int equals = line.indexOf('=');
      if (equals < 1) {
        throw new IllegalArgumentException(
            "levels has \"" + line + "\": it must be of the form \"logger = level\"");
      }
      levels.put(
          LogLevel.logger(line.substring(0, equals).strip()),
          LogLevel.parse(line.substring(equals + 1).strip()));
    }
    return Map.copyOf(levels);
  }
}
