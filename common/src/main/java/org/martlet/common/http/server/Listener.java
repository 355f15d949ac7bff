package org.martlet.common.http.server;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.unix.FileDescriptor;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A socket on which a server accepts connections. None is lost when it is closed.
///
/// The kernel completes connections before a server accepts them, and resets the waiting ones when
/// the socket is closed. So the waiting connections are accepted first, while no new one can begin.
/// If other processes have the same socket, it stays open for new connections, and they accept
/// them.
///
/// - Threads: the channel's event loop; [#close] any.
@SuppressWarnings("FutureReturnValueIgnored") // the channel tells of failures by itself
final class Listener extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(Listener.class);

  /// If a handshake has begun, its last packet arrives within this time.
  private static final int PASS_MILLIS = 5;

  /// If other processes allow new connections, there may always be another one.
  private static final int MAX_PASSES = 40;

  /// After a failure; otherwise the waiting connection would cause the next one at once.
  private static final int PAUSE_SECONDS = 1;

  private final Channel channel;

  /// Asked for now, since that loads a library, which takes a file.
  private final OpenFiles files = OpenFiles.ofThisProcess();

  private volatile boolean shared;
  private boolean tookSome;

  Listener(Channel channel) {
    this.channel = channel;
    channel.pipeline().addFirst(this);
  }

  /// The socket, for another process, which may keep it from now on.
  FileDescriptor share() {
    shared = true;
    return ((EpollServerSocketChannel) channel).fd();
  }

  /// Completes when the socket is closed.
  ChannelFuture closed() {
    return channel.closeFuture();
  }

  InetSocketAddress address() {
    return (InetSocketAddress) channel.localAddress();
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object connection) {
    tookSome = true;
    // Its descriptor may be that of a socket whose last event is still to come in this batch.
    ctx.executor().execute(() -> ctx.fireChannelRead(connection));
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    LOG.warn("new connections at {} must wait: {}", channel.localAddress(), files.explain(cause));
    if (channel.config().isAutoRead()) {
      channel.config().setAutoRead(false);
      channel
          .eventLoop()
          .schedule(() -> channel.config().setAutoRead(true), PAUSE_SECONDS, TimeUnit.SECONDS);
    }
  }

  /// Like [#close], but for the case that all processes with the socket close it now.
  void closeForGood() {
    shared = false;
    close();
  }

  /// Accepts the waiting connections, then closes; does not block.
  void close() {
    channel
        .eventLoop()
        .execute(
            () -> {
              if (!shared) {
                NewConnections.refuse(channel);
              }
              pass(MAX_PASSES);
            });
  }

  /// The event loop accepts waiting connections before it runs scheduled tasks.
  private void pass(int left) {
    tookSome = false;
    channel
        .eventLoop()
        .schedule(
            () -> {
              if (tookSome && left > 0) {
                pass(left - 1);
              } else {
                channel.close();
              }
            },
            PASS_MILLIS,
            TimeUnit.MILLISECONDS);
  }
}
