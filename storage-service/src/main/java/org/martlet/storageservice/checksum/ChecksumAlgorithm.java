package org.martlet.storageservice.checksum;

import java.util.Arrays;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;

/// How a checksum is computed. The names are the API's.
public enum ChecksumAlgorithm {
  CRC32(4),
  CRC32C(4),
  /// The default if the client names none.
  CRC64NVME(8),
  SHA1(20),
  SHA256(32),
  SHA512(64),
  MD5(16),
  XXHASH64(8),
  XXHASH3(8),
  XXHASH128(16);

  private final int bytes;

  ChecksumAlgorithm(int bytes) {
    this.bytes = bytes;
  }

  /// The length of a value before it is encoded in base64.
  public int bytes() {
    return bytes;
  }

  /// Accepts only the one way to write a value: Java's decoder ignores the bits that pad it.
  public Optional<byte[]> parse(String text) {
    String base64 = text.strip();
    try {
      return Optional.of(Base64.getDecoder().decode(base64))
          .filter(value -> value.length == bytes)
          .filter(value -> Base64.getEncoder().encodeToString(value).equals(base64));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /// Whether a multipart object can have such a checksum: only CRCs of parts can be combined, and
  /// CRC64NVME always covers the whole.
  public boolean allows(ChecksumType type) {
    return switch (type) {
      case FULL_OBJECT -> this == CRC32 || this == CRC32C || this == CRC64NVME;
      case COMPOSITE -> this != CRC64NVME;
    };
  }

  /// The default type for a multipart upload.
  public ChecksumType usualType() {
    return this == CRC64NVME ? ChecksumType.FULL_OBJECT : ChecksumType.COMPOSITE;
  }

  /// The header or trailer with the value, e.g. `x-amz-checksum-crc32`.
  public String header() {
    return "x-amz-checksum-" + name().toLowerCase(Locale.ROOT);
  }

  /// The element with the value in documents, e.g. `ChecksumCRC32`.
  public String element() {
    return "Checksum" + name();
  }

  /// @param text as clients write it, in any case
  public static Optional<ChecksumAlgorithm> named(String text) {
    String name = text.strip();
    return Arrays.stream(values()).filter(known -> known.name().equalsIgnoreCase(name)).findAny();
  }
}
