package org.martlet.control.audit.search;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.martlet.common.audit.AuditQuery;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Refused;
import org.martlet.control.audit.AuditConfig;
import org.martlet.control.audit.ProcessAudit;
import org.martlet.control.audit.search.FileSearch.Found;

/// What a process tells about its audit log, to requests that are signed with the cluster's secret:
/// `GET /log/audit-source` has its [Source], and `GET /log/audit` searches its files.
///
/// - Bound: one search at a time, for [#PATIENCE] with the time that it has waited.
/// - Threads: any; never blocks.
public final class AuditPage implements AutoCloseable {
  static final String SOURCE = "/log/audit-source";
  static final String ENTRIES = "/log/audit";
  static final Duration PATIENCE = Duration.ofSeconds(15);

  private final AuditConfig config;
  private final Source source;
  private final Optional<BackendSignature> signature;
  private final ExecutorService reader =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.MINUTES,
          new ArrayBlockingQueue<>(16),
          Thread.ofPlatform().daemon().name("audit-search").factory());

  /// A process, and where its entries go.
  record Source(String process, String host, boolean files, boolean receiver) {}

  /// @param signature empty if requests are not signed; then other processes get no answer
  public AuditPage(AuditConfig config, UUID instance, Optional<BackendSignature> signature) {
    this.signature = signature;
    this.config = config;
    this.source =
        new Source(
            instance.toString(),
            ProcessAudit.hostName(),
            config.files() && config.directory().isPresent(),
            config.receiver().isPresent());
  }

  Source source() {
    return source;
  }

  CompletableFuture<Found> search(AuditQuery query) {
    if (!source.files) {
      return CompletableFuture.completedFuture(new Found(List.of(), "", ""));
    }
    long end = System.nanoTime() + PATIENCE.toNanos();
    FileSearch search = new FileSearch(query, () -> System.nanoTime() - end > 0);
    try {
      return CompletableFuture.supplyAsync(
          () -> search.in(config.directory().orElseThrow(), config.keepFiles()), reader);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.completedFuture(
          new Found(List.of(), "", "too many searches wait for it"));
    }
  }

  /// Returns a handler that answers requests for this page, and passes on all others.
  public HttpHandler before(HttpHandler behind) {
    return server -> {
      Request request = server.request();
      if (!(request.rawPath().equals(SOURCE) || request.rawPath().equals(ENTRIES))
          || signature.isEmpty()
          || !request.method().equals("GET")
          || !request.headers().contains(BackendHeaders.SIGNATURE)) {
        return behind.handle(server);
      }
      try {
        signature.get().check(server);
        return request.rawPath().equals(SOURCE)
            ? CompletableFuture.completedFuture(Response.json(source))
            : search(AuditQuery.parse(request.rawQuery())).thenApply(Response::json);
      } catch (Refused refused) {
        return CompletableFuture.completedFuture(refused.response());
      } catch (IllegalArgumentException e) {
        return CompletableFuture.completedFuture(Response.text(400, e.getMessage() + "\n"));
      }
    };
  }

  @Override
  public void close() {
    reader.shutdownNow();
  }
}
