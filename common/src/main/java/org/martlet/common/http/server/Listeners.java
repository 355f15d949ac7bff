package org.martlet.common.http.server;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.unix.FileDescriptor;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.martlet.common.http.wire.EventLoops;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// All sockets on which one server accepts connections: its own ports, which it may share with
/// other processes, and ports that another process keeps.
///
/// - Threads: any; [#open] and [#close] block.
@SuppressWarnings("FutureReturnValueIgnored") // channels tell of failures by themselves
final class Listeners {
  private static final Logger LOG = LoggerFactory.getLogger(Listeners.class);
  private static final int BACKLOG = 4096;
  private static final WriteBufferWaterMark WATER_MARK =
      new WriteBufferWaterMark(64 * 1024, 192 * 1024);

  private final ServerBootstrap bootstrap;
  private final EventLoops loops;
  private final boolean shares;
  private final Port first;
  private final List<Port> own = new CopyOnWriteArrayList<>();
  private final List<KeptPort> kept = new CopyOnWriteArrayList<>();

  private Listeners(ServerBootstrap bootstrap, EventLoops loops, boolean shares, Port first) {
    this.bootstrap = bootstrap;
    this.loops = loops;
    this.shares = shares;
    this.first = first;
    own.add(first);
  }

  /// A port of this server's own.
  private record Port(Listener listener, Optional<SharedPort> sharing) {
    int number() {
      return listener.address().getPort();
    }
  }

  /// Starts to accept connections.
  ///
  /// @param connections adds the handlers of each connection
  /// @throws IOException that explains the problem with the address
  static Listeners open(
      HttpServerConfig config, EventLoops loops, Consumer<ChannelPipeline> connections)
      throws IOException {
    ServerBootstrap bootstrap = bootstrap(loops, connections);
    InetSocketAddress address = new InetSocketAddress(config.host(), config.port());
    Port first = port(bootstrap, loops, config.sharedPort(), address);
    OpenFiles.ofThisProcess()
        .tooFewFor(first.number(), config.maxConnections())
        .ifPresent(warning -> LOG.warn("{}", warning));
    return new Listeners(bootstrap, loops, config.sharedPort(), first);
  }

  /// Also accepts connections at another port of the same address.
  ///
  /// @return its number
  int add(int port, Consumer<ChannelPipeline> connections) throws IOException {
    InetSocketAddress address =
        new InetSocketAddress(first.listener().address().getAddress(), port);
    Port added = port(bootstrap(loops, connections), loops, shares, address);
    own.add(added);
    return added.number();
  }

  private static Port port(
      ServerBootstrap bootstrap, EventLoops loops, boolean shares, InetSocketAddress address)
      throws IOException {
    if (!shares) {
      return new Port(
          bind(bootstrap.clone().channel(loops.serverChannel()), address), Optional.empty());
    }
    if (!loops.usesEpoll()) {
      throw new IOException(
          "port " + address.getPort() + " cannot be shared: that needs Linux and its epoll");
    }
    Optional<FileDescriptor> given = SharedPort.ask(loops, address);
    Listener listener =
        given.isPresent()
            ? adopt(bootstrap, given.get())
            : bind(
                bootstrap
                    .clone()
                    .channel(loops.serverChannel())
                    .option(EpollChannelOption.SO_REUSEPORT, true),
                address);
    return new Port(listener, SharedPort.offer(loops, listener));
  }

  int port() {
    return first.number();
  }

  /// See [HttpServer#listenAlso].
  Supplier<Optional<String>> join(Path keeper) {
    KeptPort port = KeptPort.join(loops, keeper, socket -> adopt(bootstrap, socket));
    kept.add(port);
    return port::whyNot;
  }

  /// Accepts the connections that have begun, then no more.
  void close() {
    own.forEach(port -> port.sharing().ifPresent(SharedPort::close));
    own.forEach(port -> port.listener().close());
    kept.forEach(KeptPort::close);
    own.forEach(port -> port.listener().closed().awaitUninterruptibly());
    kept.forEach(KeptPort::awaitClosed);
  }

  private static ServerBootstrap bootstrap(
      EventLoops loops, Consumer<ChannelPipeline> connections) {
    return new ServerBootstrap()
        .group(loops.group())
        .option(ChannelOption.SO_REUSEADDR, true)
        .option(ChannelOption.SO_BACKLOG, BACKLOG)
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childOption(ChannelOption.AUTO_READ, false)
        .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
        .childOption(ChannelOption.ALLOCATOR, loops.allocator())
        .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
        .childHandler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel channel) {
                connections.accept(channel.pipeline());
              }
            });
  }

  /// Accepts connections at a socket that is already listening; does not block.
  private static Listener adopt(ServerBootstrap bootstrap, FileDescriptor socket) {
    ChannelFuture registered =
        bootstrap
            .clone()
            .channelFactory(() -> new EpollServerSocketChannel(socket.intValue()))
            .option(ChannelOption.AUTO_READ, false)
            .register();
    Channel channel = registered.channel();
    Listener listener = new Listener(channel);
    listener.share();
    // This must wait for the bootstrap's own handler, which a task of the loop adds.
    registered.addListener(
        done -> {
          if (done.isSuccess()) {
            channel.eventLoop().execute(() -> channel.config().setAutoRead(true));
          }
        });
    return listener;
  }

  /// Binds a socket to an address.
  ///
  /// @param bootstrap makes the channel
  static Listener bind(ServerBootstrap bootstrap, InetSocketAddress address) throws IOException {
    if (address.isUnresolved()) {
      throw new IOException("there is no address for the name " + address.getHostString());
    }
    ChannelFuture bound = bootstrap.bind(address).awaitUninterruptibly();
    if (bound.isSuccess()) {
      return new Listener(bound.channel());
    }
    Throwable cause = bound.cause();
    String where = "port " + address.getPort() + " on " + address.getHostString();
    if (String.valueOf(cause.getMessage()).contains("in use")) {
      throw new BindException(where + " is in use");
    }
    throw new IOException("cannot listen on " + where + ": " + cause.getMessage(), cause);
  }
}
