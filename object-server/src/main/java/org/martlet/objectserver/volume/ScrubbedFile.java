package org.martlet.objectserver.volume;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.runtime.DirectMemory;

/// A file that is read once, from front to back, in large pieces. No byte is read twice, and none
/// stays in the page cache, which the index needs.
///
/// Threads: one; blocks.
final class ScrubbedFile implements AutoCloseable {
  static final int PIECE = 256 << 10;
  private static final long DROP_BYTES = 16 << 20;

  private final DiskFile file;
  private final long end;
  private final ReadPace pace;
  private ByteBuffer buffer;

  /// The offset of the buffer's first byte.
  private long start;

  private long droppedTo;

  /// Below this offset, a whole piece could not be read.
  private long faultyTo;

  /// @param file stays open when this is closed
  /// @param end nothing is read from here on
  /// @param buffer a larger one replaces it if necessary
  ScrubbedFile(DiskFile file, long end, ByteBuffer buffer, ReadPace pace) {
    this.file = file;
    this.end = end;
    this.buffer = buffer.clear().limit(0);
    this.pace = pace;
  }

  /// @param offset not below that of the call before
  /// @return a view that is valid until the next call; shorter only at the end
  ByteBuffer at(long offset, int length) throws IOException {
    long until = Math.min(offset + length, end);
    if (until > start + buffer.limit()) {
      moveTo(offset, length);
      fill(until);
    }
    int from = (int) Math.min(offset - start, buffer.limit());
    return buffer.slice(from, Math.min(length, buffer.limit() - from));
  }

  /// Keeps what the buffer has from this offset on, and makes room for the length.
  private void moveTo(long offset, int length) {
    buffer.position((int) Math.min(offset - start, buffer.limit()));
    buffer =
        buffer.capacity() < length
            ? DirectMemory.orHeap(Math.ceilDiv(length, PIECE) * PIECE).put(buffer)
            : buffer.compact();
    buffer.flip();
    start = offset;
    if (start - droppedTo >= DROP_BYTES) {
      // From 0, because the kernel keeps a large page that lies only partly in the range.
      file.dropCached(0, start);
      droppedTo = start;
    }
  }

  private void fill(long until) throws IOException {
    boolean hasMore = true;
    while (hasMore && start + buffer.limit() < until) {
      long from = start + buffer.limit();
      long to = Math.min(from + PIECE, Math.min(end, start + buffer.capacity()));
      try {
        hasMore = read(from, from < faultyTo ? Math.min(to, until) : to);
      } catch (DiskFault e) {
        if (from < faultyTo || to <= until) {
          throw e;
        }
        // The fault may be in the part that was only read ahead.
        faultyTo = to;
      }
    }
  }

  /// @return false at the end of the file
  private boolean read(long from, long to) throws IOException {
    int length = (int) (to - from);
    int held = buffer.limit();
    pace.bytes(length);
    int read = file.read(buffer.duplicate().limit(held + length).position(held), from);
    buffer.limit(held + read);
    return read == length;
  }

  /// The buffer, for the next file.
  ByteBuffer buffer() {
    return buffer;
  }

  @Override
  public void close() {
    file.dropCached(0, end);
  }
}
