package org.martlet.common.http.server;

import com.google.common.collect.ImmutableSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.wire.RequestLine;
import org.martlet.common.runtime.Readiness;

/// Answers `GET /ready`: 200 `ready`, or 503 with a line for each reason why the process should get
/// no requests now. Needs no signature and no token. A query can name a stricter check, such as
/// `/ready?cluster`; one that this process does not know is ignored.
///
/// `GET /healthcheck` shows that the process works. The handler behind this answers it, unless an
/// operator has created a certain file: then the answer is 503 `DISABLED BY FILE`, as in Swift, and
/// `/ready` says the same.
///
/// MinIO's paths answer like `/ready`. Its `live` does so only until the process has been ready
/// once: scripts take it for the end of the start, and platforms for a reason to restart. Some
/// scripts ignore its status, so during the start its response waits for a while.
///
/// - Threads: any; looks for the file on the executor. After [#PATIENCE], the disk counts as hung,
///   and the last result is used.
public final class HealthPage {
  private static final String LIVE = "/healthcheck";
  private static final String READY = "/ready";
  private static final String MINIO_LIVE = "/minio/health/live";

  /// Without a query: `?maintenance=true` asks whether the machine may stop.
  public static final ImmutableSet<String> OF_MINIO =
      ImmutableSet.of(
          MINIO_LIVE, "/minio/health/ready", "/minio/health/cluster", "/minio/health/cluster/read");

  private static final String DISABLED = "DISABLED BY FILE";
  static final Duration PATIENCE = Duration.ofSeconds(1);
  private static final int LOOKS_AT_START = 50;
  private static final long MILLIS_BETWEEN_LOOKS = 200;

  private final Readiness readiness;
  private final Optional<Path> disablingFile;
  private final Executor executor;
  private final AtomicReference<CompletableFuture<Boolean>> look =
      new AtomicReference<>(CompletableFuture.completedFuture(false));
  private final Map<String, Check> checks = new ConcurrentHashMap<>();
  private volatile boolean lastSeen;
  private volatile boolean wasReady;

  /// A further condition for a process that is ready.
  @FunctionalInterface
  public interface Check {
    /// The reasons why it is not met. Must not block.
    CompletableFuture<List<String>> whyNot();
  }

  /// Whether a request asks for the health of the process. Everybody gets an answer to this.
  static boolean isAsked(RequestLine line) {
    return line.target().equals(READY)
        || line.target().startsWith(READY + "?")
        || line.target().equals(LIVE);
  }

  /// @param disablingFile while it exists, both answers are 503
  /// @param executor gets one task at a time, which may block on the disk for ever
  public HealthPage(Readiness readiness, Optional<Path> disablingFile, Executor executor) {
    this.readiness = readiness;
    this.disablingFile = disablingFile;
    this.executor = executor;
  }

  /// Serves a check at `/ready?NAME`.
  public void add(String name, Check check) {
    checks.put(name, check);
  }

  /// Returns a handler that answers requests for this page, and passes on all others.
  public HttpHandler before(HttpHandler behind) {
    return server -> {
      Request request = server.request();
      String path = request.rawPath();
      boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
      if (reads && (path.equals(READY) || OF_MINIO.contains(request.target()))) {
        return started(path.equals(MINIO_LIVE) ? LOOKS_AT_START : 0)
            .thenCompose(any -> disabled())
            .thenCompose(disabled -> ready(request, disabled));
      }
      if (reads && path.equals(LIVE) && disablingFile.isPresent()) {
        return disabled()
            .thenCompose(
                disabled ->
                    disabled
                        ? CompletableFuture.completedFuture(answer(request, 503, DISABLED))
                        : behind.handle(server));
      }
      return behind.handle(server);
    };
  }

  /// Whether the process has become ready, after so many further looks at most.
  private CompletableFuture<Boolean> started(int looks) {
    if (looks == 0 || wasReady || readiness.whyNot().isEmpty()) {
      return CompletableFuture.completedFuture(looks > 0);
    }
    return new CompletableFuture<Integer>()
        .completeOnTimeout(looks - 1, MILLIS_BETWEEN_LOOKS, TimeUnit.MILLISECONDS)
        .thenCompose(this::started);
  }

  private CompletableFuture<Boolean> disabled() {
    return disablingFile
        .map(file -> isThere(file).copy())
        .orElseGet(() -> CompletableFuture.completedFuture(false))
        .completeOnTimeout(lastSeen, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
  }

  /// One look-up for all callers at the same time.
  private CompletableFuture<Boolean> isThere(Path file) {
    CompletableFuture<Boolean> before = look.get();
    if (!before.isDone()) {
      return before;
    }
    CompletableFuture<Boolean> next = new CompletableFuture<>();
    if (!look.compareAndSet(before, next)) {
      return look.get();
    }
    executor.execute(
        () -> {
          lastSeen = Files.exists(file);
          next.complete(lastSeen);
        });
    return next;
  }

  private CompletableFuture<Response> ready(Request request, boolean disabled) {
    if (disabled) {
      return CompletableFuture.completedFuture(answer(request, 503, DISABLED));
    }
    List<String> reasons =
        wasReady && request.target().equals(MINIO_LIVE) ? List.of() : readiness.whyNot();
    if (reasons.isEmpty()) {
      wasReady = true;
    }
    Check check = checks.get(request.rawQuery());
    return reasons.isEmpty() && check != null
        ? check.whyNot().thenApply(further -> ready(request, further))
        : CompletableFuture.completedFuture(ready(request, reasons));
  }

  private static Response ready(Request request, List<String> reasons) {
    return reasons.isEmpty()
        ? answer(request, 200, "ready\n")
        : answer(request, 503, String.join("\n", reasons) + "\n");
  }

  private static Response answer(Request request, int status, String text) {
    Response response = Response.text(status, text);
    if (!request.method().equals("HEAD")) {
      return response;
    }
    response.headers().set("Content-Length", Long.toString(response.body().length()));
    return Response.empty(status, response.headers());
  }
}
