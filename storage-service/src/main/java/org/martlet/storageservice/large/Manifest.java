package org.martlet.storageservice.large;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import org.martlet.common.model.Md5;
import org.martlet.storageservice.container.Failure;

/// The list of pieces of a static large object.
///
/// @param entries in their order
/// @param size bytes of the whole
/// @param etag the MD5 of the entries' tags, computed as in Swift
public record Manifest(List<ManifestEntry> entries, long size, String etag) {
  /// Eighteen digits, which all readers of headers can parse.
  private static final long MAX_SIZE = 999_999_999_999_999_999L;

  /// @throws Failure if nested large objects make one whose size is too large to count
  public static Manifest of(List<ManifestEntry> entries) {
    MessageDigest md5 = Md5.digest();
    long size = 0;
    for (ManifestEntry entry : entries) {
      md5.update(entry.tag().getBytes(StandardCharsets.ISO_8859_1));
      if (entry.length() > MAX_SIZE - size) {
        throw new Failure(Failure.Kind.TOO_LARGE, "The object would have more than 10^18 bytes.");
      }
      size += entry.length();
    }
    return new Manifest(List.copyOf(entries), size, HexFormat.of().formatHex(md5.digest()));
  }
}
