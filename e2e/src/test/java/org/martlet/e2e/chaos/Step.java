package org.martlet.e2e.chaos;

import java.util.List;
import java.util.stream.Collectors;

/// Faults that begin together, stay for a while, and are undone together.
///
/// @param length for how many milliseconds they stay
/// @param rest for how many milliseconds everything is well afterwards
record Step(List<Fault> faults, int length, int rest) {
  Step {
    faults = List.copyOf(faults);
  }

  /// How many nodes it breaks.
  private int away() {
    return (int) faults.stream().filter(fault -> fault.kind().isOfNode()).count();
  }

  /// What the checker may expect meanwhile.
  Grade grade() {
    return switch (away()) {
      case 0 -> Grade.CALM;
      case 1 -> Grade.ONE;
      default -> Grade.MANY;
    };
  }

  @Override
  public String toString() {
    return faults.stream().map(Fault::toString).collect(Collectors.joining(" + "))
        + " for "
        + length
        + " ms";
  }
}
