package org.martlet.objectserver.store;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// A body as it was when it was opened: later mutations do not change it.
///
/// - Threads: one at a time; [#read] blocks on the device.
public interface OpenBody extends AutoCloseable {
  /// Bytes of the body; 0 for a tombstone or a coded record.
  long size();

  /// CRC-32C of the whole body as it was stored.
  int crc32c();

  /// Whether the whole body is in memory already, and uses memory until this is closed.
  default boolean isInMemory() {
    return false;
  }

  /// A hint: these bytes will be read next, in order. Whoever takes them from the [#unverified]
  /// file repeats it for each piece.
  default void expect(long from, long to) {}

  /// Copies bytes of the body into the buffer: as many as the buffer has room for, or the body
  /// still has. Each block of 64 KiB is verified first.
  ///
  /// Reads that begin at a multiple of 64 KiB, into a direct buffer with room for a block, need no
  /// extra copy.
  ///
  /// @param offset 0 to [#size]
  /// @return the number of copied bytes: 0 only at the end of the body, or if there is no room
  /// @throws StoreFault.Damaged if a block is not what was stored: the object has been quarantined
  int read(long offset, ByteBuffer into) throws StoreFault;

  /// A file that begins with the body, for a reader that verifies what it gets.
  ///
  /// @param checksums the CRC-32C of some blocks of 64 KiB
  record Unverified(Path file, List<Integer> checksums) {}

  /// Empty if the body has no file of its own, or its checksums cannot be read: [#read] then tells
  /// why.
  default Optional<Unverified> unverified(int firstBlock, int blocks) {
    return Optional.empty();
  }

  /// Releases the file or buffer; idempotent.
  @Override
  void close();
}
