package org.martlet.common.http.server;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.AbstractSniHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Waits for the name that a client asks for (SNI), and then hands over to the handler for it.
final class CertificateChoice extends AbstractSniHandler<SslHandler> {
  private static final int MAX_HELLO_BYTES = 64 << 10;

  private final Function<String, SslHandler> handlers;

  /// @param handlers by the name in lower case, which is empty if the client asks for none
  CertificateChoice(Function<String, SslHandler> handlers) {
    // The door limits the time.
    super(MAX_HELLO_BYTES, 0);
    this.handlers = handlers;
  }

  @Override
  protected Future<SslHandler> lookup(ChannelHandlerContext ctx, @Nullable String name) {
    return ctx.executor().newSucceededFuture(handlers.apply(name == null ? "" : name));
  }

  @Override
  protected void onLookupComplete(
      ChannelHandlerContext ctx, @Nullable String name, Future<SslHandler> chosen) {
    ctx.pipeline().replace(this, null, chosen.getNow());
  }
}
