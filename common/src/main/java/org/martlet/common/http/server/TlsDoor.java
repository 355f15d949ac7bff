package org.martlet.common.http.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandler;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Comes before a server's connection until it is known whether the client uses TLS, which its
/// first byte shows, and until the handshake is complete. Then it removes itself, and the
/// connection begins.
///
/// - Bounds: [Bounds]. It closes connections that do not finish in time, and those beyond the
///   limit.
/// - Threads: the connection's event loop.
@SuppressWarnings("FutureReturnValueIgnored") // the channel tells of failures by itself
final class TlsDoor extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(TlsDoor.class);

  /// The type of a TLS client's first record. No HTTP method begins with this byte.
  private static final int HANDSHAKE = 0x16;

  private static final long GOODBYE_MILLIS = 500;

  private final ServerTls tls;
  private final Bounds bounds;
  private final ServerConnection connection;
  private @Nullable ScheduledFuture<?> late;
  private boolean entered;
  private boolean decided;

  /// The limits for clients that have not sent anything yet.
  ///
  /// @param most connections in that state; others can still use the remaining places
  /// @param time for each
  /// @param open the present number
  record Bounds(int most, Duration time, AtomicInteger open) {
    private static final Duration USUAL = Duration.ofSeconds(10);

    static Bounds of(HttpServerConfig config) {
      Duration head = config.timeouts().head();
      return new Bounds(
          Math.max(1, config.maxConnections() / 2),
          head.compareTo(USUAL) < 0 ? head : USUAL,
          new AtomicInteger());
    }
  }

  TlsDoor(ServerTls tls, Bounds bounds, ServerConnection connection) {
    this.tls = tls;
    this.bounds = bounds;
    this.connection = connection;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    entered = true;
    if (bounds.open.incrementAndGet() > bounds.most) {
      giveUp(ctx, "there are too many that have not finished");
      return;
    }
    connection.arrive();
    late =
        ctx.executor()
            .schedule(
                () -> giveUp(ctx, "it takes too long"),
                bounds.time.toNanos(),
                TimeUnit.NANOSECONDS);
    ctx.read();
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) throws Exception {
    ByteBuf bytes = (ByteBuf) message;
    if (decided || !bytes.isReadable()) {
      bytes.release();
      return;
    }
    decided = true;
    if (bytes.getUnsignedByte(bytes.readerIndex()) == HANDSHAKE) {
      ChannelInboundHandler handler =
          tls.hasSeveral()
              ? new CertificateChoice(name -> handler(tls.forName(name), ctx))
              : handler(tls, ctx);
      ctx.pipeline().addBefore(ctx.name(), null, handler);
      handler.channelRead(ctx.pipeline().context(handler), bytes);
    } else {
      connection.speaksPlain(tls.takesPlain());
      begin(ctx);
      ctx.fireChannelRead(bytes);
    }
  }

  private static SslHandler handler(ServerTls shown, ChannelHandlerContext ctx) {
    SslHandler handler = shown.handler(ctx.alloc());
    handler.setHandshakeTimeout(0, TimeUnit.MILLISECONDS);
    handler.setCloseNotifyFlushTimeoutMillis(GOODBYE_MILLIS);
    return handler;
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof SslHandshakeCompletionEvent handshake) {
      if (handshake.isSuccess()) {
        connection.speaksTls();
        begin(ctx);
      } else {
        giveUp(ctx, String.valueOf(handshake.cause().getMessage()));
      }
    } else if (event instanceof ChannelInputShutdownEvent) {
      ctx.close();
    }
  }

  private void begin(ChannelHandlerContext ctx) {
    ctx.pipeline().remove(this);
    ctx.fireChannelActive();
  }

  /// Does not forward this, because the connection has not begun; the TLS handler requests more
  /// data itself.
  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {}

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    giveUp(ctx, String.valueOf(cause.getMessage()));
  }

  private void giveUp(ChannelHandlerContext ctx, String why) {
    if (entered) {
      tls.handshakeFailed();
      LOG.debug("TLS with {} is given up: {}", ctx.channel().remoteAddress(), why);
    }
    leave();
    ctx.close();
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    leave();
    ctx.fireChannelInactive();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    leave();
  }

  private void leave() {
    if (entered) {
      entered = false;
      bounds.open.decrementAndGet();
    }
    if (late != null) {
      late.cancel(false);
      late = null;
    }
  }
}
