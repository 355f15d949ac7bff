package org.martlet.common.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.martlet.common.history.Operation.Outcome;
import org.martlet.common.history.Sweep.Step;

/// Decides whether the history of one register is linearizable.
///
/// The exact [Sweep] is slow only where many writes of unknown outcome could each explain the same
/// thing. So two quick ones come first. One lets such a write take effect again and again: what it
/// cannot explain is a violation. The other follows only a few explanations: one that reaches the
/// end is a proof. It is widened until it succeeds or has left nothing out.
final class Linearizability {
  private static final int WIDEST = 256;
  private static final String UNREAD = "\0a value that nobody asks for";

  private Linearizability() {}

  /// An operation at whose end the history is no longer linearizable.
  static Optional<Operation> firstUnexplained(String name, List<Operation> operations) {
    List<Step> steps = steps(operations);
    Optional<Operation> certain = new Sweep(steps, Sweep.LENIENT).firstUnexplained();
    if (certain.isPresent()) {
      return certain;
    }
    for (int width = 1; width <= WIDEST; width *= 4) {
      Sweep narrow = new Sweep(steps, width);
      Optional<Operation> unexplained = narrow.firstUnexplained();
      if (unexplained.isEmpty() || narrow.leftNothingOut()) {
        return unexplained;
      }
    }
    throw new IllegalStateException(
        "the history of %s has over %d explanations at a time; use more names or fewer clients"
            .formatted(name, WIDEST));
  }

  /// Makes all values that nobody asks for the same. A write of unknown outcome whose value is
  /// unique and was seen has taken effect by then.
  private static List<Step> steps(List<Operation> operations) {
    Set<String> askedFor = new HashSet<>();
    Map<String, Long> firstSeen = new HashMap<>();
    Map<String, Integer> writers = new HashMap<>();
    for (Operation each : operations) {
      Condition demand = each.demand();
      if (demand != null) {
        askedFor.add(demand.value());
        if (!demand.negated() && each.outcome() != Outcome.UNKNOWN) {
          firstSeen.merge(demand.value(), each.end(), Math::min);
        }
      }
      if (each.writes()) {
        writers.merge(each.value(), 1, Integer::sum);
      }
    }
    List<Step> steps = new ArrayList<>();
    for (Operation each : operations) {
      String value = each.value();
      long deadline = each.end();
      if (each.outcome() == Outcome.UNKNOWN) {
        boolean seen = value != null && writers.get(value) == 1 && firstSeen.containsKey(value);
        deadline = seen ? Math.max(each.begin(), firstSeen.get(value)) : Long.MAX_VALUE;
      }
      steps.add(
          new Step(each, value == null || askedFor.contains(value) ? value : UNREAD, deadline));
    }
    steps.sort(Comparator.comparingLong(step -> step.operation().begin()));
    return withoutStaleConditions(steps, writers);
  }

  /// An endless write that demands a unique value can take effect only until that is overwritten.
  private static List<Step> withoutStaleConditions(List<Step> steps, Map<String, Integer> writers) {
    TreeMap<Long, Long> firstEndOfWritesFrom =
        new TreeMap<>(Map.of(Long.MAX_VALUE, Long.MAX_VALUE));
    Map<String, Long> written = new HashMap<>();
    for (Step step : steps.reversed()) {
      Operation each = step.operation();
      if (each.outcome() == Outcome.WRITTEN) {
        long later = firstEndOfWritesFrom.firstEntry().getValue();
        firstEndOfWritesFrom.put(each.begin(), Math.min(each.end(), later));
      }
      if (each.writes() && each.value() != null && writers.get(each.value()) == 1) {
        written.put(each.value(), step.deadline());
      }
    }
    List<Step> bounded = new ArrayList<>();
    for (Step step : steps) {
      Condition demand = step.operation().demand();
      Long since = demand == null || demand.negated() ? null : written.get(demand.value());
      if (step.deadline() == Long.MAX_VALUE && since != null && since < Long.MAX_VALUE) {
        long gone = firstEndOfWritesFrom.higherEntry(since).getValue();
        bounded.add(
            new Step(step.operation(), step.value(), Math.max(step.operation().begin(), gone)));
      } else {
        bounded.add(step);
      }
    }
    return bounded;
  }
}
