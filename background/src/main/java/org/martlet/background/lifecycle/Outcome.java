package org.martlet.background.lifecycle;

/// What came of a rule for one object.
enum Outcome {
  /// It was removed, or moved.
  DONE,
  /// It is not due, or no longer exists.
  STAYS,
  /// Too few replicas answered, they do not agree yet, or a mirror has yet to send it.
  LEFT
}
