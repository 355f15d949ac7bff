package org.martlet.common.http.wire;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import org.martlet.common.http.Chunk;

/// A filled buffer of a [BufferPool]. It counts its owners, and the last one returns its bytes to
/// the pool's budget.
final class PooledChunk implements Chunk {
  private final BufferPool pool;
  private final ByteBuf buffer;
  private final int units;
  private final AtomicInteger owners;

  PooledChunk(BufferPool pool, ByteBuf buffer, int units) {
    this(pool, buffer, units, new AtomicInteger(1));
  }

  private PooledChunk(BufferPool pool, ByteBuf buffer, int units, AtomicInteger owners) {
    this.owners = owners;
    this.pool = pool;
    this.buffer = buffer;
    this.units = units;
  }

  /// The bytes to write; valid as long as this chunk.
  ByteBuf view() {
    return buffer.retainedDuplicate();
  }

  /// Whether its pool needs the memory back soon.
  boolean isScarce() {
    return pool.isScarce();
  }

  @Override
  public int size() {
    return buffer.readableBytes();
  }

  @Override
  public ByteBuffer bytes() {
    return buffer.nioBuffer().asReadOnlyBuffer();
  }

  @Override
  public Chunk retain() {
    if (owners.getAndUpdate(n -> n == 0 ? 0 : n + 1) == 0) {
      throw new IllegalStateException("a chunk is retained after its release");
    }
    return this;
  }

  @Override
  public void release() {
    int before = owners.getAndUpdate(n -> n == 0 ? 0 : n - 1);
    if (before == 0) {
      throw new IllegalStateException("a chunk is released twice");
    }
    if (before == 1) {
      buffer.release();
      pool.giveBack(units);
    }
  }

  @Override
  public Chunk slice(int offset, int length) {
    return new PooledChunk(pool, buffer.slice(buffer.readerIndex() + offset, length), units, owners)
        .retain();
  }
}
