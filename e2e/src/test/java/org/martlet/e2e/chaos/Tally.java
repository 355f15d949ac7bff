package org.martlet.e2e.chaos;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// How many requests of each kind were sent, and how many failed, by how many machines were away.
///
/// Threads: any.
final class Tally {
  private static final List<String> AWAY = List.of("no machine away", "one", "two or more");
  private static final String ALL = "all";

  private static final class Cell {
    int sent;
    int failed;
    int lost;

    @Override
    public String toString() {
      return "%8d %5d %5d".formatted(sent, failed, lost);
    }
  }

  private final Map<String, List<Cell>> kinds = new TreeMap<>();
  private final List<Cell> all = cells();

  private static List<Cell> cells() {
    return Stream.generate(Cell::new).limit(AWAY.size()).toList();
  }

  synchronized void add(String kind, Grade grade, Answer answer) {
    if (answer.status() == Answer.UNSENT) {
      return;
    }
    for (List<Cell> row : List.of(all, kinds.computeIfAbsent(kind, absent -> cells()))) {
      Cell cell = row.get(grade.away());
      cell.sent++;
      if (answer.status() == Answer.LOST) {
        cell.lost++;
      } else if (answer.isOpen()) {
        cell.failed++;
      }
    }
  }

  /// In one line.
  synchronized String sums() {
    return IntStream.range(0, AWAY.size())
        .mapToObj(
            i -> "%d of %d with %s".formatted(all.get(i).failed, all.get(i).sent, AWAY.get(i)))
        .collect(Collectors.joining(", ", "5xx so far: ", ""));
  }

  synchronized String table() {
    List<String> lines = new ArrayList<>();
    lines.add(line("", AWAY));
    lines.add(line("", Collections.nCopies(AWAY.size(), "requests   5xx   cut")));
    kinds.forEach((kind, cells) -> lines.add(line(kind, cells)));
    lines.add(line(ALL, all));
    return String.join("\n", lines);
  }

  private static String line(String title, List<?> cells) {
    return cells.stream()
        .map(" | %20s"::formatted)
        .collect(Collectors.joining("", "%-24s".formatted(title), ""));
  }
}
