package org.martlet.control.trace;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Refused;
import org.martlet.common.trace.TraceQuery;
import org.martlet.common.trace.TraceQueues;

/// Answers `POST /log/trace`, a poll of this proxy's trace, if it is signed with the cluster's
/// secret.
///
/// - Threads: any; never blocks.
public final class TracePage {
  private static final String PATH = "/log/trace";

  private final Optional<BackendSignature> signature;
  private volatile Optional<TraceQueues> queues = Optional.empty();

  /// @param signature empty if requests are not signed; then the page does not exist
  public TracePage(Optional<BackendSignature> signature) {
    this.signature = signature;
  }

  /// This process has a proxy. All its ports answer for that.
  public void serve(TraceQueues ofProxy) {
    queues = Optional.of(ofProxy);
  }

  static String target(TraceQuery query, int bytes) {
    return PATH + "?" + query.asQuery().add("bytes", Integer.toString(bytes));
  }

  /// Returns a handler that answers requests for this page, and passes on all others.
  public HttpHandler before(HttpHandler behind) {
    return server -> {
      Request request = server.request();
      boolean isPoll =
          signature.isPresent()
              && request.method().equals("POST")
              && request.rawPath().equals(PATH)
              && request.headers().contains(BackendHeaders.SIGNATURE);
      return isPoll ? CompletableFuture.completedFuture(answer(server)) : behind.handle(server);
    };
  }

  private Response answer(ServerRequest server) {
    try {
      signature.orElseThrow().check(server);
      QueryString query = QueryString.parse(server.request().rawQuery());
      return queues
          .orElseThrow(() -> new Refused(409, "This server has no proxy"))
          .poll(TraceQuery.of(query), Math.max(1, Integer.parseInt(query.getOr("bytes", ""))))
          .map(Response::json)
          .orElseGet(() -> Response.text(429, TraceQueues.BUSY + "\n"));
    } catch (Refused refused) {
      return refused.response();
    } catch (IllegalArgumentException e) {
      return Response.text(400, e.getMessage() + "\n");
    }
  }
}
