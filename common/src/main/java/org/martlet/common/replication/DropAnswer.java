package org.martlet.common.replication;

/// The answer to `POST drop` of a listing.
///
/// @param outcome `dropped`, `gone` before, `changed` meanwhile, or `primary`
public record DropAnswer(String outcome) {
  /// @throws IllegalArgumentException if the outcome is unknown
  public boolean leavesNothing() {
    return switch (outcome) {
      case "dropped", "gone" -> true;
      case "changed", "primary" -> false;
      default -> throw new IllegalArgumentException("no outcome is known");
    };
  }
}
