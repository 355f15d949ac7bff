package org.martlet.storageservice.checksum;

import java.util.Arrays;
import java.util.Optional;

/// What a checksum covers. The names are the API's.
public enum ChecksumType {
  /// The parts' checksums. `-N` follows the value; N is the number of parts.
  COMPOSITE,
  /// The content, from its first byte to its last.
  FULL_OBJECT;

  /// @param text as clients write it
  public static Optional<ChecksumType> named(String text) {
    return Arrays.stream(values()).filter(type -> type.name().equals(text.strip())).findAny();
  }
}
