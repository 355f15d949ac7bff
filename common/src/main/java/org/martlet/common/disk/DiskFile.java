package org.martlet.common.disk;

import java.nio.ByteBuffer;
import java.nio.file.Path;

/// One open file. Every position is a byte offset from the start of the file.
///
/// - Threads: reads from any threads at the same time; writes one after the other. The caller must
///   make sure that nobody uses a file that is being closed: this throws an
///   [IllegalStateException].
/// - Errors: after a [DiskFault] from a write or a force, all content that was not forced before is
///   unknown. If a second force succeeds, that does not mean that the content is stored.
public interface DiskFile extends AutoCloseable {
  Path path();

  /// Reads until the buffer is full or the file ends.
  ///
  /// @return the bytes read: less than the buffer had room for only at the end of the file, 0 at or
  ///     past it
  int read(ByteBuffer into, long position) throws DiskFault;

  /// Writes all remaining bytes of the buffers, in order, beginning at the position. If that is
  /// past the end, there are zeros in between. Volatile until [#force].
  ///
  /// After a fault, any part may have been written.
  void write(ByteBuffer[] from, long position) throws DiskFault;

  /// Writes everything that remains in the buffer.
  default void write(ByteBuffer from, long position) throws DiskFault {
    write(new ByteBuffer[] {from}, position);
  }

  /// Lets the device begin to store a written range, so that [#force] has less to wait for. This is
  /// a hint: it makes nothing durable, and only [#force] reports faults.
  default void beginWriteback(long position, long length) {}

  /// Lets the device begin to read a range into the page cache, in one sweep. This is a hint.
  default void prefetch(long position, long length) {}

  /// Lets the system forget a range that was read, and will not be read again soon. This is a hint.
  default void dropCached(long position, long length) {}

  /// Returns when everything that was written, and the size, is on stable storage.
  ///
  /// @param metadata also times and permissions (`fsync`); without, `fdatasync`
  void force(boolean metadata) throws DiskFault;

  /// Shortens the file to a size that is not larger than the present one. Volatile until [#force].
  void truncate(long size) throws DiskFault;

  /// The length in bytes.
  long size() throws DiskFault;

  /// Releases the handle, without a force. A second close does nothing.
  @Override
  void close() throws DiskFault;
}
