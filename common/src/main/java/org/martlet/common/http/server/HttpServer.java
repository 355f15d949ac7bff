package org.martlet.common.http.server;

import io.netty.channel.ChannelPipeline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.martlet.common.config.DurationText;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.PeerKey;
import org.martlet.common.http.wire.EventLoops;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A listening HTTP/1.0 and HTTP/1.1 server.
///
/// - The server itself refuses some requests, with a short text, and closes the connection: those
///   that are not HTTP/1.x (400, 505), too large (400, 414), or ambiguously framed (400), and those
///   with a transfer coding other than chunked (501), an unknown expectation (417), or a head that
///   arrives too slowly (408).
/// - If a request has both `Transfer-Encoding: chunked` and `Content-Length`, the chunks count. The
///   handler does not see the length, and the connection is closed after the answer (RFC 9112
///   §6.3).
/// - Threads: [#start] and [#close] block. An [HttpHandler] says where it is called.
public final class HttpServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HttpServer.class);
  private static final Duration CUT = Duration.ofSeconds(1);

  private final ServerState state;
  private final EventLoops loops;
  private final Listeners listeners;
  private final AtomicBoolean closing = new AtomicBoolean();
  private volatile boolean hasGrace = true;

  private HttpServer(ServerState state, EventLoops loops, Listeners listeners) {
    this.state = state;
    this.loops = loops;
    this.listeners = listeners;
  }

  /// Starts a server with the system's clock and without metrics.
  public static HttpServer start(HttpServerConfig config, EventLoops loops, HttpHandler handler)
      throws IOException {
    return start(
        config, loops, handler, ServerMeters.unseen(), RequestLog.NONE, InstantSource.system());
  }

  /// Starts a server that writes no log of its requests.
  public static HttpServer start(
      HttpServerConfig config,
      EventLoops loops,
      HttpHandler handler,
      ServerMeters meters,
      InstantSource clock)
      throws IOException {
    return start(config, loops, handler, meters, RequestLog.NONE, clock);
  }

  /// Starts a server without TLS.
  public static HttpServer start(
      HttpServerConfig config,
      EventLoops loops,
      HttpHandler handler,
      ServerMeters meters,
      RequestLog log,
      InstantSource clock)
      throws IOException {
    return start(config, Optional.empty(), loops, handler, meters, log, clock);
  }

  /// Starts to accept connections.
  ///
  /// - Errors: [IOException] that explains the problem with the address, e.g. that the port is in
  ///   use.
  ///
  /// @param tls the certificate, if the port uses TLS
  public static HttpServer start(
      HttpServerConfig config,
      Optional<ServerTls> tls,
      EventLoops loops,
      HttpHandler handler,
      ServerMeters meters,
      RequestLog log,
      InstantSource clock)
      throws IOException {
    DateHeader date = new DateHeader(clock);
    DiscardBudget discards = new DiscardBudget(DiscardBudget.USUAL);
    return start(
        loops, new ServerState(config, handler, date, loops.heads(), meters, log, discards), tls);
  }

  static HttpServer start(EventLoops loops, ServerState state, Optional<ServerTls> tls)
      throws IOException {
    Listeners listeners = Listeners.open(state.config(), loops, connections(state, tls));
    HttpServer server = new HttpServer(state, loops, listeners);
    state.meters().watch(state);
    return server;
  }

  private static Consumer<ChannelPipeline> connections(ServerState state, Optional<ServerTls> tls) {
    if (tls.isEmpty()) {
      return pipeline -> pipeline.addLast(new ServerConnection(state));
    }
    TlsDoor.Bounds bounds = TlsDoor.Bounds.of(state.config());
    return pipeline -> {
      ServerConnection connection = new ServerConnection(state);
      pipeline.addLast(new TlsDoor(tls.get(), bounds, connection), connection);
    };
  }

  /// Also accepts connections at another port of the same address, over TLS. All limits apply to
  /// both together.
  ///
  /// @param port 0 lets the system choose
  /// @return the bound port
  public int listenAlso(int port, ServerTls tls) throws IOException {
    return listeners.add(port, connections(state, Optional.of(tls)));
  }

  /// Also accepts connections at a port that another process keeps ([KeptPort]), whenever that
  /// process runs.
  ///
  /// @param keeper the Unix socket where that process hands over the port
  /// @return the reason why the port is unavailable now, if it is; does not block
  public Supplier<Optional<String>> listenAlso(Path keeper) {
    return listeners.join(keeper);
  }

  /// Lets clients that have this key turn connections into links.
  ///
  /// @param isOwn whether a `Host` names this server. Else the holder of another server's address
  ///     could pass a challenge on to that server's clients, and be admitted with their proof
  public void acceptLinks(PeerKey key, Predicate<String> isOwn) {
    state.acceptLinks(new ServerState.LinkRule(key, isOwn));
  }

  /// The way in for requests of this process.
  public LocalDoor localDoor() {
    return new LocalDoor(state, state::isLeaving);
  }

  /// The bound port, even if the system chose it.
  public int port() {
    return listeners.port();
  }

  /// The number of open connections.
  public int connections() {
    return state.connectionCount();
  }

  /// The number of requests whose response is not finished.
  public int activeRequests() {
    return state.requestCount();
  }

  /// Stops, in three steps; blocks until the last is done, [#closesWithin] at most.
  ///
  /// 1. Requests are answered as usual, but with `Connection: close`; idle connections stay open
  ///    for the grace. The server accepts no new connections, except for those that have begun.
  ///    Then another process may use the port.
  /// 2. Idle connections are closed when their input was read. Running requests get the configured
  ///    time. New requests on other connections get 503 with `Retry-After`.
  /// 3. All remaining connections are cut off.
  ///
  /// Returns as soon as there are no connections; a second call returns at once.
  @Override
  public void close() {
    if (!closing.compareAndSet(false, true)) {
      return;
    }
    state.leave();
    listeners.close();
    loops.catchUp();
    state.awaitEmpty(hasGrace ? state.config().timeouts().grace() : Duration.ZERO);
    loops.catchUp();
    state.drain();
    state.awaitEmpty(state.config().timeouts().drain());
    int running = state.requestCount();
    if (running > 0) {
      LOG.warn(
          "the server stops, and cuts off the requests that still run: {}. It gives them up to {}"
              + " (drain_timeout of a proxy, drain of a storage server)",
          running,
          DurationText.format(state.config().timeouts().drain()));
    }
    state.closeAll();
    state.awaitEnd(CUT);
  }

  /// Makes a later [#close] end idle connections at once. Running requests keep their time.
  public void skipGrace() {
    hasGrace = false;
  }

  /// Makes a present or later [#close] cut off running requests at once.
  public void hurry() {
    state.hurry();
  }

  /// The longest time that [#close] takes.
  public Duration closesWithin() {
    ServerTimeouts timeouts = state.config().timeouts();
    return timeouts.grace().plus(timeouts.drain()).plus(CUT);
  }
}
