package org.martlet.storageservice.checksum;

import java.nio.ByteBuffer;
import java.util.Base64;
import org.martlet.common.model.CrcSum;

/// The checksum of an object made of parts, computed from the parts' checksums without reading
/// content again.
///
/// - Use: [#add] each part in order, then [#result] once.
/// - Threads: one at a time.
public final class ChecksumOfParts {
  private static final CrcSum CRC32 = new CrcSum(0xedb88320L, 32);
  private static final CrcSum CRC64NVME = new CrcSum(Crc64Nvme.POLYNOMIAL, 64);

  private final ChecksumAlgorithm algorithm;
  private final ChecksumType type;
  private final Hasher ofValues;
  private long whole;
  private int parts;

  /// @throws IllegalArgumentException if the algorithm has no such type, see
  ///     [ChecksumAlgorithm#allows]
  public ChecksumOfParts(ChecksumAlgorithm algorithm, ChecksumType type) {
    if (!algorithm.allows(type)) {
      throw new IllegalArgumentException(algorithm + " checksums are never " + type);
    }
    this.algorithm = algorithm;
    this.type = type;
    this.ofValues = Hasher.of(algorithm);
  }

  /// @param part the checksum of that part alone, by this object's algorithm
  /// @param size of the part, in bytes
  public void add(Checksum part, long size) {
    if (part.algorithm() != algorithm || part.type() != ChecksumType.FULL_OBJECT) {
      throw new IllegalArgumentException("a part's checksum is " + part);
    }
    byte[] value = part.bytes();
    parts++;
    if (type == ChecksumType.COMPOSITE) {
      ofValues.update(ByteBuffer.wrap(value));
    } else {
      whole = parts == 1 ? number(value) : sum().of(whole, number(value), size);
    }
  }

  public Checksum result() {
    if (type == ChecksumType.COMPOSITE) {
      String text = Base64.getEncoder().encodeToString(ofValues.value());
      return new Checksum(algorithm, type, text + "-" + parts);
    }
    byte[] value = parts == 0 ? ofValues.value() : bytes(whole);
    return Checksum.of(algorithm, value);
  }

  private CrcSum sum() {
    return switch (algorithm) {
      case CRC32 -> CRC32;
      case CRC32C -> CrcSum.CRC32C;
      case CRC64NVME -> CRC64NVME;
      case MD5, SHA1, SHA256, SHA512, XXHASH64, XXHASH3, XXHASH128 ->
          throw new IllegalStateException(algorithm + " values cannot be added");
    };
  }

  private long number(byte[] value) {
    ByteBuffer bytes = ByteBuffer.wrap(value);
    return algorithm.bytes() == 8 ? bytes.getLong() : Integer.toUnsignedLong(bytes.getInt());
  }

  private byte[] bytes(long number) {
    ByteBuffer bytes = ByteBuffer.allocate(algorithm.bytes());
    return algorithm.bytes() == 8
        ? bytes.putLong(number).array()
        : bytes.putInt((int) number).array();
  }
}
