package org.martlet.control.recon;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Refused;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.storageservice.keystore.KeyWatch;
import tools.jackson.databind.json.JsonMapper;

/// Tells operators how a proxy is: `GET /recon/martlet/proxy`, signed with the cluster's secret,
/// because everybody can reach the port of a proxy. The answer has `instance`, `version`,
/// `started`, `time`, `clients`, which are [ClientFigures], `majorities`, which older releases
/// lack, `continued`: when the proxy last went on without a majority, or null, and `encryption`.
///
/// - Threads: any.
public final class ProxyPage {
  /// The path of the requests.
  public static final String PATH = "/recon/martlet/proxy";

  private final ReconContext.Instance instance;
  private final MeterRegistry registry;
  private final Supplier<Optional<KeyWatch.Report>> keys;
  private final BackendSignature signature;
  private final InstantSource clock;
  private final JsonMapper json = JsonMapper.builder().build();

  private record Answer(
      String instance,
      String version,
      String started,
      String time,
      ClientFigures clients,
      boolean majorities,
      @Nullable String continued,
      KeyWatch.@Nullable Report encryption) {}

  /// @param registry with the proxy's requests
  /// @param keys empty while the proxy starts
  public ProxyPage(
      ReconContext.Instance instance,
      MeterRegistry registry,
      Supplier<Optional<KeyWatch.Report>> keys,
      BackendSignature signature,
      InstantSource clock) {
    this.instance = instance;
    this.registry = registry;
    this.keys = keys;
    this.signature = signature;
    this.clock = clock;
  }

  /// Returns a handler that answers requests for this page, and passes on all others.
  public HttpHandler before(HttpHandler behind) {
    return server -> {
      Request request = server.request();
      boolean mine =
          request.rawPath().equals(PATH)
              && request.method().equals("GET")
              && request.headers().contains(BackendHeaders.SIGNATURE);
      if (!mine) {
        return behind.handle(server);
      }
      try {
        signature.check(server);
        return CompletableFuture.completedFuture(answer());
      } catch (Refused refused) {
        return CompletableFuture.completedFuture(refused.response());
      }
    };
  }

  private @Nullable String continued() {
    @Nullable Gauge last = registry.find("martlet.proxy.without.majority.last").gauge();
    return last != null && last.value() > 0
        ? Instant.ofEpochSecond((long) last.value()).toString()
        : null;
  }

  private Response answer() {
    Answer answer =
        new Answer(
            instance.id().toString(),
            instance.version(),
            instance.started().toString(),
            clock.instant().toString(),
            ClientFigures.of(registry),
            true,
            continued(),
            keys.get().orElse(null));
    return new Response(
        200,
        Headers.of("Content-Type", "application/json"),
        Body.of(json.writeValueAsBytes(answer)));
  }
}
