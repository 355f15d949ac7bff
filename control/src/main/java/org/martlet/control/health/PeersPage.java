package org.martlet.control.health;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Refused;
import org.martlet.common.ring.Ring;
import org.martlet.control.cluster.Cluster;

/// Tells how this process sees the cluster, and keeps its reservation to stop. All requests are
/// signed; see `docs/internals/protocol/monitoring.md`. Without signatures, the page does not
/// exist.
///
/// - Threads: any; never blocks.
public final class PeersPage {
  static final String PATH = "/recon/martlet/peers";
  static final String RESERVATION = "/health/reservation";

  /// In the query: no other server is probed.
  static final String SERVER = "server";

  /// A reservation ends with the process, or after this time.
  static final Duration RESERVED = Duration.ofMinutes(2);

  private final Supplier<List<Quorum>> quorums;
  private final Reach reach;
  private final BackendSignature signature;
  private final boolean signs;
  private final Ticker ticker;
  private volatile OptionalLong reservedAt = OptionalLong.empty();

  /// @param unreached the reasons, by server
  /// @param rings by name the versions in use, the present one first
  record Peers(Map<String, String> unreached, Map<String, List<Long>> rings, boolean reserved) {}

  public PeersPage(Cluster cluster, Reach reach, BackendSignature signature, Ticker ticker) {
    this.quorums = () -> Quorum.of(cluster);
    this.reach = reach;
    this.signature = signature;
    this.signs = cluster.signs();
    this.ticker = ticker;
  }

  /// Returns a handler that answers requests for this page, and passes on all others.
  public HttpHandler before(HttpHandler behind) {
    return server -> {
      Request request = server.request();
      // Without a signature, the path may be that of a client's object.
      boolean mine =
          signs
              && (request.rawPath().equals(PATH) || request.rawPath().equals(RESERVATION))
              && request.headers().contains(BackendHeaders.SIGNATURE);
      if (!mine) {
        return behind.handle(server);
      }
      try {
        signature.check(server);
        return answer(request);
      } catch (Refused refused) {
        return CompletableFuture.completedFuture(refused.response());
      }
    };
  }

  CompletableFuture<Response> answer(Request request) {
    if (request.rawPath().equals(PATH)) {
      if (!request.method().equals("GET")) {
        throw notAllowed("GET");
      }
      String only = QueryString.parse(request.rawQuery()).get(SERVER);
      return (only == null ? reach.unreached() : reach.unreached(only)).thenApply(this::report);
    }
    reservedAt =
        switch (request.method()) {
          case "PUT" -> OptionalLong.of(ticker.read());
          case "DELETE" -> OptionalLong.empty();
          default -> throw notAllowed("PUT, DELETE");
        };
    return CompletableFuture.completedFuture(Response.empty(204));
  }

  /// Why a platform should send its clients to others; empty unless this process has leave to stop.
  public List<String> whyLeaving() {
    return isReserved() ? List.of("leaving: it is reserved to stop") : List.of();
  }

  private boolean isReserved() {
    return reservedAt.stream().anyMatch(since -> ticker.read() - since < RESERVED.toNanos());
  }

  private static Refused notAllowed(String allowed) {
    return new Refused(405, "The method is not allowed here", Headers.of("Allow", allowed));
  }

  private Response report(Map<Endpoint, String> unreached) {
    Map<String, String> faults = new LinkedHashMap<>();
    unreached.forEach((server, fault) -> faults.put(server.toString(), fault));
    Map<String, List<Long>> rings = new LinkedHashMap<>();
    quorums.get().forEach(one -> rings.put(one.name(), one.versions().map(Ring::version).toList()));
    return Response.json(new Peers(faults, rings, isReserved()));
  }
}
