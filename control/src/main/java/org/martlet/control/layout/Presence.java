package org.martlet.control.layout;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/// Whether a machine or a disk stays in the cluster.
public enum Presence {
  /// It has its share of the data, or gets it.
  STAYING,

  /// It hands its data over, and then leaves the record.
  DRAINING,

  /// It is gone for good: its data is copied from the other replicas.
  LOST;

  /// As JSON has it.
  @JsonValue
  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// The presence of a disk that has this one, in a machine that has the other.
  Presence within(Presence other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
