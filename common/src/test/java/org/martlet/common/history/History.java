package org.martlet.common.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.martlet.common.history.Operation.Outcome;

/// What clients did to named registers and what they were told, for a check of linearizability.
///
/// A register is an object, its row in a listing, or a setting. It begins as nothing, for which
/// null stands. A client begins an operation before it sends the request, and ends it when it has
/// the response. Values may repeat, but unique ones show more. Thread-safe.
public final class History {
  private static final int VIOLATIONS_SHOWN = 5;

  private final LongSupplier nanos;
  private final long start;
  private final Map<String, List<Operation>> registers = new TreeMap<>();

  public History() {
    this(System::nanoTime);
  }

  /// @param nanos a monotonic clock; operations that touch on it count as concurrent
  public History(LongSupplier nanos) {
    this.nanos = nanos;
    this.start = nanos.getAsLong();
  }

  /// @param who the client and its route, for the report of a violation
  public Change write(String who, String name, String value) {
    return new Change(who, name, null, value);
  }

  public Change delete(String who, String name) {
    return new Change(who, name, null, null);
  }

  /// Begins a compare-and-set. Without a value, it deletes.
  public Change writeIf(String who, String name, Condition condition, @Nullable String value) {
    return new Change(who, name, condition, value);
  }

  /// Begins a read or a listing. One that fails is simply not ended.
  public Read read(String who) {
    return new Read(who);
  }

  /// The number of operations. A listing counts once for each name.
  public synchronized int size() {
    return registers.values().stream().mapToInt(List::size).sum();
  }

  /// The first violation of each register that has one.
  ///
  /// @throws IllegalStateException if a register's history is too tangled to be decided
  public synchronized List<Violation> violations() {
    List<Violation> found = new ArrayList<>();
    registers.forEach(
        (name, recorded) -> {
          List<Operation> operations = recorded.stream().filter(each -> each != null).toList();
          Linearizability.firstUnexplained(name, operations)
              .ifPresent(culprit -> found.add(Violation.of(name, operations, culprit)));
        });
    return found;
  }

  public void assertLinearizable() {
    List<Violation> found = violations();
    if (!found.isEmpty()) {
      throw new AssertionError(
          found.stream()
              .limit(VIOLATIONS_SHOWN)
              .map(Violation::toString)
              .collect(
                  Collectors.joining("\n", "Registers in violation: " + found.size() + "\n", "")));
    }
  }

  private long now() {
    return nanos.getAsLong() - start;
  }

  /// @return the operation's index in its register
  private synchronized int add(String name, Operation operation) {
    List<Operation> register = registers.computeIfAbsent(name, absent -> new ArrayList<>());
    register.add(operation);
    return register.size() - 1;
  }

  private synchronized void replace(String name, int index, @Nullable Operation operation) {
    registers.get(name).set(index, operation);
  }

  /// A write that has begun. Until it is ended, its outcome is unknown.
  public final class Change {
    private final String name;
    private final Operation begun;
    private final int index;

    private Change(String who, String name, @Nullable Condition condition, @Nullable String value) {
      this.name = name;
      this.begun = new Operation(who, now(), Long.MAX_VALUE, Outcome.UNKNOWN, condition, value);
      this.index = add(name, begun);
    }

    public void done() {
      end(Outcome.WRITTEN);
    }

    /// The condition did not hold.
    public void refused() {
      if (begun.condition() == null) {
        throw new IllegalStateException("a write of " + name + " has no condition to refuse");
      }
      end(Outcome.REFUSED);
    }

    /// The write certainly has no effect, and tells nothing about the register.
    public void notDone() {
      replace(name, index, null);
    }

    /// The write may take effect at any time, also later, or never.
    public void unknown() {
      end(Outcome.UNKNOWN);
    }

    private void end(Outcome outcome) {
      replace(
          name,
          index,
          new Operation(
              begun.who(), begun.begin(), now(), outcome, begun.condition(), begun.value()));
    }
  }

  /// A read that has begun.
  public final class Read {
    private final String who;
    private final long begin = now();

    private Read(String who) {
      this.who = who;
    }

    public void saw(String name, @Nullable String value) {
      saw(name, value, now());
    }

    /// Ends a listing, which has read each of the names in its range, listed or not.
    public void saw(Collection<String> range, Map<String, String> listed) {
      long end = now();
      range.forEach(name -> saw(name, listed.get(name), end));
    }

    private void saw(String name, @Nullable String value, long end) {
      add(name, new Operation(who, begin, end, Outcome.READ, Condition.is(value), null));
    }
  }
}
