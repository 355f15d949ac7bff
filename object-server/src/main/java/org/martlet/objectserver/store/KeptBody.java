package org.martlet.objectserver.store;

/// The body of the record that a PUT replaces, which stays where it is. The PUT fails as by a
/// precondition unless that body has the bytes that the new record describes.
public record KeptBody(long size) implements NewBody {
  /// That of the bytes which it brings: none. The new record gets the stored one.
  @Override
  public int crc32c() {
    return 0;
  }
}
