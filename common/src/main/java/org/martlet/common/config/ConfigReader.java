package org.martlet.common.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.json.Json;
import org.martlet.common.runtime.Failures;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Reads TOML files into records.
///
/// ```java
/// record ListenConfig(String address, int port) {
///   static ListenConfig read(ConfigTable table) {
///     return new ListenConfig(
///         table.text("address", "127.0.0.1"), table.integer("port", 8080, 1, 65535));
///   }
/// }
///
/// LoadedConfig<ListenConfig> loaded =
///     ConfigReader.read(file, root -> root.table("listen", ListenConfig::read));
/// ```
public final class ConfigReader {
  private static final long MAX_FILE_BYTES = 1 << 20;

  /// Whole numbers of 19 digits and more, outside quotes. Jackson 3.1's parser cuts off the first
  /// digits of a number with 19 digits (jackson-dataformats-text #663). Nobody needs such numbers.
  private static final Pattern HUGE_NUMBER =
      Pattern.compile("(?m)^(?:[^#\"'\n]*[=,\\[])?[ \\t]*+[+-]?(?:\\d_?){19}");

  /// The parser would treat everything after it as the same line, and as a comment if the line
  /// begins as one.
  private static final Pattern LONE_RETURN = Pattern.compile("\r(?!\n)");

  private ConfigReader() {}

  /// Reads a file.
  ///
  /// @param reader makes the record; it must ask for the same keys whatever their values
  /// @throws ConfigException with all problems: a missing file, invalid TOML, unknown keys, wrong
  ///     types, values out of range, values that a record refuses
  public static <T> LoadedConfig<T> read(Path file, Function<ConfigTable, T> reader)
      throws ConfigException {
    return read(file, Overrides.NONE, reader);
  }

  /// Reads a file for which some values are given elsewhere. If there are any, the file may be
  /// missing.
  ///
  /// @throws ConfigException with all problems, as above
  public static <T> LoadedConfig<T> read(
      Path file, Overrides overrides, Function<ConfigTable, T> reader) throws ConfigException {
    boolean mayMiss = !overrides.isEmpty() && Files.notExists(file);
    return parse(file.toString(), mayMiss ? "" : textOf(file), overrides, reader);
  }

  /// Reads one table of a file that may be missing.
  static <T> Optional<T> readTable(
      Path file, Overrides overrides, String table, Function<ConfigTable, T> reader)
      throws ConfigException {
    String source = file.toString();
    ObjectNode root = treeOf(source, Files.notExists(file) ? "" : textOf(file));
    overrides.applyTo(root);
    if (root.path(table).isEmpty()) {
      return Optional.empty();
    }
    Function<ConfigTable, T> ofTable = all -> all.table(table, reader);
    return Optional.of(
        parse(source, root.retain(table), new LineIndex(""), Overrides.NONE, ofTable).config());
  }

  private static String textOf(Path file) throws ConfigException {
    try {
      if (Files.size(file) > MAX_FILE_BYTES) {
        throw failure(file.toString(), "larger than 1 MiB: not a configuration file");
      }
      return TextFile.read(file, MAX_FILE_BYTES);
    } catch (NoSuchFileException e) {
      throw failure(file.toString(), "there is no such file");
    } catch (TextFile.NotText e) {
      throw new ConfigException(
          file.toString(), List.of(new ConfigProblem(e.line(), Failures.inWords(e))));
    } catch (IOException e) {
      throw failure(file.toString(), "cannot be read: " + Failures.reason(e));
    }
  }

  private static ConfigException failure(String source, String message) {
    return new ConfigException(source, List.of(new ConfigProblem(0, message)));
  }

  /// Reads a text.
  ///
  /// @param source its name in messages
  public static <T> LoadedConfig<T> parse(
      String source, String text, Function<ConfigTable, T> reader) throws ConfigException {
    return parse(source, text, Overrides.NONE, reader);
  }

  static <T> LoadedConfig<T> parse(
      String source, String text, Overrides overrides, Function<ConfigTable, T> reader)
      throws ConfigException {
    return parse(source, treeOf(source, text), new LineIndex(text), overrides, reader);
  }

  /// Reads a JSON object that has the shape of the TOML text.
  ///
  /// @param source its name in messages
  public static <T> LoadedConfig<T> parseJson(
      String source, String text, Function<ConfigTable, T> reader) throws ConfigException {
    ObjectReader json = Json.MAPPER.reader().with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);
    try (JsonParser tokens = json.createParser(text)) {
      refuseDepth(source, json.createParser(text));
      if (json.readTree(text) instanceof ObjectNode root) {
        return parse(source, root, new LineIndex(tokens), Overrides.NONE, reader);
      }
      throw failure(source, "not a JSON object");
    } catch (StreamConstraintsException e) {
      throw failure(source, "has a name or a number that is too long");
    } catch (JacksonException e) {
      // Jackson's message would quote the text, which may be a secret.
      TokenStreamLocation at = e.getLocation();
      String message =
          "not JSON, or a name appears twice"
              + (at == null ? "" : ", at column " + at.getColumnNr());
      throw new ConfigException(
          source,
          List.of(new ConfigProblem(at == null ? 0 : Math.max(0, at.getLineNr()), message)));
    }
  }

  private static void refuseDepth(String source, JsonParser tokens) throws ConfigException {
    try (tokens) {
      while (tokens.nextToken() != null) {
        if (tokens.streamReadContext().getNestingDepth() > Toml.MAX_DEPTH) {
          int line = tokens.currentTokenLocation().getLineNr();
          throw new ConfigException(source, List.of(new ConfigProblem(line, Toml.TOO_DEEP)));
        }
      }
    }
  }

  private static <T> LoadedConfig<T> parse(
      String source,
      ObjectNode root,
      LineIndex lines,
      Overrides overrides,
      Function<ConfigTable, T> reader)
      throws ConfigException {
    Map<String, String> variables = overrides.applyTo(root);
    ConfigReading reading = new ConfigReading(source, lines, variables, overrides.files());
    reading.problems.addAll(overrides.problems());
    overrides.shareWith(root).forEach(reading::problem);
    ConfigTable table = new ConfigTable(reading, "", root);
    try {
      T config = table.read(reader);
      reading.finished.forEach(ConfigTable::reportUnknownKeys);
      reading.entries.forEach(
          entry -> overrides.slipFor(entry.path()).ifPresent(reading.problems::add));
      if (reading.problems.isEmpty() && reading.unreadFiles().isEmpty()) {
        return new LoadedConfig<>(
            config,
            reading.entries,
            reading.warnings.stream().map(one -> source + ": " + one).toList());
      }
    } catch (UnusableTable e) {
      reading.finished.forEach(ConfigTable::reportUnknownKeys);
    }
    reading.problems.addAll(0, reading.unreadFiles());
    throw new ConfigException(source, reading.problems);
  }

  static ObjectNode treeOf(String source, String text) throws ConfigException {
    refuse(source, text, HUGE_NUMBER, "a number of more than 18 digits");
    refuse(source, text, LONE_RETURN, "lines end as on old Macs (CR alone): save it with LF");
    try {
      return Toml.parse(text) instanceof ObjectNode root
          ? root
          : JsonNodeFactory.instance.objectNode();
    } catch (StreamConstraintsException e) {
      throw new ConfigException(source, List.of(parsersWords(e, text)));
    } catch (JacksonException e) {
      List<ConfigProblem> slips = TomlSlips.in(text);
      throw new ConfigException(source, slips.isEmpty() ? List.of(parsersWords(e, text)) : slips);
    }
  }

  private static void refuse(String source, String text, Pattern pattern, String message)
      throws ConfigException {
    Matcher found = pattern.matcher(text);
    if (found.find()) {
      int line = (int) text.substring(0, found.end()).lines().count();
      throw new ConfigException(source, List.of(new ConfigProblem(line, message)));
    }
  }

  private static ConfigProblem parsersWords(JacksonException e, String text) {
    TokenStreamLocation at = e.getLocation();
    int lines = (int) text.lines().count();
    int line = at == null ? 0 : Math.clamp(at.getLineNr(), 0, lines);
    String kind = e instanceof StreamConstraintsException ? "" : "not TOML: ";
    return new ConfigProblem(line, kind + e.getOriginalMessage());
  }
}
