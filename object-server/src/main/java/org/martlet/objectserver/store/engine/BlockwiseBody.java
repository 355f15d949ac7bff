package org.martlet.objectserver.store.engine;

import com.google.common.primitives.Ints;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.DiskFault;
import org.martlet.objectserver.store.OpenBody;
import org.martlet.objectserver.store.StoreFault;
import org.martlet.objectserver.volume.BlobReader;
import org.martlet.objectserver.volume.BlockChecksums;
import org.martlet.objectserver.volume.BlockReader;
import org.martlet.objectserver.volume.MalformedRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A body in a blob file, or a long one in a volume. Whole blocks go straight
/// to the reader's buffer. If the reader wants only a part of a block, the verified block is kept
/// for the next read.
sealed class BlockwiseBody implements OpenBody permits BlockwiseOpenObject {
  private static final Logger LOG = LoggerFactory.getLogger(BlockwiseBody.class);
  private static final int BLOCK = BlockChecksums.BLOCK_BYTES;

  private final long size;
  private final BlockReader reader;
  private final BufferPool buffers;
  private final Consumer<IOException> damaged;
  private @Nullable ByteBuffer kept;
  private int keptBlock = -1;
  private boolean closed;

  BlockwiseBody(long size, BlockReader reader, BufferPool buffers, Consumer<IOException> damaged) {
    this.size = size;
    this.reader = reader;
    this.buffers = buffers;
    this.damaged = damaged;
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public int crc32c() {
    return reader.crc32c();
  }

  @Override
  public void expect(long from, long to) {
    reader.expect(from, to);
  }

  @Override
  public int read(long offset, ByteBuffer into) throws StoreFault {
    if (closed) {
      throw new IllegalStateException("the object is closed");
    }
    if (offset < 0 || offset > size()) {
      throw new IndexOutOfBoundsException("offset " + offset + " in " + size() + " bytes");
    }
    int start = into.position();
    try {
      long position = offset;
      while (position < size() && into.hasRemaining()) {
        position += readSome(position, into);
      }
      return into.position() - start;
    } catch (MalformedRecord e) {
      into.position(start);
      damaged.accept(e);
      throw new StoreFault.Damaged(e.getMessage());
    } catch (DiskFault e) {
      into.position(start);
      throw ObjectReads.readFault(e);
    }
  }

  @Override
  public Optional<Unverified> unverified(int firstBlock, int blocks) {
    if (!(reader instanceof BlobReader blob)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new Unverified(blob.path(), Ints.asList(blob.checksums(firstBlock, blocks))));
    } catch (DiskFault | MalformedRecord e) {
      return Optional.empty();
    }
  }

  private int readSome(long position, ByteBuffer into) throws DiskFault, MalformedRecord {
    int block = (int) (position / BLOCK);
    int within = (int) (position % BLOCK);
    if (within == 0 && into.remaining() >= reader.blockLength(block)) {
      int before = into.position();
      reader.readBlocks(block, into);
      giveKept();
      return into.position() - before;
    }
    ByteBuffer bytes = keep(block);
    int length = Math.min(into.remaining(), bytes.limit() - within);
    into.put(into.position(), bytes, within, length);
    into.position(into.position() + length);
    return length;
  }

  private ByteBuffer keep(int block) throws DiskFault, MalformedRecord {
    if (kept == null) {
      kept = buffers.take(BLOCK);
    }
    if (keptBlock != block) {
      keptBlock = -1;
      kept.clear().limit(reader.blockLength(block));
      reader.readBlocks(block, kept);
      kept.flip();
      keptBlock = block;
    }
    return kept;
  }

  /// A reader that continues with whole blocks needs no kept block any more.
  private void giveKept() {
    if (kept != null) {
      buffers.give(kept);
      kept = null;
      keptBlock = -1;
    }
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    giveKept();
    try {
      reader.close();
    } catch (DiskFault e) {
      LOG.warn("closing a blob failed", e);
    }
  }
}
