package org.martlet.proxyserver;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.proxyserver.auth.operator.ClusterSignature;
import org.martlet.proxyserver.front.Healthcheck;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Holds the requests of clients while a server stores its first key and buckets. SDKs repeat a
/// request after a 503, but not after a 403 or a 404.
///
/// The requests that store them pass: those with the cluster's signature or a borrowed key. Whoever
/// forges one gains only an earlier refusal.
///
/// - Threads: any; never blocks.
///
/// @param admits whether a request would get its final answer by now
public record StartGate(Predicate<Request> admits, Duration patience) {
  public static final StartGate OPEN = new StartGate(any -> true);

  private static final Logger LOG = LoggerFactory.getLogger(StartGate.class);
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(10);
  private static final String REFUSAL =
      "<Error><Code>ServiceUnavailable</Code><Message>The server is starting: try again.</Message></Error>";

  public StartGate(Predicate<Request> admits) {
    this(admits, Duration.ofSeconds(20));
  }

  public HttpHandler before(HttpHandler behind) {
    return server ->
        admits.test(server.request()) || passes(server.request())
            ? behind.handle(server)
            : hold(server, behind, patience.dividedBy(BETWEEN_LOOKS));
  }

  private static boolean passes(Request request) {
    return request.headers().contains(ClusterSignature.HEADER)
        || request.headers().getOr("Authorization", "").contains(" Credential=.")
        || request.rawPath().equals(Healthcheck.PATH)
        || request.rawPath().equals("/info");
  }

  private CompletableFuture<Response> hold(ServerRequest server, HttpHandler behind, long looks) {
    if (admits.test(server.request())) {
      return behind.handle(server);
    }
    if (looks == 0 || server.wasCutOff()) {
      LOG.warn("503 for a client: the first key and buckets are not stored yet");
      Response refusal = Response.text(503, REFUSAL);
      refusal.headers().set("Content-Type", "application/xml").set("Retry-After", "1");
      return CompletableFuture.completedFuture(refusal);
    }
    return new CompletableFuture<Long>()
        .completeOnTimeout(looks - 1, BETWEEN_LOOKS.toMillis(), TimeUnit.MILLISECONDS)
        .thenCompose(left -> hold(server, behind, left));
  }
}
