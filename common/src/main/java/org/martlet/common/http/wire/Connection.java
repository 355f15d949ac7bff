package org.martlet.common.http.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.HttpFault;

/// The common part of both ends of a connection: input that is read only if somebody needs it.
///
/// - Invariant: while nobody needs input, at most one read is in memory; after the peer has closed
///   its side, [#MAX_HELD] and one read.
/// - If there is no memory for input, a connection tries again every [#RETRY_MILLIS], and its peer
///   waits meanwhile. After [#MAX_TRIES], it reports a fault to the reader of the input.
/// - Threads: the connection's event loop.
@SuppressWarnings("FutureReturnValueIgnored") // the channel tells of failed writes by itself
public abstract class Connection extends ChannelInboundHandlerAdapter {
  /// With this many bytes of input, nothing more is read, whatever the socket has.
  private static final int MAX_HELD = 128 * 1024;

  private static final int RETRY_MILLIS = 20;

  /// Together, these take five seconds.
  private static final int MAX_TRIES = 250;

  private final HeadBuilder heads = new HeadBuilder();
  private @Nullable ChannelHandlerContext context;
  private @Nullable Input input;
  private @Nullable Connection successor;
  private boolean reading;
  private boolean inRead;
  private boolean flushDue;
  private boolean waitsForMemory;
  private boolean stopped;
  private boolean gone;
  private int triesWithoutMemory;

  /// There is new input, or it has ended: process it.
  protected abstract void process();

  /// Whether more input is needed now.
  protected abstract boolean wantsRead();

  /// The channel accepts output again, or no more.
  protected abstract void writabilityChanged();

  /// The channel is closed; called once.
  protected abstract void closed(Throwable cause);

  /// The peer closed its side but not yet the connection.
  protected abstract void inputEnded();

  /// There has been no memory for input for a long time; more attempts follow.
  protected abstract void starved(HttpFault fault);

  public final ChannelHandlerContext ctx() {
    if (context == null) {
      throw new IllegalStateException("the connection has no channel yet");
    }
    return context;
  }

  public final Channel channel() {
    return ctx().channel();
  }

  public final EventExecutor executor() {
    return ctx().executor();
  }

  public final Input input() {
    if (input == null) {
      throw new IllegalStateException("the connection has no channel yet");
    }
    return input;
  }

  public final HeadBuilder heads() {
    return heads;
  }

  /// Requests input from the channel, if it is needed and was not requested yet.
  public final void readIfWanted() {
    if (reading || input().hasEnded() || !wantsRead()) {
      return;
    }
    reading = true;
    if (stopped) {
      stopped = false;
      registerAnew();
    } else {
      ctx().read();
    }
  }

  /// Requests input after a read was interrupted.
  ///
  /// If the peer has closed its side, Netty waits for no event of the channel, removes it from
  /// epoll, and does not notice this at the next read: it would close the connection with unread
  /// input. Output that was waiting is tried again, because no event would trigger it any more.
  private void registerAnew() {
    Channel channel = channel();
    EventLoop loop = channel.eventLoop();
    channel
        .deregister()
        .addListener(
            left ->
                loop.register(channel)
                    .addListener(
                        back -> {
                          if (back.isSuccess()) {
                            ctx().flush().read();
                          } else {
                            channelInactive(ctx());
                          }
                        }));
  }

  /// Gives the channel to another protocol. For this connection, that is as if it were closed.
  /// There must be no input left.
  protected final void handOver(Connection next) {
    successor = next;
    channel().pipeline().replace(this, null, next);
    channelInactive(ctx());
    next.channelActive(next.ctx());
  }

  /// Netty goes on asking the channel's first connection.
  private boolean holdsEnough() {
    return successor == null ? input().readable() >= MAX_HELD : successor.holdsEnough();
  }

  /// Flushes after the present events.
  public final void flushSoon() {
    if (inRead) {
      flushDue = true;
    } else {
      ctx().flush();
    }
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    context = ctx;
    input = new Input(ctx.alloc());
    ctx.channel().config().setMessageSizeEstimator(PipedChunk.SIZES);
    ctx.channel()
        .config()
        .setRecvByteBufAllocator(new PacedReads(this::holdsEnough, NetworkBuffers::arePlenty));
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    readIfWanted();
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (!(message instanceof ByteBuf bytes)) {
      ReferenceCountUtil.release(message);
      return;
    }
    inRead = true;
    triesWithoutMemory = 0;
    input().add(bytes);
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    reading = false;
    inRead = true;
    try {
      process();
    } finally {
      inRead = false;
    }
    if (flushDue) {
      flushDue = false;
      ctx.flush();
    }
    readIfWanted();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    writabilityChanged();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    boolean ended =
        event instanceof ChannelInputShutdownEvent
            || (event instanceof SslCloseCompletionEvent goodbye && goodbye.isSuccess());
    if (ended && !input().hasEnded()) {
      input().end();
      inputEnded();
    }
  }

  /// The TLS handler of this connection; null for plain HTTP.
  protected final @Nullable SslHandler tls() {
    return channel().pipeline().get(SslHandler.class);
  }

  /// Closes without TLS's message for a regular end, so that the peer can see that something is
  /// missing.
  protected final void cut() {
    SslHandler tls = tls();
    if (tls == null) {
      ctx().close();
    } else {
      channel().pipeline().context(tls).close();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    if (gone) {
      return;
    }
    gone = true;
    inRead = false;
    input().end();
    closed(new HttpFault(HttpFault.Kind.CLOSED, "the connection was closed"));
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    if (cause instanceof NoBuffer) {
      stopped = true;
      readLater();
    } else if (cause instanceof PacedReads.Enough) {
      stopped = true;
    } else {
      abort(cause);
    }
  }

  /// There was no memory for input: stops requesting it, because the loop would try without a
  /// pause, and requests it again soon.
  private void readLater() {
    channel().config().setAutoRead(true).setAutoRead(false);
    reading = true;
    if (!waitsForMemory) {
      waitsForMemory = true;
      executor().schedule(this::readAgain, RETRY_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void readAgain() {
    waitsForMemory = false;
    reading = false;
    if (++triesWithoutMemory % MAX_TRIES == 0 && channel().isActive()) {
      starved(new HttpFault(HttpFault.Kind.EXHAUSTED, "there is no memory to read into"));
    }
    readIfWanted();
  }

  /// Closes at once because of a fault.
  public void abort(Throwable cause) {
    ctx().close();
  }
}
