package org.martlet.launcher.store.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// A setting, with all values that it may have. "Of two writes that do not overlap, the later one
/// wins."
public final class Register<T> {
  private record Write<T>(T value, Attempt attempt) {}

  private final List<Write<T>> writes = new ArrayList<>();

  Register(Collection<T> first) {
    first.forEach(value -> set(value, Attempt.origin()));
  }

  public void set(T value, Attempt attempt) {
    writes.add(new Write<>(value, attempt));
  }

  public Set<T> possible() {
    return writes.stream()
        .filter(write -> !write.attempt.isRefused() && !isOverwritten(write.attempt))
        .map(Write::value)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private boolean isOverwritten(Attempt attempt) {
    return writes.stream()
        .anyMatch(other -> other.attempt.isAcknowledged() && attempt.precedes(other.attempt));
  }

  public boolean may(Predicate<T> test) {
    return possible().stream().anyMatch(test);
  }

  public boolean must(Predicate<T> test) {
    return possible().stream().allMatch(test);
  }

  @Override
  public String toString() {
    return possible().toString();
  }
}
