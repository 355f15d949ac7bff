package org.martlet.control.recon;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Refused;
import org.martlet.storageservice.keystore.KeyWatch;
import org.martlet.storageservice.seal.SealCheck;

/// Tells operators how a proxy is: `GET /recon/martlet/proxy`, signed with the cluster's secret,
/// because everybody can reach the port of a proxy.
///
/// - Threads: any.
public final class ProxyPage {
  /// The path of the requests.
  public static final String PATH = "/recon/martlet/proxy";

  private final ReconContext.Instance instance;
  private final MeterRegistry registry;
  private final Supplier<Optional<KeyWatch.Report>> keys;
  private final Supplier<CompletableFuture<List<SealCheck.Finding>>> seals;
  private final BackendSignature signature;
  private final InstantSource clock;

  /// @param instance identifies the process
  /// @param continued when the proxy last went on without a majority; null if it has not
  /// @param encryption null while it starts
  /// @param unreadable the stored credentials that it cannot unseal
  public record Report(
      String instance,
      String version,
      @Nullable Instant started,
      @Nullable Instant time,
      @Nullable ClientFigures clients,
      @Nullable Instant continued,
      KeyWatch.@Nullable Report encryption,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) @OrEmpty List<SealCheck.Finding> unreadable) {}

  /// @param registry with the proxy's requests
  /// @param keys empty while the proxy starts
  public ProxyPage(
      ReconContext.Instance instance,
      MeterRegistry registry,
      Supplier<Optional<KeyWatch.Report>> keys,
      Supplier<CompletableFuture<List<SealCheck.Finding>>> seals,
      BackendSignature signature,
      InstantSource clock) {
    this.instance = instance;
    this.registry = registry;
    this.keys = keys;
    this.seals = seals;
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
        return seals.get().thenApply(this::answer);
      } catch (Refused refused) {
        return CompletableFuture.completedFuture(refused.response());
      }
    };
  }

  private @Nullable Instant continued() {
    @Nullable Gauge last = registry.find("martlet.proxy.without.majority.last").gauge();
    return last != null && last.value() > 0 ? Instant.ofEpochSecond((long) last.value()) : null;
  }

  private Response answer(List<SealCheck.Finding> unreadable) {
    return Response.json(
        new Report(
            instance.id().toString(),
            instance.version(),
            instance.started(),
            clock.instant(),
            ClientFigures.of(registry),
            continued(),
            keys.get().orElse(null),
            unreadable));
  }
}
