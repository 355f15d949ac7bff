package org.martlet.storageservice.object;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Chunk;
import org.martlet.common.model.ByteSize;

/// The beginning of a body, which is read to find out whether the whole is short.
final class BodyPrefix {
  private final byte[] bytes;
  private final boolean whole;

  private BodyPrefix(byte[] bytes, boolean whole) {
    this.bytes = bytes;
    this.whole = whole;
  }

  /// The bytes from the start, which must not be changed.
  byte[] bytes() {
    return bytes;
  }

  /// Whether this is the whole body.
  boolean isWhole() {
    return whole;
  }

  /// Reads the beginning of a body.
  ///
  /// @param length the announced length; -1 if there is none
  /// @param enough a body with this many bytes counts as long
  static BodyPrefix read(BlockingBody source, long length, ByteSize enough)
      throws InterruptedException {
    if (length > enough.bytes()) {
      return new BodyPrefix(new byte[0], false);
    }
    return length >= 0 ? known(source, (int) length) : unknown(source, enough);
  }

  private static BodyPrefix known(BlockingBody source, int length) throws InterruptedException {
    byte[] bytes = new byte[length];
    int filled = 0;
    while (true) {
      Chunk chunk = ClientContent.next(source);
      int size = chunk.size();
      if (size == 0) {
        return new BodyPrefix(filled == length ? bytes : Arrays.copyOf(bytes, filled), true);
      }
      chunk.bytes().get(bytes, filled, Math.min(size, length - filled));
      chunk.release();
      filled += size;
    }
  }

  private static BodyPrefix unknown(BlockingBody source, ByteSize enough)
      throws InterruptedException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(4096);
    while (bytes.size() <= enough.bytes()) {
      Chunk chunk = ClientContent.next(source);
      if (chunk.size() == 0) {
        return new BodyPrefix(bytes.toByteArray(), true);
      }
      byte[] piece = new byte[chunk.size()];
      chunk.bytes().get(piece);
      chunk.release();
      bytes.writeBytes(piece);
    }
    return new BodyPrefix(bytes.toByteArray(), false);
  }
}
