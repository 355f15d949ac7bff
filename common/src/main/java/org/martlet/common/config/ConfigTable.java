package org.martlet.common.config;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.martlet.common.config.ConfigEntry.Kind;
import org.martlet.common.model.ByteSize;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/// One table of a configuration file, which its reader asks for each key.
///
/// If a value is missing or wrong, the reader gets the default. A wrong value is also noted as a
/// problem. All problems are reported together at the end. If a required value is missing, the
/// reader gets an empty one.
///
/// Threads: one.
public final class ConfigTable {
  private static final String HOME_ON_DISK = "/martlet-home/";
  private static final String FILE = "_file";

  private final ConfigReading reading;
  private final String path;
  private final @Nullable JsonNode node;
  private final Set<String> asked = new LinkedHashSet<>();

  /// Whether this table, or one around it, may exist any number of times.
  private final boolean free;

  /// Whether keys that were not asked for may be good: other readers of the file use them, or this
  /// one has not come that far.
  private boolean shared;

  /// Whether this stands in for a table whose record was refused: it lacks some or all of the
  /// values, and notes nothing.
  private final boolean standIn;

  ConfigTable(ConfigReading reading, String path, @Nullable JsonNode node) {
    this(reading, path, node, false, false);
  }

  private ConfigTable(
      ConfigReading reading, String path, @Nullable JsonNode node, boolean free, boolean standIn) {
    this.reading = reading;
    this.path = path;
    this.node = node;
    this.free = free;
    this.standIn = standIn;
  }

  /// Declares that other readers use this table, too. Keys that this reader does not ask for belong
  /// to them, unless they look like a misspelt key of its own.
  public ConfigTable shared() {
    shared = true;
    return this;
  }

  /// A text.
  public String text(String key, String byDefault) {
    return value(key, byDefault, Values::text, Values::quoted);
  }

  /// A required text.
  public String requiredText(String key) {
    return required(key, ask(key), "", Values::text, Values::quoted);
  }

  public Optional<String> optionalText(String key) {
    return optional(key, ask(key), Values::text, Values::quoted);
  }

  /// A text, or a whole number as a text.
  public Optional<String> optionalWord(String key) {
    return optional(
        key,
        ask(key),
        value -> value.isIntegralNumber() ? value.toString() : Values.text(value),
        Values::quoted);
  }

  /// A JSON document, given as a text or as a table.
  public Optional<String> optionalJson(String key) {
    return optional(
        key,
        ask(key),
        value -> value.isObject() ? value.toString() : Values.text(value),
        Values::quoted);
  }

  /// A table of texts with free names, in the order of the file.
  public Map<String, String> textsByName(String key) {
    return value(key, askTyped(key), Map.of(), Values::textsByName, Object::toString);
  }

  /// Whether the key is set.
  public boolean has(String key) {
    return node != null && node.has(key);
  }

  /// Whether a file has the value of a key: a variable names one, or `KEY_file` alone is set.
  public boolean isInFile(String key) {
    return node != null && (reading.hasFile(pathOf(key)) || (!has(key) && has(key + FILE)));
  }

  /// The line at which this table begins, from 1; 0 if it is unknown.
  public int line() {
    return reading.lineOf(path);
  }

  /// The line of a key, or else of this table.
  public int line(String key) {
    return reading.lineOf(pathOf(key));
  }

  public boolean bool(String key, boolean byDefault) {
    return value(key, askTyped(key), byDefault, Values::bool, Object::toString);
  }

  /// A whole number within bounds, both inclusive.
  public int integer(String key, int byDefault, int min, int max) {
    return (int) integer(key, (long) byDefault, min, max);
  }

  /// A whole number within bounds, both inclusive.
  public long integer(String key, long byDefault, long min, long max) {
    return value(
        key, askTyped(key), byDefault, node -> Values.integer(node, min, max), Object::toString);
  }

  /// A number within bounds, both inclusive.
  public double decimal(String key, double byDefault, double min, double max) {
    return value(
        key, askTyped(key), byDefault, node -> Values.decimal(node, min, max), Object::toString);
  }

  /// A number of bytes: `"64 KiB"`, or a plain number.
  public ByteSize size(String key, ByteSize byDefault) {
    return value(key, byDefault, Values::size, size -> Values.quoted(size.toString()));
  }

  /// A time span: `"10 s"`.
  public Duration duration(String key, Duration byDefault) {
    return value(
        key,
        byDefault,
        node -> DurationText.parse(Values.text(node)),
        duration -> Values.quoted(DurationText.format(duration)));
  }

  public Optional<Duration> optionalDuration(String key) {
    return optional(
        key,
        ask(key),
        node -> DurationText.parse(Values.text(node)),
        duration -> Values.quoted(DurationText.format(duration)));
  }

  /// A path, as written in the file: a relative one starts at the working directory.
  public Path path(String key, Path byDefault) {
    return value(key, byDefault, this::pathInHome, path -> Values.quoted(path.toString()));
  }

  public Path requiredPath(String key) {
    return required(
        key, askPath(key), Path.of(""), this::pathInHome, path -> Values.quoted(path.toString()));
  }

  /// A required path. A relative one starts at the directory of the configuration file.
  public Path requiredPathFromFile(String key) {
    return Path.of(reading.source).resolveSibling(requiredPath(key));
  }

  public Optional<Path> optionalPath(String key) {
    return optional(key, askPath(key), this::pathInHome, path -> Values.quoted(path.toString()));
  }

  /// In a file of a home on a disk, a path into such a home means the file's own home. So a copy
  /// does not depend on the disk of its original.
  private Path pathInHome(JsonNode text) {
    Path path = Values.path(text);
    int own = reading.source.lastIndexOf(HOME_ON_DISK);
    int named = path.toString().lastIndexOf(HOME_ON_DISK);
    return own < 0 || named < 0 || !path.isAbsolute()
        ? path
        : Path.of(reading.source.substring(0, own) + path.toString().substring(named));
  }

  /// One of the constants of an enum, written in lower case with `-` for `_`.
  public <E extends Enum<E>> E choice(String key, E byDefault) {
    E[] constants = byDefault.getDeclaringClass().getEnumConstants();
    return value(
        key,
        byDefault,
        node -> Values.choice(node, List.of(constants)),
        constant -> Values.quoted(Values.nameOf(constant)));
  }

  /// A text that is never printed. Instead of any secret, `KEY_file` may name a file with it.
  public Secret secret(String key, Secret byDefault) {
    return value(key, askSecret(key), byDefault, Values::secret, ConfigTable::hidden);
  }

  public Secret requiredSecret(String key) {
    return required(key, askSecret(key), new Secret(""), Values::secret, ConfigTable::hidden);
  }

  public Optional<Secret> optionalSecret(String key) {
    return optional(key, askSecret(key), Values::secret, ConfigTable::hidden);
  }

  private static String hidden(Secret secret) {
    return Values.quoted(secret.toString());
  }

  /// A list of texts.
  public List<String> texts(String key, List<String> byDefault) {
    return texts(key, byDefault, text -> text);
  }

  /// A list of texts that can be written in several ways.
  ///
  /// @param usual gives the form of each that is in force
  public List<String> texts(String key, List<String> byDefault, UnaryOperator<String> usual) {
    return value(
        key,
        ask(key, GivenText::list),
        byDefault,
        list -> Values.texts(list).stream().map(usual).toList(),
        texts -> "[" + String.join(", ", texts.stream().map(Values::quoted).toList()) + "]");
  }

  /// Notes that a value cannot be meant as it is, although servers start with it.
  ///
  /// @param message continues after the name of the key, and says what to do
  public void warn(String key, String message) {
    if (!standIn) {
      reading.warning(pathOf(key), message);
    }
  }

  /// A table within this one. If the file does not have it, everything in it has its default.
  public <T> T table(String key, Function<ConfigTable, T> reader) {
    return inner(key, requireTable(key, askTables(key)), free).read(reader);
  }

  /// Any number of tables: `[[key]]`.
  public <T> List<T> tables(String key, Function<ConfigTable, T> reader) {
    JsonNode array = askTables(key);
    List<T> read = new ArrayList<>();
    if (array != null && !array.isArray()) {
      problem(key, "must be a list of tables: [" + LoadedConfig.header(pathOf(key)) + "]");
    } else if (array != null) {
      int number = 0;
      for (JsonNode element : array) {
        String name = key + "[" + ++number + "]";
        read.add(inner(name, requireTable(name, element), true).read(reader));
      }
    }
    note(key, "[]", Kind.OPTIONAL, array != null);
    return List.copyOf(read);
  }

  /// Tables with free names: `[key.name]`, in the order of the file.
  public <T> Map<String, T> named(String key, Function<ConfigTable, T> reader) {
    JsonNode tables = requireTable(key, askTables(key));
    Map<String, T> read = new LinkedHashMap<>();
    if (tables != null) {
      tables
          .properties()
          .forEach(
              entry -> {
                String name = key + "." + entry.getKey();
                read.put(
                    entry.getKey(),
                    inner(name, requireTable(name, entry.getValue()), true).read(reader));
              });
    }
    note(key, "{}", Kind.OPTIONAL, tables != null);
    return read;
  }

  private ConfigTable inner(String key, @Nullable JsonNode inner, boolean isFree) {
    return new ConfigTable(reading, pathOf(key), inner, isFree, standIn);
  }

  private @Nullable JsonNode requireTable(String key, @Nullable JsonNode value) {
    if (value != null && !value.isObject()) {
      problem(key, "must be a table: " + LoadedConfig.header(pathOf(key)));
      return null;
    }
    return value;
  }

  /// Makes the record of this table. If its constructor refuses a value, that is a problem of this
  /// table. The record is then made from defaults, so that the rest is checked, too.
  <T> T read(Function<ConfigTable, T> reader) {
    int before = reading.problems.size();
    try {
      T made = reader.apply(this);
      finish();
      return made;
    } catch (IllegalArgumentException e) {
      finish();
      if (standIn) {
        throw new UnusableTable();
      }
      if (reading.problems.size() == before) {
        reading.refusal(path, String.valueOf(e.getMessage()), culprits(reader));
      }
    }
    return fromDefaults(reader);
  }

  /// The refusal may have come before the reader had asked for all keys. This run asks for the
  /// rest.
  private <T> T fromDefaults(Function<ConfigTable, T> reader) {
    ConfigTable empty = new ConfigTable(reading, path, null, free, true);
    try {
      return reader.apply(empty);
    } catch (IllegalArgumentException e) {
      throw new UnusableTable();
    } catch (UnusableTable e) {
      shared = true;
      throw e;
    } finally {
      asked.addAll(empty.asked);
    }
  }

  /// The paths of the keys without which the record is not refused.
  private List<String> culprits(Function<ConfigTable, ?> reader) {
    List<String> culprits = new ArrayList<>();
    for (String key : asked) {
      if (node instanceof ObjectNode all && all.has(key)) {
        try {
          new ConfigTable(reading, path, all.deepCopy().without(key), free, true).read(reader);
          culprits.add(pathOf(key));
        } catch (UnusableTable e) {
          // It is refused without this key, too.
        }
      }
    }
    return culprits;
  }

  private void finish() {
    if (!standIn) {
      reading.finished.add(this);
    }
  }

  private <T> T value(
      String key, T byDefault, Function<JsonNode, T> parser, Function<T, String> printer) {
    return value(key, ask(key), byDefault, parser, printer);
  }

  private <T> T value(
      String key,
      @Nullable JsonNode set,
      T byDefault,
      Function<JsonNode, T> parser,
      Function<T, String> printer) {
    T value = parsed(key, set, parser).orElse(byDefault);
    note(key, printer.apply(value), Kind.DEFAULTED, set != null);
    return value;
  }

  private <T> T required(
      String key,
      @Nullable JsonNode set,
      T nothing,
      Function<JsonNode, T> parser,
      Function<T, String> printer) {
    if (set == null) {
      problem(key, "is missing");
    }
    T value = parsed(key, set, parser).orElse(nothing);
    note(key, printer.apply(value), Kind.REQUIRED, set != null);
    return value;
  }

  private <T> Optional<T> optional(
      String key,
      @Nullable JsonNode set,
      Function<JsonNode, T> parser,
      Function<T, String> printer) {
    Optional<T> value = parsed(key, set, parser);
    note(key, value.map(printer).orElse(""), Kind.OPTIONAL, set != null);
    return value;
  }

  private <T> Optional<T> parsed(String key, @Nullable JsonNode set, Function<JsonNode, T> parser) {
    if (set == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(parser.apply(set));
    } catch (InvalidPathException e) {
      problem(key, "is not a path: " + e.getReason());
    } catch (IllegalArgumentException e) {
      problem(key, "is " + e.getMessage());
    }
    return Optional.empty();
  }

  private @Nullable JsonNode ask(String key) {
    asked.add(key);
    return node == null ? null : node.get(key);
  }

  /// The variable `KEY_FILE` sets the path `KEY_file`, and not `KEY` to the file's content.
  private @Nullable JsonNode askPath(String key) {
    JsonNode set = ask(key);
    if (node == null || !key.endsWith(FILE)) {
      return set;
    }
    String plain = key.substring(0, key.length() - FILE.length());
    Optional<String> file = reading.takeFile(pathOf(plain));
    if (file.isEmpty()) {
      return set;
    }
    asked.add(plain);
    return StringNode.valueOf(file.get());
  }

  /// A text of the cluster's settings holds no tables, whose keys nobody would have checked.
  private @Nullable JsonNode askTables(String key) {
    return reading.isOfCluster(pathOf(key)) ? ask(key) : askTyped(key);
  }

  /// For a key that takes no text.
  private @Nullable JsonNode askTyped(String key) {
    return ask(key, GivenText::typed);
  }

  /// @param meaning of a text that a variable gives for the key's path
  private @Nullable JsonNode ask(String key, BiFunction<String, String, JsonNode> meaning) {
    JsonNode set = ask(key);
    if (set == null || !set.isString() || !reading.isVariable(pathOf(key))) {
      return set;
    }
    try {
      return meaning.apply(set.stringValue(), pathOf(key));
    } catch (IllegalArgumentException e) {
      problem(key, String.valueOf(e.getMessage()));
      return null;
    }
  }

  /// A variable for the key overrides its file, as it overrides its value.
  private @Nullable JsonNode askSecret(String key) {
    JsonNode set = ask(key);
    String fileKey = key + FILE;
    JsonNode file = ask(fileKey);
    if (file == null || reading.isVariable(pathOf(key))) {
      return set;
    }
    if (set != null) {
      problem(fileKey, "and " + key + " are both set: delete one of them");
      return set;
    }
    try {
      String secret = parsed(fileKey, file, Values::text).map(GivenText::in).orElse("");
      if (secret.isEmpty() && file.isString()) {
        problem(fileKey, "names an empty file: " + file.stringValue());
      }
      return StringNode.valueOf(secret);
    } catch (IllegalArgumentException e) {
      problem(fileKey, String.valueOf(e.getMessage()));
      return StringNode.valueOf("");
    }
  }

  /// Notes that a value is wrong.
  ///
  /// @param message continues after the name of the key, and says what to do
  public void problem(String key, String message) {
    if (!standIn) {
      reading.problem(pathOf(key), message);
    }
  }

  private void note(String key, String value, Kind kind, boolean isSet) {
    if (!standIn) {
      Optional<String> givenBy =
          reading.variableOf(pathOf(key)).or(() -> reading.variableOf(pathOf(key + FILE)));
      reading.entries.add(new ConfigEntry(path, key, value, kind, isSet, free, givenBy));
    }
  }

  private String pathOf(String key) {
    return path.isEmpty() ? key : path + "." + key;
  }

  /// Call this when all keys were asked for.
  void reportUnknownKeys() {
    if (node == null) {
      return;
    }
    for (String key : new TreeSet<>(node.propertyNames())) {
      if (!asked.contains(key) && (!shared || isSlip(key))) {
        problem(key, "is unknown" + hint(key));
      }
    }
  }

  private boolean isSlip(String key) {
    return NearestName.of(key.toLowerCase(Locale.ROOT), asked)
        .filter(near -> node != null && !node.has(near))
        .isPresent();
  }

  private String hint(String key) {
    Optional<String> near = NearestName.of(key.toLowerCase(Locale.ROOT), asked);
    if (near.isPresent()) {
      return "; did you mean " + near.get() + "?";
    }
    return reading.finished.stream()
        .filter(table -> table.asked.contains(key))
        .min(Comparator.comparing(table -> !path.startsWith(table.path)))
        .map(table -> "; it belongs " + table.where())
        .orElse("");
  }

  private String where() {
    return path.isEmpty() ? "at the top of the file" : "in " + LoadedConfig.header(path);
  }
}
