package org.martlet.common.http.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.martlet.common.http.Endpoint;

/// Asks a [Gateway] for a tunnel by `CONNECT`, and then gives the channel to its successor.
///
/// - Threads: the channel's event loop.
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel
final class Tunnel extends SimpleChannelInboundHandler<ByteBuf> {
  private static final int MAX_HEAD = 16 << 10;

  private final String request;
  private final Duration patience;
  private final ChannelHandler successor;
  private final Consumer<String> failure;
  private final StringBuilder head = new StringBuilder();
  private boolean isOver;

  /// @param failure gets the reason, at most once
  Tunnel(
      Gateway gateway,
      Endpoint to,
      Duration patience,
      ChannelHandler successor,
      Consumer<String> failure) {
    this.request =
        "CONNECT %1$s HTTP/1.1\r\nHost: %1$s\r\n%2$s\r\n"
            .formatted(to, gateway.authorizationField());
    this.patience = patience;
    this.successor = successor;
    this.failure = failure;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    ctx.executor()
        .schedule(() -> fail(ctx, "it does not answer"), patience.toNanos(), TimeUnit.NANOSECONDS);
    ctx.writeAndFlush(Unpooled.copiedBuffer(request, ISO_8859_1));
    ctx.read();
  }

  /// In TLS the client speaks first, so nothing follows the head.
  @Override
  protected void channelRead0(ChannelHandlerContext ctx, ByteBuf bytes) {
    head.append(bytes.toString(ISO_8859_1));
    if (head.indexOf("\r\n\r\n") < 0 && head.length() < MAX_HEAD) {
      ctx.read();
    } else if (head.toString().matches("(?s)HTTP/1\\.[01] 2\\d\\d.*\r\n\r\n") && !isOver) {
      isOver = true;
      ctx.pipeline().replace(this, null, successor);
      ctx.channel().read();
    } else {
      fail(
          ctx,
          "it answers " + head.substring(0, Math.min(60, head.length())).split("[^ -~]", 2)[0]);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    fail(ctx, "it closed the connection");
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    fail(ctx, ConnectReason.of(cause));
  }

  private void fail(ChannelHandlerContext ctx, String why) {
    if (!isOver) {
      isOver = true;
      ctx.close();
      failure.accept(why);
    }
  }
}
