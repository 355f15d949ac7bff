package org.martlet.common.http.client;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Optional;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.PeerKey;
import org.martlet.common.http.Request;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.http.wire.RequestLine;

/// The HTTP client over sockets.
///
/// - Bounds: connections per server and in total, and requests that wait for one. Beyond them, a
///   request fails with [HttpFault.Kind#CONNECT].
/// - If an answer of 300 or above arrives before the whole body was sent, the client stops sending,
///   and does not use the connection again.
public final class NettyHttpClient implements HttpClient {
  private final ClientState state;

  /// A client without metrics.
  public NettyHttpClient(EventLoops loops, HttpClientConfig config) {
    this(loops, config, new SimpleMeterRegistry());
  }

  /// A client that speaks plain HTTP.
  public NettyHttpClient(EventLoops loops, HttpClientConfig config, MeterRegistry meters) {
    this(loops, config, ClientTls.none(), meters);
  }

  public NettyHttpClient(
      EventLoops loops, HttpClientConfig config, ClientTls tls, MeterRegistry meters) {
    this.state = new ClientState(loops, config, tls, Optional.empty());
    Gauge.builder("martlet.http.client.connections", state, ClientState::connectionCount)
        .description("connections to other servers, busy and idle")
        .strongReference(true)
        .register(meters);
  }

  private NettyHttpClient(ClientState state) {
    this.state = state;
  }

  /// For servers outside the cluster. It tries several addresses of a name, and takes a second of
  /// silence for consent (RFC 9110, 10.1.1).
  public static NettyHttpClient toOutside(
      EventLoops loops, HttpClientConfig config, ClientTls tls, Optional<Gateway> gateway) {
    return new NettyHttpClient(
        new ClientState(loops, config, tls, Optional.of(new ClientState.Outside(gateway))));
  }

  @Override
  public Call send(Endpoint to, Request request, Timeouts timeouts) {
    return submit(to, request, timeouts, false);
  }

  @Override
  public Call exchange(Endpoint to, Request request, Timeouts timeouts, PeerKey key) {
    checkLine(request);
    Optional<ClientLink> link =
        LinkCall.suits(request)
            ? state.pool(to).link(LinkCall.laneOf(request)).link(key, timeouts)
            : Optional.empty();
    if (link.isEmpty()) {
      return HttpClient.super.exchange(to, request, timeouts, key);
    }
    LinkCall call = new LinkCall(this, to, request, timeouts, key);
    link.get().submit(call);
    return call;
  }

  @Override
  public Upload open(Endpoint to, Request request, Timeouts timeouts) {
    return submit(to, request, timeouts, true);
  }

  @Override
  public boolean isConnected(Endpoint to) {
    return state.pool(to).isConnected();
  }

  /// The number of open connections, busy and idle.
  public int connections() {
    return state.connectionCount();
  }

  /// Closes all connections; running requests fail with [HttpFault.Kind#ABORTED].
  @Override
  public void close() {
    state.close();
  }

  private ClientCall submit(Endpoint to, Request request, Timeouts timeouts, boolean waits) {
    checkLine(request);
    EndpointPool pool = state.pool(to);
    ClientCall call = new ClientCall(pool, request, timeouts, waits);
    pool.submit(call, false);
    return call;
  }

  private static void checkLine(Request request) {
    if (!RequestLine.isToken(request.method()) || !isTarget(request.target())) {
      request.body().close();
      throw new IllegalArgumentException("not a request line: a method or target is malformed");
    }
  }

  private static boolean isTarget(String target) {
    for (int i = 0; i < target.length(); i++) {
      char c = target.charAt(i);
      if (c <= ' ' || c == 0x7f || c > 0xff) {
        return false;
      }
    }
    return target.startsWith("/") || target.equals("*");
  }
}
