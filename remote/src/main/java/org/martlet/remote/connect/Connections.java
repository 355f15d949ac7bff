package org.martlet.remote.connect;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.MessageLimits;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.client.ClientTls;
import org.martlet.common.http.client.HttpClientConfig;
import org.martlet.common.http.client.NettyHttpClient;
import org.martlet.common.http.wire.EventLoops;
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
  private final Cache<Pool, HttpClient> clients =
      CacheBuilder.newBuilder()
          .maximumSize(256)
          .<Pool, HttpClient>removalListener(
              gone -> Objects.requireNonNull(gone.getValue()).close())
          .build();

  private record Pool(String url, Optional<String> ca) {}

  public Connections(EventLoops loops, Timeouts timeouts) {
    this.loops = loops;
    this.timeouts = timeouts;
  }

  public Connector connector(InstantSource clock) {
    return new Connector(this::transport, clock, Thread::sleep);
  }

  public Transport transport(RemoteAccess access) {
    return (server, request) -> Transport.over(client(access), timeouts).send(server, request);
  }

  private HttpClient client(RemoteAccess access) throws HttpFault {
    try {
      return clients.get(
          new Pool(access.url(), access.ca()),
          () ->
              new NettyHttpClient(
                  loops,
                  POOL,
                  ClientTls.trusting(access.authorities()),
                  new SimpleMeterRegistry()));
    } catch (ExecutionException e) {
      throw HttpFault.of(e);
    }
  }

  @Override
  public void close() {
    clients.invalidateAll();
  }
}
