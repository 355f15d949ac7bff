package org.martlet.objectserver.volume;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.disk.DiskKind;

/// Writes one blob file.
///
/// - Durability: the body is volatile until [#finish] returns.
/// - Threads: one at a time; blocks.
public final class BlobAppender implements AutoCloseable {
  /// After this many bytes, the data is synced. Otherwise, a large body would fill the page cache,
  /// and a slow device would need so many seconds for the final sync that it counts as hung.
  private static final long FORCE_BYTES = 32L << 20;

  /// The device stores pieces of this size while the next ones arrive. Otherwise it would be idle
  /// until a sync, and the network during it.
  private static final long WRITEBACK_BYTES = 2L << 20;

  /// Each piece costs a seek if the disk has other work.
  private static final long WRITEBACK_BYTES_OF_HDD = 8L << 20;

  private final BlobFiles files;
  private final long id;
  private final long piece;
  private final DiskFile file;
  private final BlockChecksums checksums = new BlockChecksums();
  private long forced;
  private long writtenBack;

  public BlobAppender(BlobFiles files, long id, DiskKind kind) throws IOException {
    this.piece = kind == DiskKind.HDD ? WRITEBACK_BYTES_OF_HDD : WRITEBACK_BYTES;
    this.files = files;
    this.id = id;
    this.file = files.create(id);
  }

  public long id() {
    return id;
  }

  /// Bytes of body written so far.
  public long size() {
    return checksums.size();
  }

  /// Appends the remaining bytes of the buffers, and advances them.
  public void append(ByteBuffer... chunks) throws DiskFault {
    long position = checksums.size();
    for (ByteBuffer chunk : chunks) {
      checksums.update(chunk);
    }
    file.write(chunks, position);
    for (; size() - writtenBack >= piece; writtenBack += piece) {
      file.beginWriteback(writtenBack, piece);
    }
    if (checksums.size() - forced >= FORCE_BYTES) {
      file.force(false);
      forced = checksums.size();
    }
  }

  /// Writes the footer, and makes the file and its directory entry durable.
  public BodyChecksums finish() throws IOException {
    BodyChecksums result = checksums.finish();
    file.write(BlobFooter.encode(id, result), result.size());
    file.force(true);
    files.syncEntry(id);
    return result;
  }

  /// Releases the file, but does not delete it.
  @Override
  public void close() throws DiskFault {
    file.close();
  }
}
