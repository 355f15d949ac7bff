package org.martlet.common.protocol;

import java.util.HexFormat;
import java.util.Optional;
import java.util.OptionalLong;

/// How a device learns that it has received the right body. Without checksums, before the body or
/// after it, the device computes them.
///
/// @param checksums if the sender had the whole body before
/// @param hasTrailers whether checksums and further attributes follow the body
/// @param lengthHint the expected length of a body that is sent in chunks
/// @param etag a client's ETag, which must be the body's MD5
/// @param isKept whether the request has no body, because the device has it under this name. The
///     MD5 and the length describe that one
public record Transfer(
    Optional<Checksums> checksums,
    boolean hasTrailers,
    OptionalLong lengthHint,
    Optional<String> etag,
    boolean isKept) {
  /// The checksums of a body, computed by its sender.
  ///
  /// @param md5 32 hexadecimal digits
  public record Checksums(String md5, int crc32c) {
    public Checksums {
      if (md5.length() != 32) {
        throw new IllegalArgumentException("an MD5 has 32 hexadecimal digits: " + md5);
      }
      for (int i = 0; i < md5.length(); i++) {
        if (!HexFormat.isHexDigit(md5.charAt(i))) {
          throw new IllegalArgumentException("an MD5 has only hexadecimal digits: " + md5);
        }
      }
    }
  }

  public Transfer {
    if (hasTrailers && checksums.isPresent()) {
      throw new IllegalArgumentException("checksums come before a body or after it, not both");
    }
    if (isKept && (checksums.isEmpty() || lengthHint.isEmpty())) {
      throw new IllegalArgumentException("a kept body needs its checksums and its length");
    }
  }

  /// The sender has the whole body.
  public static Transfer known(Checksums checksums) {
    return new Transfer(
        Optional.of(checksums), false, OptionalLong.empty(), Optional.empty(), false);
  }

  /// The sender expects that the record which it replaces has this body.
  public static Transfer kept(String md5, long length) {
    return new Transfer(
        Optional.of(new Checksums(md5, 0)), false, OptionalLong.of(length), Optional.empty(), true);
  }

  /// The sender passes the body on as it arrives, and ends it with trailers.
  ///
  /// @param length as announced; -1 if unknown
  public static Transfer streamed(long length) {
    OptionalLong hint = length < 0 ? OptionalLong.empty() : OptionalLong.of(length);
    return new Transfer(Optional.empty(), true, hint, Optional.empty(), false);
  }

  /// The sender knows only the ETag.
  public static Transfer plain(String etag) {
    return new Transfer(Optional.empty(), false, OptionalLong.empty(), Optional.of(etag), false);
  }

  /// Whether the device must compute the MD5.
  public boolean isPlain() {
    return !hasTrailers && checksums.isEmpty();
  }
}
