package org.martlet.storageservice.object;

import java.util.Optional;

/// The time until which a version cannot be deleted.
///
/// @param isCompliance whether nobody can shorten it; otherwise the account's owners can
/// @param until seconds since the epoch
public record Retention(boolean isCompliance, long until) {
  private static final int DIGITS = 12;

  public Retention {
    if (until < 0 || until >= 1_000_000_000_000L) {
      throw new IllegalArgumentException("there is no such moment: " + until);
    }
  }

  /// Parses the result of [#stored]; empty for any other text.
  public static Optional<Retention> parse(String stored) {
    if (stored.isEmpty() || !stored.matches("[0-9]{12} (COMPLIANCE|GOVERNANCE)")) {
      return Optional.empty();
    }
    return Optional.of(
        new Retention(stored.endsWith("COMPLIANCE"), Long.parseLong(stored.substring(0, DIGITS))));
  }

  /// Amazon's name for the mode.
  public String mode() {
    return isCompliance ? "COMPLIANCE" : "GOVERNANCE";
  }

  /// The form that devices store.
  public String stored() {
    return "%012d %s".formatted(until, mode());
  }
}
