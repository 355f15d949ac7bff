package org.martlet.common.history;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What an operation demands of a register: that it holds `value`, or with `negated` that it holds
/// anything else. Null stands for nothing.
public record Condition(@Nullable String value, boolean negated) {
  public static final Condition ABSENT = is(null);
  public static final Condition PRESENT = ABSENT.not();

  public static Condition is(@Nullable String value) {
    return new Condition(value, false);
  }

  Condition not() {
    return new Condition(value, !negated);
  }

  boolean holdsFor(@Nullable String held) {
    return Objects.equals(value, held) != negated;
  }

  @Override
  public String toString() {
    if (value == null) {
      return negated ? "something" : "nothing";
    }
    return negated ? "not " + value : value;
  }
}
