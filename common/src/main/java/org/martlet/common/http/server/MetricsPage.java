package org.martlet.common.http.server;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import org.martlet.common.config.Secret;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.runtime.FatalErrors;
import org.martlet.common.runtime.Metrics;

/// Answers `GET /metrics` with the process's metrics for Prometheus, and passes all other requests
/// on. The series that name an account or a bucket need a bearer token; the others need nothing.
///
/// - Bound: [#AT_ONCE] requests at once, each until its page is sent; more get 503.
/// - Threads: any; the meters are read on a virtual thread, because there are thousands of them.
public final class MetricsPage implements HttpHandler {
  static final int AT_ONCE = 4;

  private static final String BEARER = "Bearer ";
  private static final Pattern NAMING_SERIES =
      Pattern.compile("(?md)^[^{\n]*\\{(.*,)?(account|bucket)=\".*\n");

  private final Metrics metrics;
  private final Optional<Secret> token;
  private final Semaphore readers = new Semaphore(AT_ONCE);
  private final HttpHandler behind;

  /// @param token empty if nobody gets the names
  public MetricsPage(Metrics metrics, Optional<Secret> token, HttpHandler behind) {
    this.metrics = metrics;
    this.token = token;
    this.behind = behind;
  }

  /// Stands behind this page on a port that has no other.
  public static CompletableFuture<Response> notFound(ServerRequest server) {
    return CompletableFuture.completedFuture(Response.text(404, "Here is GET /metrics only.\n"));
  }

  @Override
  public CompletableFuture<Response> handle(ServerRequest server) {
    Request request = server.request();
    if (!request.method().equals("GET") || !request.target().equals("/metrics")) {
      return behind.handle(server);
    }
    String given = request.headers().getOr("Authorization", "");
    boolean hasToken =
        token.isPresent() && given.regionMatches(true, 0, BEARER, 0, BEARER.length());
    if (hasToken && !isToken(given.substring(BEARER.length()).strip())) {
      Response refusal = Response.text(401, "The token is not health.metrics_token.\n");
      refusal.headers().set("WWW-Authenticate", "Bearer");
      return CompletableFuture.completedFuture(refusal);
    }
    if (!readers.tryAcquire()) {
      return CompletableFuture.completedFuture(Response.text(503, "Others read the metrics.\n"));
    }
    CompletableFuture<Response> answer = new CompletableFuture<>();
    Thread.ofVirtual().name("metrics").start(() -> read(answer, hasToken));
    return answer;
  }

  private boolean isToken(String given) {
    return MessageDigest.isEqual(
        given.getBytes(StandardCharsets.UTF_8),
        token.orElseThrow().reveal().getBytes(StandardCharsets.UTF_8));
  }

  private void read(CompletableFuture<Response> answer, boolean withNames) {
    Body page;
    try {
      String all = metrics.scrape();
      String text = withNames ? all : NAMING_SERIES.matcher(all).replaceAll("");
      page = Bodies.sliced(text.getBytes(StandardCharsets.UTF_8), readers::release);
    } catch (RuntimeException | Error e) {
      readers.release();
      answer.completeExceptionally(e);
      FatalErrors.passOn(e);
      return;
    }
    answer.complete(new Response(200, Headers.of("Content-Type", Metrics.CONTENT_TYPE), page));
  }
}
