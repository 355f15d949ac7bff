package org.martlet.storageservice.large;

import java.util.HexFormat;
import java.util.Optional;
import org.martlet.common.http.ByteRange;
import org.martlet.common.model.Md5;

/// One entry in the manifest of a static large object.
public sealed interface ManifestEntry {
  /// The number of bytes that it adds to the large object.
  long length();

  /// The text that it adds to the one whose MD5 is the large object's ETag.
  String tag();

  /// Another object, or a part of it.
  ///
  /// @param container in the large object's account
  /// @param object the other's name
  /// @param size bytes of the other
  /// @param hash its ETag, without quotes
  /// @param contentType its content type, with one char for each byte
  /// @param modified the last modification in seconds since the epoch
  /// @param range the part, if it is not the whole object
  /// @param isLarge whether the other is a static large object itself
  /// @param checksum of the other, as its API stored it ([Attributes#CHECKSUM])
  record Segment(
      String container,
      String object,
      long size,
      String hash,
      String contentType,
      long modified,
      Optional<ByteRange> range,
      boolean isLarge,
      Optional<String> checksum)
      implements ManifestEntry {
    @Override
    public long length() {
      return range.map(ByteRange::length).orElse(size);
    }

    @Override
    public String tag() {
      return range.map(part -> hash + ":" + text(part) + ";").orElse(hash);
    }

    /// `/container/object`
    public String name() {
      return "/" + container + "/" + object;
    }

    /// `first-last`, both inclusive.
    static String text(ByteRange part) {
      return part.start() + "-" + (part.end() - 1);
    }
  }

  /// Bytes that are in the manifest itself.
  final class Data implements ManifestEntry {
    private final byte[] bytes;

    /// @param bytes must not be changed
    public Data(byte[] bytes) {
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

    @Override
    public String tag() {
      return HexFormat.of().formatHex(Md5.digest().digest(bytes));
    }
  }
}
