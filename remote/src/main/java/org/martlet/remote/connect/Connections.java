package org.martlet.remote.connect;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.MessageLimits;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.client.ClientTls;
import org.martlet.common.http.client.Gateway;
import org.martlet.common.http.client.HttpClientConfig;
import org.martlet.common.http.client.NettyHttpClient;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.identity.OutgoingProxy;
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.wire.Transport;

/// The kept connections to all remotes, apart from those between the cluster's servers. Remotes
/// share a pool only if they have the same URL and authorities, so a dead one blocks no other.
///
/// - Threads: any.
public final class Connections implements AutoCloseable {
  public static final Timeouts TIMEOUTS =
      new Timeouts(Duration.ofSeconds(5), Duration.ofSeconds(45), Duration.ofSeconds(30));

  /// Amazon closes idle connections after about 20 seconds.
  private static final HttpClientConfig POOL =
      new HttpClientConfig(
          512, 256, 1024, 1024, Duration.ofSeconds(15), MessageLimits.DEFAULT, 65_536);

  private final EventLoops loops;
  private final Timeouts timeouts;
  private final OutgoingProxy.Choice proxies;
  private final Cache<Pool, HttpClient> clients =
      CacheBuilder.newBuilder()
          .maximumSize(256)
          .<Pool, HttpClient>removalListener(
              gone -> Objects.requireNonNull(gone.getValue()).close())
          .build();

  private record Pool(String url, Optional<String> ca, Optional<OutgoingProxy> proxy) {}

  public Connections(EventLoops loops, Timeouts timeouts, OutgoingProxy.Choice proxies) {
    this.proxies = proxies;
    this.loops = loops;
    this.timeouts = timeouts;
  }

  public Connector connector(InstantSource clock) {
    return new Connector(this::transport, clock, Thread::sleep);
  }

  public Transport transport(RemoteAccess access) {
    return (server, request) ->
        Transport.over(client(access, server), timeouts).send(server, request);
  }

  private HttpClient client(RemoteAccess access, URI server) throws HttpFault {
    try {
      Optional<OutgoingProxy> proxy = proxies.to(server);
      return clients.get(
          new Pool(access.url(), access.ca(), proxy),
          () ->
              NettyHttpClient.toOutside(
                  loops,
                  POOL,
                  ClientTls.trusting(access.authorities()),
                  proxy.map(Connections::gateway)));
    } catch (ExecutionException e) {
      throw HttpFault.of(e);
    } catch (IOException e) {
      throw new HttpFault(HttpFault.Kind.CONNECT, String.valueOf(e.getMessage()), e);
    }
  }

  private static Gateway gateway(OutgoingProxy proxy) {
    return new Gateway(
        new Endpoint(proxy.address().getHost(), proxy.address().getPort()), proxy.authorization());
  }

  @Override
  public void close() {
    clients.invalidateAll();
  }
}
