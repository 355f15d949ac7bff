package org.martlet.common.http.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Pulls a body and writes it to a connection.
///
/// - Back-pressure: the next chunk is pulled only while the channel is writable. If there is no
///   memory to copy a chunk, it is kept and tried again soon; for the owner, this looks like a
///   channel that accepts nothing.
/// - Ends once: with `sent`, with `failed`, or by [#stop]; the body is closed unless it was read to
///   its end.
/// - Threads: the connection's event loop.
@SuppressWarnings("FutureReturnValueIgnored") // the channel tells of failed writes by itself
public final class BodyWriter {
  /// The connection that is written to.
  public interface Owner {
    /// The last byte was passed to the channel, but is not flushed yet.
    void bodySent();

    /// The body failed before its end, so the message cannot be finished.
    void bodyFailed(Throwable cause);

    /// The channel accepts no more (true), or does again.
    void bodyStalled(boolean stalled);

    /// A write failed: the connection is broken.
    void writeFailed(Throwable cause);
  }

  /// Chunks up to this size are copied behind the head or their size line.
  public static final int SMALL = 2048;

  /// How many chunks to write before other connections get their turn.
  private static final int TURN = 16;

  private static final int RETRY_MILLIS = 20;

  private static final Logger LOG = LoggerFactory.getLogger(BodyWriter.class);

  private final ChannelHandlerContext ctx;
  private final Body body;
  private final long framing;
  private final Owner owner;
  private final ChannelFutureListener onWritten;
  private @Nullable ByteBuf head;
  private long left;
  private long sent;
  private boolean afterChunk;
  private boolean running;
  private boolean pulling;
  private boolean stalled;
  private boolean unbegun = true;
  private boolean done;

  /// @param head the head, which is sent in the same write; null if it was sent already
  /// @param framing the announced length, or a constant of [Framing]
  public BodyWriter(
      ChannelHandlerContext ctx, @Nullable ByteBuf head, Body body, long framing, Owner owner) {
    this.ctx = ctx;
    this.head = head;
    this.body = body;
    this.framing = framing;
    this.left = framing;
    this.owner = owner;
    this.onWritten =
        written -> {
          if (!written.isSuccess()) {
            owner.writeFailed(written.cause());
          }
        };
  }

  /// Whether nothing was written yet, not even the head, so that another answer is possible.
  public boolean isUnbegun() {
    return unbegun;
  }

  /// How many bytes of the body were passed to the channel.
  public long sentBytes() {
    return sent;
  }

  /// Continues as far as the body and the channel allow.
  public void run() {
    if (running || pulling || done) {
      return;
    }
    running = true;
    try {
      for (int turn = 0; !done && !pulling; turn++) {
        if (!mayWrite()) {
          return;
        }
        if (turn == TURN) {
          ctx.flush();
          ctx.executor().execute(this::run);
          return;
        }
        pull();
      }
    } catch (RuntimeException | Error e) {
      fail(e);
    } finally {
      running = false;
    }
  }

  /// Ends without calling the owner.
  public void stop() {
    if (end()) {
      body.close();
    }
  }

  private void pull() {
    if (framing == 0) {
      body.close();
      sent();
      return;
    }
    CompletableFuture<Chunk> next = body.next();
    if (next.isDone()) {
      took(next);
      return;
    }
    flushHead();
    ctx.flush();
    pulling = true;
    next.whenComplete((chunk, fault) -> onLoop(next));
  }

  private boolean mayWrite() {
    if (!ctx.channel().isWritable()) {
      ctx.flush();
    }
    boolean stalls = !ctx.channel().isWritable();
    if (done) {
      return false;
    }
    if (stalls != stalled) {
      stalled = stalls;
      owner.bodyStalled(stalls);
    }
    return !stalls;
  }

  private void onLoop(CompletableFuture<Chunk> next) {
    if (ctx.executor().inEventLoop() && !running) {
      resumed(next);
      return;
    }
    try {
      ctx.executor().execute(() -> resumed(next));
    } catch (RejectedExecutionException e) {
      // The loops were shut down, and with them the channel: nobody else frees this.
      release(next);
      body.close();
    }
  }

  private void resumed(CompletableFuture<Chunk> next) {
    pulling = false;
    if (done) {
      release(next);
      return;
    }
    running = true;
    try {
      took(next);
    } catch (RuntimeException | Error e) {
      fail(e);
    } finally {
      running = false;
    }
    run();
  }

  private static void release(CompletableFuture<Chunk> pulled) {
    if (pulled.state() == Future.State.SUCCESS) {
      pulled.resultNow().release();
    }
  }

  private void took(CompletableFuture<Chunk> next) {
    Chunk chunk;
    try {
      chunk = next.join();
    } catch (RuntimeException e) {
      fail(e instanceof CompletionException && e.getCause() != null ? e.getCause() : e);
      return;
    }
    if (done) {
      chunk.release();
    } else if (chunk.size() == 0) {
      ended();
    } else if (framing == Framing.CHUNKED) {
      writeChunk(chunk);
    } else if (framing == Framing.UNTIL_CLOSE) {
      write(chunk, chunk.size());
    } else {
      writeCounted(chunk);
    }
  }

  private void ended() {
    if (framing > 0 && left > 0) {
      fail(new IllegalStateException("a body ended " + left + " bytes before its length"));
      return;
    }
    if (framing == Framing.CHUNKED) {
      writeEnd(body.trailers());
    }
    sent();
  }

  private void writeCounted(Chunk chunk) {
    if (chunk.size() > left) {
      LOG.error("a body is longer than its length of {} bytes: the rest is cut off", framing);
      byte[] last = new byte[(int) left];
      chunk.bytes().get(last);
      chunk.release();
      write(Chunk.of(last), last.length);
      body.close();
      if (pulling) {
        fail(
            new IllegalStateException(
                "there is no memory for the last of a body that is too long"));
      } else {
        sent();
      }
      return;
    }
    left -= chunk.size();
    write(chunk, chunk.size());
  }

  private void sent() {
    flushHead();
    if (end()) {
      owner.bodySent();
    }
  }

  private void writeChunk(Chunk chunk) {
    HeadBuilder line = new HeadBuilder();
    line.text(afterChunk ? "\r\n" : "").text(Integer.toHexString(chunk.size())).text("\r\n");
    afterChunk = true;
    append(line, chunk.size() <= SMALL ? chunk.size() : 0);
    write(chunk, chunk.size());
  }

  private void writeEnd(Headers trailers) {
    HeadBuilder end = new HeadBuilder();
    end.text(afterChunk ? "\r\n0\r\n" : "0\r\n").fields(trailers).text("\r\n");
    append(end, 0);
  }

  private void append(HeadBuilder text, int room) {
    if (head != null && head.maxWritableBytes() < text.length() + room) {
      flushHead();
    }
    if (head == null) {
      head = text.build(ctx.alloc(), room);
    } else {
      text.appendTo(head);
    }
  }

  private void write(Chunk chunk, int size) {
    sent += size;
    if (chunk instanceof PipedChunk piped) {
      flushHead();
      unbegun = false;
      ctx.write(piped.toRegion(ctx.channel())).addListener(onWritten);
      return;
    }
    if (size <= SMALL && head != null && size <= head.maxWritableBytes()) {
      head.writeBytes(chunk.bytes());
      chunk.release();
      return;
    }
    flushHead();
    if (chunk instanceof NettyChunk netty) {
      write(netty.buffer());
      return;
    }
    // A client that reads slowly must not keep the buffers that all others are served from.
    if (chunk instanceof PooledChunk pooled && !pooled.isScarce()) {
      unbegun = false;
      ctx.write(pooled.view())
          .addListener(
              written -> {
                pooled.release();
                if (!written.isSuccess()) {
                  owner.writeFailed(written.cause());
                }
              });
      return;
    }
    copy(chunk);
  }

  private void copy(Chunk chunk) {
    ByteBuf copy = NetworkBuffers.tryBuffer(ctx.alloc(), chunk.size());
    if (copy == null) {
      copyLater(chunk);
      return;
    }
    write(copy.writeBytes(chunk.bytes()));
    chunk.release();
  }

  private void copyLater(Chunk chunk) {
    pulling = true;
    if (!stalled) {
      stalled = true;
      owner.bodyStalled(true);
    }
    ctx.flush();
    ctx.executor().schedule(() -> copyAgain(chunk), RETRY_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void copyAgain(Chunk chunk) {
    pulling = false;
    if (done) {
      chunk.release();
    } else {
      copy(chunk);
      run();
    }
  }

  private void flushHead() {
    ByteBuf buffer = head;
    if (buffer != null) {
      head = null;
      write(buffer);
    }
  }

  private void write(ByteBuf buffer) {
    unbegun = false;
    ctx.write(buffer).addListener(onWritten);
  }

  private void fail(Throwable cause) {
    if (end()) {
      body.close();
      owner.bodyFailed(cause);
    }
  }

  private boolean end() {
    if (done) {
      return false;
    }
    done = true;
    ByteBuf unsent = head;
    head = null;
    if (unsent != null) {
      unsent.release();
    }
    if (stalled) {
      stalled = false;
      owner.bodyStalled(false);
    }
    return true;
  }
}
