package org.martlet.objectserver.store;

/// The content of a device in one policy.
///
/// @param objects objects with a body, here or in fragments
/// @param bytes in the bodies and fragments that are here
/// @param tombstones of deleted objects, not yet reclaimed
/// @param fragmentBytes the part of `bytes` that is in fragments
public record PolicyStatistics(
    long objects, long bytes, long tombstones, long fragments, long fragmentBytes) {
  public static final PolicyStatistics ZERO = new PolicyStatistics(0, 0, 0);

  /// Without fragments.
  public PolicyStatistics(long objects, long bytes, long tombstones) {
    this(objects, bytes, tombstones, 0, 0);
  }
}
