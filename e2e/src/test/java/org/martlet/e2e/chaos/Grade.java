package org.martlet.e2e.chaos;

/// How much is broken, from least to most: what reads may be held to.
enum Grade {
  /// Every node is up and reaches every other; no copy was lost since replicas were equal.
  CALM,
  /// One node at a time is broken: each acknowledged write has a copy elsewhere.
  ONE,
  /// Copies of one device were lost and are not all repaired: with its acknowledging majority
  /// broken, an older state may be found.
  LOSS,
  /// Several nodes: only safety counts.
  MANY;

  /// How many nodes are away, where 2 stands for more, too. One that is being filled is away.
  int away() {
    return switch (this) {
      case CALM -> 0;
      case ONE, LOSS -> 1;
      case MANY -> 2;
    };
  }

  Grade worse(Grade other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
