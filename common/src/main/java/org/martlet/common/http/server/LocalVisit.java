package org.martlet.common.http.server;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.http.wire.Framing;

/// One request through a [LocalDoor], from its head to the end of its answer.
///
/// - Use: [#handle], [#answer], then [#end].
/// - Threads: any, one step after the other.
public final class LocalVisit implements ServerState.Guest {
  /// Where requests of the server's own process come from.
  public static final InetSocketAddress HERE =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private final ServerState server;
  private final Request request;
  private final Runnable cut;
  private final RequestTrace trace;
  private volatile boolean isBroken;

  LocalVisit(ServerState server, Request request, InetSocketAddress from, Runnable cut) {
    this.server = server;
    this.request = request;
    this.cut = cut;
    this.trace = server.meters().begin(request, from, server.log());
  }

  /// Notes the request's storage policy.
  public void concerns(int policyIndex) {
    trace.concerns(policyIndex);
  }

  /// Gives the request to the server's handler.
  public CompletableFuture<Response> handle(ServerRequest received) {
    server.requestBegan();
    try {
      return server.handler().handle(received);
    } catch (RuntimeException | OutOfMemoryError e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /// The answer, with the header fields that a connection would add.
  ///
  /// @param handled complete
  /// @param bodyFault why the request's body could not be read, or null
  /// @param clientIsGone whether the client has stopped waiting
  public Response answer(
      CompletableFuture<Response> handled, @Nullable HttpFault bodyFault, boolean clientIsGone) {
    Response response = HandledAnswer.of(handled, request, bodyFault, clientIsGone);
    trace.answered(response.status());
    Headers headers = response.headers().copy().setIfAbsent("Date", server.date().now());
    long length = response.body().length();
    if (!Framing.hasNoBody(response.status(), request.method())) {
      if (length < 0) {
        headers.remove("Content-Length");
      } else {
        headers.set("Content-Length", length);
      }
      return new Response(response.status(), headers, response.body());
    }
    response.body().close();
    if (HandledAnswer.impliesLength(response, request)) {
      headers.setIfAbsent("Content-Length", Long.toString(length));
    }
    return Response.empty(response.status(), headers);
  }

  /// Logs that the answer's body could not be read to its end.
  public void brokeOff(Throwable cause) {
    isBroken = true;
    ServerExchange.logBrokenAnswer(request, new Headers(), cause);
  }

  /// Ends the visit; the last step.
  ///
  /// @param whole whether the client has the whole answer; if not, it went away
  /// @param received bytes of the request's body
  /// @param sent bytes of the answer's body
  public void end(boolean whole, long received, long sent) {
    if (whole) {
      trace.finished(received, sent);
    } else if (isBroken) {
      trace.broken(false, received, sent);
    } else {
      trace.gone(received, sent);
    }
    leave();
  }

  /// Ends the visit without counting it, because the request will come again.
  void leave() {
    server.requestEnded();
    server.left(this);
  }

  /// Does nothing: there is only the one request, and it may finish.
  @Override
  public void drain() {}

  @Override
  public void closeNow() {
    cut.run();
  }
}
