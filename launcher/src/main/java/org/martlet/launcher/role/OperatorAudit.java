package org.martlet.launcher.role;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.martlet.common.audit.AuditEntry;
import org.martlet.common.audit.AuditEntry.Field;
import org.martlet.common.audit.AuditLog;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.control.audit.OperatorName;
import org.martlet.control.bench.BenchPage;
import org.martlet.control.device.DevicePage;
import org.martlet.control.jobs.JobsPage;
import org.martlet.control.jobs.Steering;
import org.martlet.control.log.LogPage;
import org.martlet.control.rotation.RotationPage;
import org.martlet.control.witness.ClockWatch;

/// Records the requests by which commands change the cluster, in front of the pages that answer
/// them.
///
/// - Threads: any; never blocks.
final class OperatorAudit {
  private static final int MAX_REASON = 4096;

  /// @param path ends with a slash if the name of a resource follows
  private record Route(String method, String path, String action) {
    boolean takes(Request request) {
      if (!request.method().equals(method) || !request.target().startsWith(path)) {
        return false;
      }
      // The path of an object has more parts, also on a device that is named like a page.
      String rest = request.rawPath().substring(path.length());
      return path.endsWith("/") ? !rest.contains("/") : rest.isEmpty();
    }
  }

  private static final Route COPY = new Route("PUT", "/cluster.layout/copy", "cluster:Push");

  private static final List<Route> OF_ALL =
      List.of(
          new Route("PUT", "/rings/", "ring:Push"),
          new Route("PUT", "/cluster.layout", "cluster:Change"),
          COPY,
          new Route("POST", LogPage.PATH, "log:SetLevel"),
          new Route("POST", Steering.Act.PAUSE.path(), "job:Pause"),
          new Route("POST", Steering.Act.RESUME.path(), "job:Resume"),
          new Route("POST", Steering.Act.RATE.path(), "job:SetRate"));

  private static final List<Route> OF_STORAGE =
      Stream.concat(
              OF_ALL.stream(),
              Stream.of(
                  new Route("POST", "/join", "cluster:Join"),
                  new Route("POST", RotationPage.PATH, "cluster:Rotate"),
                  new Route("POST", BenchPage.DISKS, "bench:Disks"),
                  new Route("POST", BenchPage.LINK, "bench:Link"),
                  new Route("POST", DevicePage.OPEN, "device:Open"),
                  new Route("POST", DevicePage.CLOSE, "device:Close"),
                  new Route("POST", ClockWatch.PATH, "clock:Confirm"),
                  new Route("POST", "/replication/pause", "replication:Pause"),
                  new Route("POST", "/replication/resume", "replication:Resume")))
          .toList();

  private final AuditLog log;
  private final Optional<BackendSignature> signature;
  private final AtomicReference<String> lastCopy = new AtomicReference<>("");

  /// @param signature empty if the cluster's requests are not signed
  OperatorAudit(AuditLog log, Optional<BackendSignature> signature) {
    this.log = log;
    this.signature = signature;
  }

  HttpHandler beforeService(HttpHandler behind) {
    return server -> handle(OF_STORAGE, server, behind);
  }

  /// Requests without a signature are the proxy's, which has entries of its own.
  HttpHandler beforeProxy(HttpHandler behind) {
    return server ->
        server.request().headers().contains(BackendHeaders.SIGNATURE)
            ? handle(OF_ALL, server, behind)
            : behind.handle(server);
  }

  private CompletableFuture<Response> handle(
      List<Route> routes, ServerRequest server, HttpHandler behind) {
    for (Route route : routes) {
      if (route.takes(server.request())) {
        boolean isSigned = signature.isPresent() && signature.get().isOn(server);
        AuditEntry entry =
            entry(route, server)
                .set(Field.USER, isSigned ? ".cluster:secret" : "")
                .set(Field.PROVIDER, isSigned ? "cluster" : "");
        return behind
            .handle(server)
            .thenCompose(
                response ->
                    isRepeated(route, server.request(), response)
                        ? CompletableFuture.completedFuture(response)
                        : record(entry, isSigned, response));
      }
    }
    return behind.handle(server);
  }

  /// A record goes to each port, and again and again while any server lacks it.
  private boolean isRepeated(Route route, Request request, Response response) {
    String seal = request.headers().getOr(BackendHeaders.RING_SEAL, "");
    return route.equals(COPY) && response.isSuccess() && seal.equals(lastCopy.getAndSet(seal));
  }

  private static AuditEntry entry(Route route, ServerRequest server) {
    Request request = server.request();
    String name = request.rawPath().substring(route.path.length()).replace(".ring.gz", "");
    if (route.path.startsWith(JobsPage.PATH)) {
      name = QueryString.parse(request.rawQuery()).getOr("name", "");
    }
    AuditEntry entry =
        AuditEntry.change(route.action, name)
            .request(AuditEntry.Api.CLUSTER, request, server.remoteAddress().getAddress())
            .set(Field.CLAIMED, request.headers().getOr(OperatorName.HEADER, ""));
    String[] seal = request.headers().getOr(BackendHeaders.RING_SEAL, "").split(" ", 4);
    return seal.length == 4 ? entry.detail("version", seal[2]) : entry;
  }

  private CompletableFuture<Response> record(
      AuditEntry entry, boolean isSigned, Response response) {
    entry.answered(response.status());
    if (!response.isSuccess() && !isSigned) {
      // Whatever the status: strangers must not fill the file of changes.
      entry.outcome(AuditEntry.Outcome.REFUSED);
    }
    long length = response.body().length();
    if (response.isSuccess() || length <= 0 || length > MAX_REASON) {
      log.record(entry);
      return CompletableFuture.completedFuture(response);
    }
    return Bodies.readAll(response.body(), MAX_REASON)
        .thenApply(
            text -> {
              log.record(entry.set(Field.REASON, new String(text, StandardCharsets.UTF_8).strip()));
              return new Response(response.status(), response.headers(), Body.of(text));
            });
  }
}
