package org.martlet.common.history;

import org.jspecify.annotations.Nullable;

/// One operation on one register, as its client saw it.
///
/// @param end when the client had the response, or gave up
/// @param condition what a read saw, or what a conditional write demanded; null for a plain write
/// @param value what a write stores; null for a deletion
record Operation(
    String who,
    long begin,
    long end,
    Outcome outcome,
    @Nullable Condition condition,
    @Nullable String value) {

  enum Outcome {
    READ,
    WRITTEN,
    /// The condition did not hold.
    REFUSED,
    /// The write takes effect at any time after its begin, or never.
    UNKNOWN
  }

  boolean writes() {
    return outcome == Outcome.WRITTEN || outcome == Outcome.UNKNOWN;
  }

  /// What the register must hold at the moment at which this operation takes effect.
  @Nullable Condition demand() {
    return outcome == Outcome.REFUSED ? condition.not() : condition;
  }

  String describe() {
    String write =
        (value == null ? "delete" : "write " + value)
            + (condition == null ? "" : " if it holds " + condition);
    return switch (outcome) {
      case READ -> "read " + condition;
      case WRITTEN -> write;
      case REFUSED -> write + ": refused";
      case UNKNOWN -> write + ": outcome unknown";
    };
  }
}
