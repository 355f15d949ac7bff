package org.martlet.control.jobs;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.job.JobStatus;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Refused;
import org.martlet.storageservice.container.Failure;

/// Shows and steers a [JobList]. All requests are signed;
/// `docs/internals/protocol/monitoring.md` describes them.
///
/// - Threads: any; requests are handled on `threads`.
///
/// @param instance identifies the process
public record JobsPage(JobList list, UUID instance, BackendSignature signature, Executor threads) {
  /// The services of the process.
  public static final String PATH = JobStatus.PATH;

  /// The jobs of the cluster.
  public static final String STORED = PATH + "/stored";

  /// The overview of its mirrors, from a process that answers [#STORED].
  public static final String MIRRORS = PATH + "/mirrors";

  /// The report of a check, from such a process. A POST begins one.
  public static final String FSCK = PATH + "/fsck";

  /// Not 404, which a server without this page answers.
  public static final int NO_SUCH_NAME = 410;

  /// The response to every other request.
  ///
  /// @param hasStored whether the process answers [#STORED]
  public record Report(String instance, boolean hasStored, List<JobStatus> jobs) {}

  /// Returns a handler for a storage port.
  public HttpHandler beforeService(HttpHandler behind) {
    return server -> {
      Request request = server.request();
      if (!isMine(request)) {
        return behind.handle(server);
      }
      try {
        signature.check(server);
      } catch (Refused refused) {
        return CompletableFuture.completedFuture(refused.response());
      }
      return BlockingHandlers.on(threads, admitted -> answer(request)).handle(server);
    };
  }

  /// Returns a handler for the public port: requests without a signature go on to the proxy.
  public HttpHandler beforeProxy(HttpHandler behind) {
    HttpHandler signed = beforeService(behind);
    return server ->
        (server.request().headers().contains(BackendHeaders.SIGNATURE) ? signed : behind)
            .handle(server);
  }

  private static boolean isMine(Request request) {
    if (!request.target().startsWith(PATH)) {
      return false;
    }
    return request.method().equals("GET")
        ? List.of(PATH, STORED, MIRRORS, FSCK).contains(request.rawPath())
        : request.method().equals("POST")
            && (act(request).isPresent() || request.rawPath().equals(FSCK));
  }

  private static Optional<Steering.Act> act(Request request) {
    return Arrays.stream(Steering.Act.values())
        .filter(act -> act.path().equals(request.rawPath()))
        .findFirst();
  }

  private Response answer(Request request) throws InterruptedException {
    try {
      if (request.rawPath().equals(MIRRORS)) {
        return Response.json(list.mirrors());
      }
      if (request.rawPath().equals(FSCK)) {
        return Response.json(
            list.fsck(request.method().equals("POST"), QueryString.parse(request.rawQuery())));
      }
      Optional<Steering.Act> act = act(request);
      if (act.isEmpty()) {
        return report(request.rawPath().equals(STORED) ? list.jobs() : list.services());
      }
      return list.steer(Steering.parse(act.get(), QueryString.parse(request.rawQuery())))
          .map(status -> report(List.of(status)))
          .orElseGet(
              () ->
                  Response.text(
                      NO_SUCH_NAME, "no job or service has that name; 'martlet jobs' lists them"));
    } catch (IllegalArgumentException e) {
      return Response.text(400, String.valueOf(e.getMessage()));
    } catch (Refused refused) {
      return refused.response();
    } catch (Failure failure) {
      return Response.text(
          failure.kind() == Failure.Kind.CONFLICT ? 409 : 503,
          Objects.requireNonNullElse(failure.text(), "too few storage servers answer"));
    }
  }

  private Response report(List<JobStatus> jobs) {
    return Response.json(new Report(instance.toString(), list.hasJobs(), jobs));
  }
}
