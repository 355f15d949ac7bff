package org.martlet.common.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.martlet.common.history.Operation.Outcome;

/// Walks through the history of a register, and keeps the ways in which it can be explained so far.
///
/// Operations take effect as late as they can: when one of them ends. An explanation speaks only of
/// the operations that are open, so the cost does not grow with the length of the history.
final class Sweep {
  /// The width of a sweep in which an endless write may take effect more than once.
  static final int LENIENT = Integer.MAX_VALUE;

  /// @param value what the operation writes
  /// @param deadline when it has taken effect, if it ever does. An *endless* write has none.
  record Step(Operation operation, @Nullable String value, long deadline) {}

  /// A step that has begun, and its bit in the sets of an [Explanation].
  private record Open(Step step, int bit) {
    static final Comparator<Open> BY_DEADLINE =
        Comparator.comparingLong((Open open) -> open.step.deadline).thenComparingInt(Open::bit);

    Effect effect() {
      Condition demand = step.operation.demand();
      return new Effect(demand, step.value, demand != null && isCertain());
    }

    boolean isCertain() {
      return step.operation.outcome() != Outcome.UNKNOWN;
    }
  }

  /// Writes with the same effect can stand in for each other, so only the most urgent one is tried.
  private record Effect(@Nullable Condition demand, @Nullable String value, boolean inescapable) {}

  /// @param value what the register holds
  /// @param owed the open operations that have yet to take effect
  /// @param spent the open writes that have. A plain write that is in neither set may still take
  ///     effect, but need not: it can be placed just before another, where nobody sees it.
  private record Explanation(@Nullable String value, BitSet owed, BitSet spent) {
    boolean isAsGoodAs(Explanation other) {
      return isSubset(owed, other.owed) && isSubset(spent, other.spent);
    }

    private static boolean isSubset(BitSet some, BitSet all) {
      for (int bit = some.nextSetBit(0); bit >= 0; bit = some.nextSetBit(bit + 1)) {
        if (!all.get(bit)) {
          return false;
        }
      }
      return true;
    }
  }

  /// Explanations of which none is as good as another with the same value.
  private static final class Best {
    private final Map<String, List<Explanation>> byValue = new LinkedHashMap<>();

    boolean add(Explanation candidate) {
      List<Explanation> rivals = byValue.computeIfAbsent(candidate.value, v -> new ArrayList<>());
      for (Explanation rival : rivals) {
        if (rival.isAsGoodAs(candidate)) {
          return false;
        }
      }
      rivals.removeIf(candidate::isAsGoodAs);
      return rivals.add(candidate);
    }
  }

  private final List<Step> steps;
  private final int width;

  private final Queue<Open> open = new PriorityQueue<>(Open.BY_DEADLINE);
  private final Map<Integer, Open> endless = new HashMap<>();
  private final BitSet endlessBits = new BitSet();
  private final BitSet bitsInUse = new BitSet();
  private final BitSet plainWrites = new BitSet();
  private final Map<Integer, Condition> reads = new HashMap<>();
  private final Map<Effect, TreeSet<Open>> writes = new LinkedHashMap<>();
  private List<Explanation> explanations =
      List.of(new Explanation(null, new BitSet(), new BitSet()));
  private boolean leftNothingOut = true;

  /// @param steps in the order in which they begin
  /// @param width how many explanations are kept of those that differ only in the endless writes
  ///     that they spend; or [#LENIENT]
  Sweep(List<Step> steps, int width) {
    this.steps = steps;
    this.width = width;
  }

  Optional<Operation> firstUnexplained() {
    int next = 0;
    while (next < steps.size() || !open.isEmpty()) {
      if (next < steps.size() && steps.get(next).operation.begin() <= nextDeadline()) {
        begin(steps.get(next++));
      } else {
        Open ending = open.remove();
        end(ending);
        if (explanations.isEmpty()) {
          return Optional.of(ending.step.operation);
        }
      }
    }
    return Optional.empty();
  }

  boolean leftNothingOut() {
    return leftNothingOut;
  }

  private long nextDeadline() {
    return open.isEmpty() ? Long.MAX_VALUE : open.element().step.deadline;
  }

  private void begin(Step step) {
    Open begun = new Open(step, bitsInUse.nextClearBit(0));
    bitsInUse.set(begun.bit);
    if (step.deadline == Long.MAX_VALUE) {
      endless.put(begun.bit, begun);
      endlessBits.set(begun.bit);
    } else {
      open.add(begun);
    }
    Condition demand = step.operation.demand();
    boolean writing = step.operation.writes();
    if (writing) {
      writes.computeIfAbsent(begun.effect(), e -> new TreeSet<>(Open.BY_DEADLINE)).add(begun);
      plainWrites.set(begun.bit, demand == null);
    } else {
      reads.put(begun.bit, demand);
    }
    for (Explanation each : explanations) {
      each.owed.set(begun.bit, writing ? begun.isCertain() : !demand.holdsFor(each.value));
    }
  }

  private void end(Open ending) {
    explanations = settle(ending);
    forget(ending);
    Best best = new Best();
    explanations.forEach(best::add);
    explanations = narrowed(best.byValue.values().stream().flatMap(List::stream).toList());
    if (!explanations.isEmpty()) {
      BitSet spentByAll = (BitSet) endlessBits.clone();
      explanations.forEach(each -> spentByAll.and(each.spent));
      spentByAll.stream().forEach(bit -> forget(endless.remove(bit)));
    }
  }

  private void forget(Open over) {
    bitsInUse.clear(over.bit);
    plainWrites.clear(over.bit);
    endlessBits.clear(over.bit);
    if (reads.remove(over.bit) == null) {
      TreeSet<Open> alike = writes.get(over.effect());
      alike.remove(over);
      if (alike.isEmpty()) {
        writes.remove(over.effect());
      }
    }
    explanations.forEach(each -> each.spent.clear(over.bit));
  }

  /// Of explanations that differ only in the endless writes that they spend, keeps the thriftiest.
  private List<Explanation> narrowed(List<Explanation> all) {
    Map<Explanation, List<Explanation>> groups = new LinkedHashMap<>();
    for (Explanation each : all) {
      BitSet spent = (BitSet) each.spent.clone();
      spent.andNot(endlessBits);
      Explanation key = new Explanation(each.value, each.owed, spent);
      groups.computeIfAbsent(key, k -> new ArrayList<>()).add(each);
    }
    List<Explanation> kept = new ArrayList<>();
    for (List<Explanation> group : groups.values()) {
      leftNothingOut &= group.size() <= width;
      group.sort(Comparator.comparingInt(each -> each.spent.cardinality()));
      kept.addAll(group.subList(0, Math.min(width, group.size())));
    }
    return kept;
  }

  /// Lets open writes take effect, in every order, until `ending` is not owed.
  private List<Explanation> settle(Open ending) {
    List<Explanation> settled = new ArrayList<>();
    Best seen = new Best();
    explanations.forEach(seen::add);
    explanations.stream().filter(each -> !each.owed.get(ending.bit)).forEach(settled::add);
    Deque<Explanation> queue = new ArrayDeque<>(explanations);
    while (!queue.isEmpty()) {
      Explanation from = queue.remove();
      boolean owed = from.owed.get(ending.bit);
      if (!owed && (!ending.step.operation.writes() || from.spent.get(ending.bit))) {
        continue;
      }
      for (Open write : possibleWrites(from)) {
        Explanation to = after(from, write);
        if (seen.add(to)) {
          queue.add(to);
          if (write == ending || (owed && !to.owed.get(ending.bit))) {
            settled.add(to);
          }
        }
      }
    }
    return settled;
  }

  private List<Open> possibleWrites(Explanation from) {
    List<Open> possible = new ArrayList<>();
    writes.forEach(
        (effect, alike) -> {
          if (effect.demand == null || effect.demand.holdsFor(from.value)) {
            alike.stream().filter(w -> !from.spent.get(w.bit)).findFirst().ifPresent(possible::add);
          }
        });
    return possible;
  }

  private Explanation after(Explanation from, Open write) {
    String value = write.step.value;
    BitSet owed = (BitSet) from.owed.clone();
    BitSet spent = (BitSet) from.spent.clone();
    owed.clear(write.bit);
    spent.set(write.bit, width != LENIENT || !endlessBits.get(write.bit));
    if (plainWrites.get(write.bit)) {
      owed.andNot(plainWrites);
    }
    reads.forEach(
        (bit, demand) -> {
          if (demand.holdsFor(value)) {
            owed.clear(bit);
          }
        });
    return new Explanation(value, owed, spent);
  }
}
