package org.martlet.storageservice.checksum;

import com.dynatrace.hash4j.hashing.ByteAccess;
import com.dynatrace.hash4j.hashing.HashStream128;
import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.HashValue128;
import com.dynatrace.hash4j.hashing.Hashing;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/// Computes one checksum of a stream of content.
///
/// - Threads: one at a time.
public interface Hasher {
  /// Takes all that remains in the buffer.
  void update(ByteBuffer bytes);

  /// Returns the checksum and starts a new one.
  ///
  /// @return big-endian, as many bytes as [ChecksumAlgorithm#bytes] says
  byte[] value();

  static Hasher of(ChecksumAlgorithm algorithm) {
    return switch (algorithm) {
      case CRC32 -> crc(new CRC32(), 4);
      case CRC32C -> crc(new CRC32C(), 4);
      case CRC64NVME -> crc(new Crc64Nvme(), 8);
      case MD5 -> digest("MD5");
      case SHA1 -> digest("SHA-1");
      case SHA256 -> digest("SHA-256");
      case SHA512 -> digest("SHA-512");
      case XXHASH64 -> xxh64(Hashing.xxh64().hashStream());
      case XXHASH3 -> xxh64(Hashing.xxh3_64().hashStream());
      case XXHASH128 -> xxh128(Hashing.xxh3_128().hashStream());
    };
  }

  private static Hasher crc(java.util.zip.Checksum crc, int bytes) {
    return new Hasher() {
      @Override
      public void update(ByteBuffer content) {
        crc.update(content);
      }

      @Override
      public byte[] value() {
        long value = crc.getValue();
        crc.reset();
        ByteBuffer text = ByteBuffer.allocate(bytes);
        return (bytes == 8 ? text.putLong(value) : text.putInt((int) value)).array();
      }
    };
  }

  private static Hasher digest(String name) {
    MessageDigest digest;
    try {
      digest = MessageDigest.getInstance(name);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this JDK has no " + name, e);
    }
    return new Hasher() {
      @Override
      public void update(ByteBuffer content) {
        digest.update(content);
      }

      @Override
      public byte[] value() {
        return digest.digest();
      }
    };
  }

  private static Hasher xxh64(HashStream64 stream) {
    ByteAccess<ByteBuffer> access = ByteAccess.forByteBuffer(ByteOrder.LITTLE_ENDIAN);
    return new Hasher() {
      @Override
      public void update(ByteBuffer content) {
        stream.putBytes(littleEndian(content), content.position(), content.remaining(), access);
      }

      @Override
      public byte[] value() {
        long value = stream.getAsLong();
        stream.reset();
        return ByteBuffer.allocate(8).putLong(value).array();
      }
    };
  }

  private static Hasher xxh128(HashStream128 stream) {
    ByteAccess<ByteBuffer> access = ByteAccess.forByteBuffer(ByteOrder.LITTLE_ENDIAN);
    return new Hasher() {
      @Override
      public void update(ByteBuffer content) {
        stream.putBytes(littleEndian(content), content.position(), content.remaining(), access);
      }

      @Override
      public byte[] value() {
        HashValue128 value = stream.get();
        stream.reset();
        return ByteBuffer.allocate(16)
            .putLong(value.getMostSignificantBits())
            .putLong(value.getLeastSignificantBits())
            .array();
      }
    };
  }

  private static ByteBuffer littleEndian(ByteBuffer content) {
    return content.duplicate().order(ByteOrder.LITTLE_ENDIAN);
  }
}
