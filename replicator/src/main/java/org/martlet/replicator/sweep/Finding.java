package org.martlet.replicator.sweep;

/// What one round of questions has shown about a body.
sealed interface Finding {
  /// The body stays.
  enum Kept implements Finding {
    NAMED,
    /// Its record may still be written.
    YOUNG,
    /// All primaries deny it, but its record may be on its way to them.
    UNPROVEN,
    /// Anything else but a denial by all.
    IN_DOUBT
  }

  default boolean isUndecided() {
    return this == Kept.UNPROVEN || this == Kept.IN_DOUBT;
  }

  /// All primaries of its record deny it.
  ///
  /// @param fingerprint equal in two rounds if body, ring and disks are the same
  /// @param wasReplaced whether a primary has seen a later write take the record away
  record Denied(long fingerprint, boolean wasReplaced) implements Finding {}
}
