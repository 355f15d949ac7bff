package org.martlet.common.http.client;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.wire.EventLoops;

/// The state that the pools of one client share.
///
/// - Threads: any.
final class ClientState {
  private static final WriteBufferWaterMark WATER_MARK =
      new WriteBufferWaterMark(64 * 1024, 192 * 1024);

  private final EventLoops loops;
  private final HttpClientConfig config;
  private final ClientTls tls;
  private final Optional<Outside> outside;
  private final ConcurrentHashMap<Endpoint, EndpointPool> pools = new ConcurrentHashMap<>();
  private final AtomicInteger connections = new AtomicInteger();
  private volatile boolean closed;

  /// See [NettyHttpClient#toOutside].
  record Outside(Optional<Gateway> gateway) {}

  ClientState(EventLoops loops, HttpClientConfig config, ClientTls tls, Optional<Outside> outside) {
    this.outside = outside;
    this.loops = loops;
    this.config = config;
    this.tls = tls;
  }

  EventLoops loops() {
    return loops;
  }

  HttpClientConfig config() {
    return config;
  }

  ClientTls tls() {
    return tls;
  }

  boolean isToOutside() {
    return outside.isPresent();
  }

  Optional<Gateway> gateway() {
    return outside.flatMap(Outside::gateway);
  }

  int connectionCount() {
    return connections.get();
  }

  EndpointPool pool(Endpoint to) {
    EndpointPool pool = pools.computeIfAbsent(to, key -> new EndpointPool(key, this));
    if (closed) {
      pool.close();
    }
    return pool;
  }

  /// Counts a connection that will be made. If necessary, closes an idle connection to any server.
  boolean connectionAllowed() {
    if (connections.incrementAndGet() <= config.maxTotal()) {
      return true;
    }
    for (EndpointPool pool : pools.values()) {
      if (pool.evict()) {
        return true;
      }
    }
    return false;
  }

  void connectionGone() {
    connections.decrementAndGet();
  }

  /// A bootstrap for connections of that loop.
  Bootstrap bootstrap(EventLoop loop, Duration timeout) {
    return new Bootstrap()
        .group(loop)
        .channel(loops.clientChannel())
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) Math.max(1, timeout.toMillis()))
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.AUTO_READ, false)
        .option(ChannelOption.AUTO_CLOSE, false)
        .option(ChannelOption.ALLOCATOR, loops.allocator())
        .option(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK);
  }

  void close() {
    closed = true;
    pools.values().forEach(EndpointPool::close);
  }
}
