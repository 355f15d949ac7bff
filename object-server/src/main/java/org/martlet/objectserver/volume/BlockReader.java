package org.martlet.objectserver.volume;

import java.nio.ByteBuffer;
import org.martlet.common.disk.DiskFault;

/// Reads one body, whole blocks at a time, each verified.
///
/// - Threads: one at a time; blocks.
public interface BlockReader extends AutoCloseable {
  /// The size of one block: 64 KiB, except for the last one.
  int blockLength(int block);

  /// Of the whole body.
  int crc32c();

  /// A hint: these bytes of the body will be read next, in order.
  default void expect(long from, long to) {}

  /// Reads and verifies whole blocks, as many as fit into the buffer.
  ///
  /// @param into is advanced by the bytes read; must have room for at least the first block
  /// @throws MalformedRecord if any of them is damaged: do not use the buffer's content then
  void readBlocks(int first, ByteBuffer into) throws DiskFault, MalformedRecord;

  @Override
  void close() throws DiskFault;
}
