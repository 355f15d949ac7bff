package org.martlet.common.http.wire;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import org.martlet.common.http.Chunk;

/// A chunk in a reference-counted buffer.
///
/// @param buffer its readable bytes are those of the chunk
record NettyChunk(ByteBuf buffer) implements Chunk {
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
    buffer.retain();
    return new NettyChunk(buffer.duplicate());
  }

  @Override
  public void release() {
    buffer.release();
  }

  @Override
  public Chunk slice(int offset, int length) {
    return new NettyChunk(buffer.slice(buffer.readerIndex() + offset, length).retain());
  }
}
