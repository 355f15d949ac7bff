package org.martlet.proxyserver.bucket;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.martlet.common.lifecycle.Move;
import org.martlet.common.lifecycle.Rules;
import org.martlet.common.lifecycle.Transition;
import org.martlet.common.protocol.S3Row;

/// Counts the transitions that lifecycle rules would make in a bucket as it is: the next one of
/// each version.
final class PlannedMoves {
  /// @param to a storage class
  record Total(String to, boolean due, long count, long bytes) {
    private Total plus(Total other) {
      return new Total(to, due, count + other.count, bytes + other.bytes);
    }
  }

  private record Target(String to, boolean due) {}

  private final List<Move> moves;
  private final long today;
  private final Map<Target, Total> totals = new LinkedHashMap<>();

  PlannedMoves(Rules rules, long today) {
    this.moves = rules.moves();
    this.today = today;
  }

  /// @param since the day from which its age counts
  /// @param newer noncurrent versions of the same name that are newer
  /// @param end when rules remove it for good
  void add(S3Row row, Map<String, String> tags, long since, int newer, Optional<Rules.End> end) {
    ToLongFunction<Move> day = move -> Math.max(today, move.transition().due(since));
    moves.stream()
        .filter(
            move -> !row.isDeletion() && move.transition().isOfCurrent() == Removals.isCurrent(row))
        .filter(
            move ->
                !(move.transition() instanceof Transition.Noncurrent old) || newer >= old.newer())
        .filter(move -> move.takes(row.name(), row.sizeForRules(), tags, row.shownClass()))
        .min(Comparator.comparingLong(day))
        .filter(move -> end.isEmpty() || day.applyAsLong(move) < end.get().day())
        .map(move -> new Target(move.storageClass(), day.applyAsLong(move) == today))
        .ifPresent(
            next -> totals.merge(next, new Total(next.to, next.due, 1, row.bytes()), Total::plus));
  }

  List<Total> totals() {
    return List.copyOf(totals.values());
  }
}
