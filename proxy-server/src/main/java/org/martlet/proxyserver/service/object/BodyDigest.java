package org.martlet.proxyserver.service.object;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.Md5;
import org.martlet.common.protocol.Transfer.Checksums;
import org.martlet.proxyserver.service.digest.Md5Stream;
import org.martlet.proxyserver.service.digest.Md5Workers;

/// Computes MD5, CRC-32C and length of a body while it passes. Always close it.
final class BodyDigest implements AutoCloseable {
  private final Md5Stream md5;
  private final CRC32C crc = new CRC32C();
  private long length;
  private @Nullable Result ended;

  BodyDigest(Md5Workers hashing) {
    this.md5 = hashing.open();
  }

  /// Of a body that is in memory.
  static Result of(byte[] body) {
    CRC32C crc = new CRC32C();
    crc.update(body);
    return Result.of(Md5.digest().digest(body), crc, body.length);
  }

  void update(ByteBuffer bytes) throws InterruptedException {
    length += bytes.remaining();
    md5.update(bytes.duplicate());
    crc.update(bytes);
  }

  long length() {
    return length;
  }

  /// Ends the computation. Further calls return the same result.
  Result result() throws InterruptedException {
    Result known = ended;
    if (known == null) {
      known = Result.of(md5.digest(), crc, length);
      ended = known;
    }
    return known;
  }

  @Override
  public void close() {
    md5.close();
  }

  static String crcText(CRC32C crc) {
    return HexFormat.of().toHexDigits((int) crc.getValue());
  }

  /// @param etag the MD5, 32 hexadecimal digits
  /// @param length bytes
  record Result(String etag, int crc32c, long length) {
    private static Result of(byte[] md5, CRC32C crc, long length) {
      return new Result(HexFormat.of().formatHex(md5), (int) crc.getValue(), length);
    }

    Checksums checksums() {
      return new Checksums(etag, crc32c);
    }
  }
}
