package org.martlet.common.http.wire;

import io.netty.channel.Channel;
import io.netty.channel.DefaultMessageSizeEstimator;
import io.netty.channel.FileRegion;
import io.netty.channel.MessageSizeEstimator;
import io.netty.channel.unix.UnixChannel;
import io.netty.util.AbstractReferenceCounted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import org.martlet.common.http.Chunk;
import org.martlet.common.runtime.Pipes;

/// Bytes that are in the kernel, and can only be sent: in the answer to a request that
/// [org.martlet.common.http.ServerRequest#takesPipes].
public final class PipedChunk implements Chunk {
  /// Netty counts nothing for a region, so a channel would take any number of them.
  static final MessageSizeEstimator SIZES =
      () -> {
        MessageSizeEstimator.Handle usual = DefaultMessageSizeEstimator.DEFAULT.newHandle();
        return message -> message instanceof Region region ? region.size : usual.size(message);
      };

  private final Pipes.Pipe pipe;
  private final int size;

  /// Takes the ownership of the pipe.
  public PipedChunk(Pipes.Pipe pipe) {
    this.pipe = pipe;
    this.size = pipe.held();
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public ByteBuffer bytes() {
    throw new IllegalStateException("the bytes of a pipe cannot be looked at");
  }

  @Override
  public Chunk retain() {
    throw new IllegalStateException("a pipe has one owner");
  }

  @Override
  public void release() {
    pipe.release();
  }

  /// What to write to the channel; it takes the ownership.
  FileRegion toRegion(Channel channel) {
    return new Region(pipe, size, ((UnixChannel) channel).fd().intValue());
  }

  private static final class Region extends AbstractReferenceCounted implements FileRegion {
    private final Pipes.Pipe pipe;
    private final int size;
    private final int socket;

    Region(Pipes.Pipe pipe, int size, int socket) {
      this.pipe = pipe;
      this.size = size;
      this.socket = socket;
    }

    @Override
    public long transferTo(WritableByteChannel target, long position) throws IOException {
      return pipe.sendTo(socket);
    }

    @Override
    public long position() {
      return 0;
    }

    @Override
    public long count() {
      return size;
    }

    @Override
    public long transferred() {
      return (long) size - pipe.held();
    }

    @Override
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // only Netty calls it
    public long transfered() {
      return transferred();
    }

    @Override
    protected void deallocate() {
      pipe.release();
    }

    @Override
    public FileRegion retain() {
      super.retain();
      return this;
    }

    @Override
    public FileRegion retain(int increment) {
      super.retain(increment);
      return this;
    }

    @Override
    public FileRegion touch() {
      return this;
    }

    @Override
    public FileRegion touch(Object hint) {
      return this;
    }
  }
}
