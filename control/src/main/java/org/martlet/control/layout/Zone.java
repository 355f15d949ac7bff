package org.martlet.control.layout;

/// Machines that can fail together. The replicas of a name go to different zones if possible.
///
/// @param name the operator's word for it; empty if a machine is a zone of its own
/// @param region as in the rings
/// @param number as in the rings; negative until the record has given it one
public record Zone(String name, int region, int number) {
  private static final int REGION = 1;

  public Zone {
    if (!name.matches("[A-Za-z0-9._-]{0,63}")) {
      throw new IllegalArgumentException(
          "the name of a zone has up to 63 letters, digits, dots, dashes and underscores");
    }
  }

  /// @param name empty for a zone of its own
  public static Zone named(String name) {
    return new Zone(name, REGION, -1);
  }
}
