package org.martlet.control.health;

import java.util.List;

/// Whether a machine may stop.
///
/// @param reasons one for each cause; empty for [Answer#YES]
public record Verdict(Answer answer, List<String> reasons) {
  static final Verdict YES = new Verdict(Answer.YES, List.of());

  public enum Answer {
    YES,
    /// Requests would fail, because others are away or not filled.
    NOT_NOW,
    /// Requests fail whenever it stops, and no more of them now than at any time.
    NEVER,
    /// No server answers.
    UNKNOWN
  }

  /// Whether a later look can have a better answer.
  public boolean mustWait() {
    return answer == Answer.NOT_NOW || answer == Answer.UNKNOWN;
  }
}
