package org.martlet.storageservice.large;

import java.util.function.Predicate;
import org.martlet.common.http.ByteRange;
import org.martlet.common.model.ObjectPath;

/// A piece of a large object that is stored in one place.
sealed interface Piece {
  /// The number of its bytes that belong to the large object.
  long length();

  /// A piece in another object.
  ///
  /// @param isEtag whether a text is the other's ETag, without quotes, or that of its manifest
  /// @param size the length of the other object, in bytes
  /// @param range the part of the other object
  record Stored(ObjectPath path, Predicate<String> isEtag, long size, ByteRange range)
      implements Piece {
    /// All of another object.
    static Stored whole(ObjectPath path, Predicate<String> isEtag, long size) {
      return new Stored(path, isEtag, size, new ByteRange(0, size));
    }

    @Override
    public long length() {
      return range.length();
    }
  }

  /// A piece in the manifest itself.
  final class Inline implements Piece {
    private final byte[] bytes;

    /// @param bytes must not be changed
    public Inline(byte[] bytes) {
      this.bytes = bytes;
    }

    /// The bytes, which must not be changed.
    public byte[] bytes() {
      return bytes;
    }

    @Override
    public long length() {
      return bytes.length;
    }
  }
}
