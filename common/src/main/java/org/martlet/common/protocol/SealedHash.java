package org.martlet.common.protocol;

import java.util.Optional;

/// What stands in place of each hash in the row of an encrypted object. Only a process with the key
/// can open it.
///
/// - Shape: `sealed:KEY:CONTENT`; `docs/internals/disk-format.md`, "Format 3".
///
/// @param key the id of a scope key
/// @param content in Base64, without padding
public record SealedHash(String key, String content) {
  private static final String START = "sealed:";

  /// Whether a hash is sealed. In a [ListingRow#etag], all hashes are sealed if the first one is.
  public static boolean isSealed(String hash) {
    return hash.startsWith(START);
  }

  /// Empty if the hash is not sealed.
  public static Optional<SealedHash> parse(String hash) {
    int end = isSealed(hash) ? hash.indexOf(':', START.length()) : -1;
    return end < 0
        ? Optional.empty()
        : Optional.of(new SealedHash(hash.substring(START.length(), end), hash.substring(end + 1)));
  }

  @Override
  public String toString() {
    return START + key + ":" + content;
  }
}
