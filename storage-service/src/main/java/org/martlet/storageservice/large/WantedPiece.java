package org.martlet.storageservice.large;

import java.util.Optional;
import java.util.OptionalLong;

/// A piece that a client wants in a static large object.
public sealed interface WantedPiece {
  /// Another object in the same account, or a part of it.
  ///
  /// @param etag the ETag that it must have, without quotes
  /// @param size the length that it must have
  /// @param range the part, as in the field `Range` after `bytes=`
  record Segment(
      String container,
      String object,
      Optional<String> etag,
      OptionalLong size,
      Optional<String> range)
      implements WantedPiece {}

  /// Bytes that are stored in the manifest.
  final class Data implements WantedPiece {
    private final byte[] bytes;

    /// @param bytes must not be changed
    public Data(byte[] bytes) {
      this.bytes = bytes;
    }

    /// The bytes, which must not be changed.
    public byte[] bytes() {
      return bytes;
    }
  }
}
