package org.martlet.objectserver.volume;

import java.nio.ByteBuffer;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.runtime.DirectMemory;

/// A window on a file that moves forward. It reads ahead, so that small neighbouring records cost
/// one read. Behind a large record it reads little, so that it skips the body of the next.
///
/// Threads: one.
final class ScanWindow {
  private static final int READ_AHEAD = 64 * 1024;
  private static final int LARGE_RECORD = 16 * 1024;
  private static final int USUAL_HEAD = 4 * 1024;

  private final DiskFile file;
  private ByteBuffer buffer = DirectMemory.orHeap(READ_AHEAD).limit(0);
  private long start;
  private long lastAsked;

  ScanWindow(DiskFile file) {
    this.file = file;
  }

  /// The bytes from this offset on.
  ///
  /// @return a view that is valid until the next call. It can be longer than `length`, and is
  ///     shorter only at the end of the file
  ByteBuffer at(long offset, int length) throws DiskFault {
    if (offset < start || offset + length > start + buffer.limit()) {
      fill(offset, length);
    }
    lastAsked = offset;
    int from = (int) (offset - start);
    return buffer.slice(from, buffer.limit() - from);
  }

  private void fill(long offset, int length) throws DiskFault {
    if (buffer.capacity() < length) {
      buffer = DirectMemory.orHeap(length);
    }
    buffer.limit(0);
    start = offset;
    int ahead =
        offset - lastAsked < LARGE_RECORD ? buffer.capacity() : Math.max(length, USUAL_HEAD);
    try {
      read(offset, ahead);
    } catch (DiskFault e) {
      // The fault may be in the part that was only read ahead, and that nobody needs.
      if (length >= ahead) {
        throw e;
      }
      read(offset, length);
    }
  }

  private void read(long offset, int length) throws DiskFault {
    ByteBuffer target = buffer.duplicate().clear().limit(length);
    file.read(target, offset);
    buffer.limit(target.position());
  }
}
