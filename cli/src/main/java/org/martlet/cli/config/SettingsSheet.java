package org.martlet.cli.config;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.control.operator.Sheet;
import org.martlet.control.settings.SettingsOverview;
import org.martlet.control.settings.SettingsOverview.Row;

/// Settings for people: a line for each value, and what is left to do.
final class SettingsSheet {
  private SettingsSheet() {}

  static String of(SettingsOverview overview) {
    List<Row> rows = overview.settings();
    long machines = rows.stream().flatMap(row -> row.machines().stream()).distinct().count();
    List<String> lines = new ArrayList<>();
    for (Row row : rows) {
      lines.add(
          "%s = %s  # %s%s"
              .formatted(
                  row.key(),
                  row.value().isEmpty() ? "(none)" : row.value(),
                  origin(row),
                  row.machines().size() < machines ? ", on " + list(row.machines().stream()) : ""));
    }
    if (rows.isEmpty()) {
      lines.add("No such setting is set.");
    }
    note(
        lines,
        rows,
        Row::overrides,
        "Their own files or variables override the cluster's value on %s.");
    note(
        lines,
        rows,
        Row::needsRestart,
        "A restart is needed: restart %s in turn, each when martlet cluster may-stop agrees.");
    overview
        .refusals()
        .forEach(
            one ->
                lines.add(
                    "%s keeps earlier settings: %s"
                        .formatted(one.machine(), one.reason().replace('\n', ' '))));
    if (!overview.silent().isEmpty()) {
      lines.add(
          "No answer from %s. A machine takes the cluster's settings when it returns."
              .formatted(list(overview.silent().stream())));
    }
    return lines.stream().map(Sheet::shown).collect(Collectors.joining("\n"));
  }

  private static String origin(Row row) {
    String origin =
        switch (row.source()) {
          case DEFAULT -> "the default";
          case CLUSTER -> "from the cluster";
          case FILE -> "from the machine's file";
          case VARIABLE -> "from " + row.variable().orElse("a variable");
        };
    return origin + (row.needsRestart() ? ", after a restart" : "");
  }

  private static void note(List<String> lines, List<Row> rows, Predicate<Row> which, String text) {
    String machines = list(rows.stream().filter(which).flatMap(row -> row.machines().stream()));
    if (!machines.isEmpty()) {
      lines.add(text.replace("%s", machines));
    }
  }

  private static String list(Stream<String> machines) {
    return machines.distinct().collect(Collectors.joining(", "));
  }
}
