package org.martlet.storageservice.mirror;

import java.util.List;
import java.util.Optional;

/// What a destination lists, and the source does not.
///
/// @param next empty after the last page
public record Surplus(List<Found> found, Optional<String> next) {
  /// @param version its id at the destination; may be empty
  public record Found(String name, String version, Compared how) {
    /// @param version its id here, by which it is compared again; may be empty
    public static Found unreadable(String name, String version) {
      return new Found(
          name, version, new Compared(Compared.Kind.DIFFERENT, "It cannot be read here."));
    }
  }

  /// The report then says so, in place of names.
  public static Surplus unasked(String why) {
    var note =
        new Compared(
            Compared.Kind.LEFT_OUT, "What only the destination has was not compared. " + why);
    return new Surplus(List.of(new Found("", "", note)), Optional.empty());
  }
}
