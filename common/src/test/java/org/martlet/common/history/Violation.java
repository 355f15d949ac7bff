package org.martlet.common.history;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A register whose history no order of its operations explains.
///
/// @param excerpt the first operation that cannot be explained, marked `>`, among its neighbours
public record Violation(String name, String excerpt) {

  static Violation of(String name, List<Operation> operations, Operation culprit) {
    List<Operation> latestFirst =
        operations.stream()
            .filter(each -> each.begin() <= culprit.end())
            .sorted(Comparator.comparingLong(Operation::begin).reversed())
            .toList();
    String demanded = culprit.condition() == null ? null : culprit.condition().value();
    Predicate<Operation> over = each -> each.end() < culprit.begin();
    Predicate<Operation> source = each -> each.writes() && Objects.equals(each.value(), demanded);
    String excerpt =
        Stream.of(
                Stream.of(culprit),
                latestFirst.stream().filter(source).limit(1),
                latestFirst.stream().filter(over.and(Operation::writes)).limit(4),
                latestFirst.stream().filter(over.and(each -> !each.writes())).limit(4),
                latestFirst.stream().filter(over.negate()).limit(12))
            .flatMap(some -> some)
            .distinct()
            .sorted(Comparator.comparingLong(Operation::begin))
            .map(each -> line(each, each.equals(culprit)))
            .collect(Collectors.joining("\n"));
    return new Violation(name, excerpt);
  }

  private static String line(Operation operation, boolean marked) {
    return "%s %12s .. %12s  %s: %s"
        .formatted(
            marked ? ">" : " ",
            seconds(operation.begin()),
            operation.end() == Long.MAX_VALUE ? "" : seconds(operation.end()),
            operation.who(),
            operation.describe());
  }

  private static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.6f", nanos / 1e9);
  }

  @Override
  public String toString() {
    return name + " is not linearizable: no order explains the line with > (seconds)\n" + excerpt;
  }
}
