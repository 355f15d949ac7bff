package org.martlet.common.http.link;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.wire.BadMessage;
import org.martlet.common.http.wire.Connection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What both ends of a link do: cut the input into frames, and send all frames of one turn of the
/// loop with one system call.
///
/// Whatever goes wrong, the link is closed. The client then sends its open requests as HTTP.
///
/// - Threads: the connection's event loop, except for [#onLoop].
@SuppressWarnings("FutureReturnValueIgnored") // the channel tells of failed writes by itself
public abstract class LinkEnd extends Connection {
  private static final Logger LOG = LoggerFactory.getLogger(LinkEnd.class);

  /// The longest frame of a peer that is not admitted.
  private static final int MAX_FIRST_FRAME = 128;

  private static final int BATCH_BYTES = 16 << 10;

  private final FrameCodec codec = new FrameCodec();
  private final byte[] length = new byte[Integer.BYTES];

  /// What is being received: [#length], or the frame after it.
  private byte[] arriving = length;

  private boolean isInFrame;
  private int arrived;
  private @Nullable ByteBuf batch;

  /// Whether the first frames have been exchanged.
  protected abstract boolean isAdmitted();

  /// @param bytes its length
  protected abstract void received(Frame frame, int bytes) throws BadMessage;

  /// Runs a task on the loop; false if that is shut down.
  protected final boolean onLoop(Runnable task) {
    try {
      executor().execute(task);
      return true;
    } catch (RejectedExecutionException e) {
      return false;
    }
  }

  protected final long now() {
    return executor().ticker().nanoTime();
  }

  /// Copies a frame, and sends it when the loop has run the tasks that wait now.
  protected final void send(Frame frame) {
    try {
      ByteBuffer head = codec.head(frame);
      room(head.remaining() + frame.body().size())
          .writeBytes(head)
          .writeBytes(frame.body().bytes());
    } catch (RuntimeException | OutOfMemoryError e) {
      // The peer would number the names of later frames differently.
      abort(e);
    }
  }

  private ByteBuf room(int bytes) {
    ByteBuf begun = batch;
    if (begun != null && begun.writableBytes() >= bytes) {
      return begun;
    }
    ByteBuf next = ctx().alloc().directBuffer(Math.max(bytes, BATCH_BYTES));
    batch = next;
    if (begun != null) {
      ctx().write(begun, ctx().voidPromise());
    } else if (!onLoop(this::flush)) {
      batch = null;
      next.release();
      throw new IllegalStateException("the event loop is shut down");
    }
    return next;
  }

  private void flush() {
    ByteBuf last = batch;
    batch = null;
    if (last != null) {
      ctx().writeAndFlush(last, ctx().voidPromise());
    }
  }

  /// Sends what waits, as far as the socket takes it at once, and closes.
  protected final void close() {
    flush();
    ctx().close();
  }

  @Override
  protected final void process() {
    try {
      while (channel().isActive() && input().readable() > 0) {
        arrived += input().read(arriving, arrived, arriving.length - arrived);
        if (arrived == arriving.length) {
          takeArrived();
        }
      }
    } catch (BadMessage e) {
      LOG.warn("closing the link with {}: {}", channel().remoteAddress(), e.reason());
      close();
    }
  }

  private void takeArrived() throws BadMessage {
    byte[] whole = arriving;
    arrived = 0;
    if (isInFrame) {
      arriving = length;
      isInFrame = false;
      received(codec.decode(whole), whole.length);
      return;
    }
    int bytes = ByteBuffer.wrap(length).getInt();
    if (bytes <= 0 || bytes > (isAdmitted() ? FrameCodec.MAX_FRAME : MAX_FIRST_FRAME)) {
      throw new BadMessage("a frame of " + Integer.toUnsignedLong(bytes) + " bytes");
    }
    arriving = new byte[bytes];
    isInFrame = true;
  }

  @Override
  protected final void inputEnded() {
    process();
    close();
  }

  @Override
  protected final void starved(HttpFault fault) {
    close();
  }

  @Override
  protected final void writabilityChanged() {
    readIfWanted();
  }
}
