package org.martlet.storageservice.object;

import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32C;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Chunk;
import org.martlet.common.model.ByteSize;
import org.martlet.storageservice.container.Failure;

/// The stored bytes of a version on their way into its next form. They end, and so let devices
/// commit, only if they have the CRC-32C of their record.
final class StoredContent implements Content {
  private final BlockingBody source;
  private final long length;
  private final String expected;
  private final String etag;
  private final CRC32C crc = new CRC32C();

  /// For a next form: its ETag is random, to tell rival forms apart. Devices keep the one that
  /// clients see.
  StoredContent(Found found, RandomGenerator random) {
    this(found, HexFormat.of().toHexDigits(random.nextLong()).repeat(2));
  }

  /// @param found with all its stored bytes
  StoredContent(Found found, String etag) {
    this.source = new BlockingBody(found.body());
    this.length = found.body().length();
    this.expected = found.head().crc32c().orElse("");
    this.etag = etag;
    if (length < 0) {
      throw new Failure(Failure.Kind.UNAVAILABLE, "Its device has not told its length.");
    }
    source.allowLongChunks();
  }

  @Override
  public long length() {
    return length;
  }

  @Override
  public Optional<byte[]> whole(ByteSize enough) throws InterruptedException {
    BodyPrefix prefix = BodyPrefix.read(source, length, enough);
    if (!prefix.isWhole()) {
      return Optional.empty();
    }
    crc.update(prefix.bytes());
    check();
    return Optional.of(prefix.bytes());
  }

  @Override
  public Chunk read() throws InterruptedException {
    Chunk chunk = ClientContent.next(source);
    if (chunk.size() == 0) {
      check();
    } else {
      crc.update(chunk.bytes());
    }
    return chunk;
  }

  private void check() {
    if (!HexFormat.of().toHexDigits((int) crc.getValue()).equals(expected)) {
      throw new Failure(
          Failure.Kind.UNAVAILABLE,
          "Its bytes were read with a wrong CRC-32C, so it stays as it is.");
    }
  }

  @Override
  public String etag() {
    return etag;
  }
}
