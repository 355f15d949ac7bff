package org.martlet.common.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The results of reading one file: problems, the keys that were asked for, and the tables that may
/// have no other keys.
final class ConfigReading {
  /// The path of the file, or the name of a text that has no file.
  final String source;

  private final LineIndex lines;
  final List<ConfigProblem> problems = new ArrayList<>();
  final List<ConfigProblem> warnings = new ArrayList<>();
  final List<ConfigEntry> entries = new ArrayList<>();
  final List<ConfigTable> finished = new ArrayList<>();

  /// By path, the variables that have replaced values of the file.
  private final Map<String, String> variables;

  /// By path, the files that variables name.
  private final Map<String, Overrides.NamedFile> files;

  /// The paths of those whose content is not needed.
  private final Set<String> takenByName = new HashSet<>();

  ConfigReading(
      String source,
      LineIndex lines,
      Map<String, String> variables,
      Map<String, Overrides.NamedFile> files) {
    this.files = files;
    this.source = source;
    this.lines = lines;
    this.variables = variables;
  }

  int lineOf(String path) {
    return lines.lineOf(path);
  }

  /// Notes that a record refused its values. It does not know where they come from.
  ///
  /// @param culprits the paths of the keys to blame. If there are none, as for a required key,
  ///     those that the message names are blamed
  void refusal(String table, String message, List<String> culprits) {
    List<ConfigEntry> blamed =
        entries.stream()
            .filter(entry -> entry.isSet() && entry.table().equals(table) && !entry.isTables())
            .filter(
                entry ->
                    culprits.isEmpty() ? names(message, entry) : culprits.contains(entry.path()))
            .toList();
    String first =
        blamed.isEmpty() ? culprits.stream().findFirst().orElse(table) : blamed.getFirst().path();
    int line = variableOf(first).isPresent() ? 0 : lines.lineOf(first);
    String where = table.isEmpty() ? "" : "[" + table + "]: ";
    String because =
        blamed.stream()
            .map(entry -> entry.key() + " = " + entry.value() + from(entry.path(), line))
            .collect(Collectors.joining(" and ", " (because of ", ")"));
    problems.add(new ConfigProblem(line, where + message + (blamed.isEmpty() ? "" : because)));
  }

  private static boolean names(String message, ConfigEntry entry) {
    return message.startsWith(entry.key() + " ");
  }

  /// @param told the line that the message has already
  private String from(String path, int told) {
    int line = lines.lineOf(path);
    return variableOf(path)
        .map(variable -> " from " + variable)
        .orElse(line == told || line == 0 ? "" : " in line " + line);
  }

  void problem(String path, String message) {
    problems.add(about(path, message));
  }

  void warning(String path, String message) {
    warnings.add(about(path, message));
  }

  private ConfigProblem about(String path, String message) {
    return variableOf(path)
        .map(variable -> new ConfigProblem(0, path + ", set by " + variable + ", " + message))
        .orElseGet(
            () ->
                new ConfigProblem(
                    lines.lineOf(path), path.isEmpty() ? message : path + " " + message));
  }

  /// Whether a variable sets just this key.
  boolean isVariable(String path) {
    return variables.containsKey(path);
  }

  /// Whether the cluster's settings set just this key.
  boolean isOfCluster(String path) {
    return ClusterValues.ORIGIN.equals(variables.get(path));
  }

  /// Whether a variable names a file for this key.
  boolean hasFile(String path) {
    return files.containsKey(path);
  }

  /// The name of that file, for a reader that opens it itself.
  Optional<String> takeFile(String path) {
    takenByName.add(path);
    return Optional.ofNullable(files.get(path)).map(Overrides.NamedFile::name);
  }

  /// Why files whose content is needed have not given it. Call this when all keys were asked for.
  List<ConfigProblem> unreadFiles() {
    return files.entrySet().stream()
        .filter(file -> !takenByName.contains(file.getKey()))
        .flatMap(file -> file.getValue().unread().stream())
        .toList();
  }

  /// The variable that sets a key, or the nearest table or list around it.
  Optional<String> variableOf(String path) {
    return variables.keySet().stream()
        .filter(set -> path.equals(set) || path.startsWith(set + ".") || path.startsWith(set + "["))
        .max(Comparator.comparingInt(String::length))
        .map(variables::get);
  }
}
