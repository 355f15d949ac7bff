package org.martlet.background.lifecycle;

import org.martlet.clusterclient.object.JudgedRemovals;

/// What came of a rule for one object.
enum Outcome {
  /// It was removed, or moved.
  DONE,
  /// It is not due, or no longer exists.
  STAYS,
  /// Too few replicas answered, a client is changing it, or a mirror has yet to send it.
  LEFT;

  static Outcome of(JudgedRemovals.Result result) {
    return switch (result) {
      case REMOVED -> DONE;
      case LOCKED -> STAYS;
      case CHANGED, POSTPONED -> LEFT;
    };
  }
}
