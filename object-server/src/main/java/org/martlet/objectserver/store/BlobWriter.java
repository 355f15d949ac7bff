package org.martlet.objectserver.store;

import java.nio.ByteBuffer;

/// A body that is being written to its own file.
///
/// - Durability: nothing is durable before [#finish]. If the writer is closed and its body was not
///   stored, the file is deleted, at the latest when the device is next opened.
/// - Threads: one at a time; blocks on the device.
public interface BlobWriter extends AutoCloseable {
  /// Appends all bytes that remain in the buffers; they may be reused on return.
  void write(ByteBuffer... chunks) throws StoreFault;

  /// Bytes written so far.
  long size();

  /// Writes the checksums and makes the file durable.
  ///
  /// @return the body to submit in a mutation, before this writer is closed
  NewBody finish() throws StoreFault;

  /// Gives up the file unless a mutation that carries its body was submitted; idempotent.
  @Override
  void close();
}
