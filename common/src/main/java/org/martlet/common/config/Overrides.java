package org.martlet.common.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/// Environment variables that override values of a configuration file. They help where variables
/// are easier to set than files: `MARTLET_OBJECT_SERVER__SERVER__PORT=6300` is `port` in `[server]`
/// of `object-server.toml`.
///
/// - Shape: `MARTLET_`, the file's name without `.toml`, then the tables and the key, each after
///   two underscores; in capitals, with `_` for `-`. A value is text, except if it begins like a
///   TOML list, table or quoted text, or is a number, `true` or `false`: `[{account = "test"}]`. If
///   the name ends in `_FILE`, the value names a file with the text, such as a mounted secret; line
///   ends at its end are ignored. A key that takes no text reads such a file as
///   TOML. Where the path of a file is a key of its own, `NAME_file`, the variable sets that key,
///   and the file need not exist yet. An empty variable has no effect.
public final class Overrides {
  /// For a file that no variable changes.
  public static final Overrides NONE =
      new Overrides("", Map.of(), Map.of(), Map.of(), List.of(), Map.of(), Beneath.NONE);

  private static final String PREFIX = "MARTLET_";
  private static final String SEPARATOR = "__";
  private static final String FROM_FILE = "_FILE";

  /// The variable with its value; by path.
  private record Given(String variable, JsonNode value) {}

  /// The file that a variable names.
  ///
  /// @param unread why it has given no value. That counts unless only its name is asked for
  record NamedFile(String name, Optional<ConfigProblem> unread) {}

  /// The cluster's settings for the file; by path.
  ///
  /// @param wins see [Trial]
  private record Beneath(Map<String, JsonNode> values, boolean wins) {
    static final Beneath NONE = new Beneath(Map.of(), false);
  }

  private final Beneath beneath;
  private final String prefix;
  private final Map<String, Given> values;

  /// By the path of the key without `_file`.
  private final Map<String, NamedFile> files;

  /// Other variables with nearly the same beginning as those of the file, by their [#letters].
  private final Map<String, String> others;

  private final List<ConfigProblem> problems;

  /// The values from the cluster's file for the files of all servers; by path.
  private final Map<String, String> shared;

  private Overrides(
      String prefix,
      Map<String, Given> values,
      Map<String, NamedFile> files,
      Map<String, String> others,
      List<ConfigProblem> problems,
      Map<String, String> shared,
      Beneath beneath) {
    this.beneath = beneath;
    this.prefix = prefix;
    this.values = values;
    this.files = files;
    this.others = others;
    this.problems = problems;
    this.shared = shared;
  }

  /// The same, with values for keys that may be missing in the file.
  Overrides withShared(Map<String, String> values) {
    return new Overrides(prefix, this.values, files, others, problems, values, beneath);
  }

  /// The same, with the cluster's settings for the file.
  Overrides withCluster(ConfigRole role, Trial settings) {
    Beneath ofRole = new Beneath(settings.values().of(role), settings.wins());
    return new Overrides(prefix, values, files, others, problems, shared, ofRole);
  }

  /// The overrides for one file.
  ///
  /// @param file its name, such as `object-server.toml`
  public static Overrides of(String file, Map<String, String> environment) {
    String prefix = prefixOf(file);
    Map<String, Given> values = new TreeMap<>();
    Map<String, NamedFile> files = new TreeMap<>();
    Map<String, String> others = new HashMap<>();
    List<ConfigProblem> problems = new ArrayList<>();
    new TreeMap<>(environment)
        .forEach(
            (variable, text) -> {
              if (variable.startsWith(prefix) && !text.isEmpty()) {
                take(variable, variable.substring(prefix.length()), text, values, files, problems);
              } else if (letters(variable).startsWith(letters(prefix)) && !text.isEmpty()) {
                others.put(letters(variable), variable);
              }
            });
    values.replaceAll((path, given) -> asTable(path, given, values.keySet(), problems));
    return new Overrides(prefix, values, files, others, problems, Map.of(), Beneath.NONE);
  }

  /// A file for a table in which other variables set keys must be read before they do.
  private static Given asTable(
      String path, Given given, Set<String> paths, List<ConfigProblem> problems) {
    if (given.value.isString() && paths.stream().anyMatch(other -> other.startsWith(path + "."))) {
      try {
        return new Given(given.variable, GivenText.typed(given.value.stringValue(), path));
      } catch (IllegalArgumentException e) {
        problems.add(new ConfigProblem(0, given.variable + " " + e.getMessage()));
      }
    }
    return given;
  }

  /// A variable's name in capitals, without the underscores.
  private static String letters(String name) {
    return name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "");
  }

  /// Finds a variable that is probably meant for a key, but is spelt differently.
  ///
  /// @param path of the key
  Optional<ConfigProblem> slipFor(String path) {
    if (others.isEmpty()) {
      return Optional.empty();
    }
    String right = prefix + path.toUpperCase(Locale.ROOT).replace(".", SEPARATOR);
    for (String name : List.of(right, right + FROM_FILE)) {
      String near = others.get(letters(name));
      if (near != null) {
        return Optional.of(new ConfigProblem(0, near + " has no effect: the variable is " + name));
      }
    }
    return Optional.empty();
  }

  /// Variables in the form of an override whose name fits none of these files.
  ///
  /// @param files the names of all possible files
  public static List<String> ofNoFile(List<String> files, Map<String, String> environment) {
    List<String> prefixes = files.stream().map(Overrides::prefixOf).toList();
    return environment.keySet().stream()
        .filter(name -> name.startsWith(PREFIX) && name.contains(SEPARATOR))
        .filter(name -> prefixes.stream().noneMatch(name::startsWith))
        .sorted()
        .toList();
  }

  private static String prefixOf(String file) {
    String name = file.endsWith(".toml") ? file.substring(0, file.length() - 5) : file;
    return PREFIX + name.toUpperCase(Locale.ROOT).replace('-', '_') + SEPARATOR;
  }

  private static void take(
      String variable,
      String rest,
      String text,
      Map<String, Given> values,
      Map<String, NamedFile> files,
      List<ConfigProblem> problems) {
    // LOG__FILE is the key "file" of [log].
    boolean fromFile = rest.endsWith(FROM_FILE) && !rest.endsWith("_" + FROM_FILE);
    String name = fromFile ? rest.substring(0, rest.length() - FROM_FILE.length()) : rest;
    String path = name.toLowerCase(Locale.ROOT).replace(SEPARATOR, ".");
    Optional<ConfigProblem> unread = Optional.empty();
    try {
      JsonNode value = fromFile ? StringNode.valueOf(GivenText.in(text)) : GivenText.parsed(text);
      Given other = values.put(path, new Given(variable, value));
      if (other != null) {
        problems.add(new ConfigProblem(0, variable + " sets the same key as " + other.variable));
      }
    } catch (IllegalArgumentException e) {
      unread = Optional.of(new ConfigProblem(0, variable + " " + e.getMessage()));
    }
    if (fromFile) {
      files.put(path, new NamedFile(text, unread));
    } else {
      unread.ifPresent(problems::add);
    }
  }

  /// Whether no variable applies to the file.
  public boolean isEmpty() {
    return values.isEmpty() && files.isEmpty() && problems.isEmpty();
  }

  Map<String, NamedFile> files() {
    return files;
  }

  List<ConfigProblem> problems() {
    return problems;
  }

  /// Adds the shared values of the cluster where the file has none.
  ///
  /// @return by path, the different values of the file
  Map<String, String> shareWith(ObjectNode root) {
    Map<String, String> contradictions = new TreeMap<>();
    shared.forEach(
        (path, value) -> {
          JsonNode own = root.at("/" + path.replace('.', '/'));
          if (own.isMissingNode()) {
            put(root, path, StringNode.valueOf(value));
          } else if (!own.isString() || !isSame(own.stringValue(), value)) {
            contradictions.put(
                path,
                "must be \"%s\", which cluster.toml sets for all servers, not %s: delete it here"
                    .formatted(value, own));
          }
        });
    return contradictions;
  }

  private static boolean isSame(String own, String value) {
    try {
      return DurationText.parse(own).equals(DurationText.parse(value));
    } catch (IllegalArgumentException e) {
      return own.equals(value);
    }
  }

  /// Puts the values into the content of the file.
  ///
  /// @return by path, the variables with these values
  Map<String, String> applyTo(ObjectNode root) {
    Map<String, String> variables = new HashMap<>();
    values.forEach(
        (path, given) -> {
          put(root, path, given.value);
          variables.put(path, given.variable);
        });
    beneath.values.forEach(
        (path, value) -> {
          if (!hasOwn(root, twinOf(path)) && (beneath.wins || !hasOwn(root, path))) {
            put(root, path, value.deepCopy());
            variables.put(path, ClusterValues.ORIGIN);
          }
        });
    return variables;
  }

  private boolean hasOwn(ObjectNode root, String path) {
    return files.containsKey(path) || !root.at("/" + path.replace('.', '/')).isMissingNode();
  }

  /// A secret and the name of its file are one setting.
  private static String twinOf(String path) {
    return path.endsWith("_file") ? path.replaceFirst("_file$", "") : path + "_file";
  }

  /// Replaces anything in the way. The reader then reports that it is not a table.
  private static void put(ObjectNode root, String path, JsonNode value) {
    ObjectNode table = root;
    String[] names = path.split("\\.", -1);
    for (int i = 0; i < names.length - 1; i++) {
      @Nullable JsonNode inner = table.get(names[i]);
      table = inner instanceof ObjectNode there ? there : table.putObject(names[i]);
    }
    table.set(names[names.length - 1], value);
  }
}
