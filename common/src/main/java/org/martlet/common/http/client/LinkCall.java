package org.martlet.common.http.client;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.OrdinaryHeads;
import org.martlet.common.http.PeerKey;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.SingleChunkBody;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.link.Frame;

/// A request that is meant for a link. It keeps its body, so that it can still be sent as HTTP.
///
/// - Threads: any for the caller's methods; all others on the loop of the link.
final class LinkCall implements HttpClient.Call {
  private final HttpClient http;
  private final Endpoint to;
  private final Request request;
  private final Timeouts timeouts;
  private final PeerKey key;
  private final CompletableFuture<Response> response = new CompletableFuture<>();
  private volatile HttpClient.@Nullable Call asHttp;

  /// @param request that [#suits] a link
  LinkCall(HttpClient http, Endpoint to, Request request, Timeouts timeouts, PeerKey key) {
    this.http = http;
    this.to = to;
    this.request = request;
    this.timeouts = timeouts;
    this.key = key;
  }

  static boolean suits(Request request) {
    return request.body() instanceof SingleChunkBody
        && request.body().length() <= Frame.MAX_BODY
        && OrdinaryHeads.has(request);
  }

  @Override
  public CompletableFuture<Response> response() {
    return response;
  }

  @Override
  public void abort() {
    response.completeExceptionally(
        new HttpFault(HttpFault.Kind.ABORTED, "the request was given up"));
    HttpClient.Call other = asHttp;
    if (other != null) {
      other.abort();
    }
  }

  Frame.Ask ask(int id) {
    SingleChunkBody body = (SingleChunkBody) request.body();
    key.date(request.headers());
    return new Frame.Ask(id, request.method(), request.target(), request.headers(), body.content());
  }

  /// The first segment of the path, which is a device.
  String lane() {
    return laneOf(request);
  }

  static String laneOf(Request request) {
    int end = request.target().indexOf('/', 1);
    return end < 0 ? request.target() : request.target().substring(0, end);
  }

  long bodyBytes() {
    return request.body().length();
  }

  long patienceNanos() {
    return timeouts.response().toNanos();
  }

  boolean isOver() {
    return response.isDone();
  }

  void timeOut() {
    String what = " did not answer in time: " + request.method() + " " + request.rawPath();
    response.completeExceptionally(new HttpFault(HttpFault.Kind.TIMEOUT, to + what));
  }

  /// One of three last steps. If the call is not over yet, it fails, and not by the device's fault.
  void discard() {
    request.body().close();
    if (!isOver()) {
      response.completeExceptionally(
          new HttpFault(HttpFault.Kind.EXHAUSTED, "the link to " + to + " had no room in time"));
    }
  }

  /// One of three last steps.
  void answered(Response answer) {
    request.body().close();
    if (!response.complete(answer)) {
      answer.body().close();
    }
  }

  /// One of three last steps.
  @SuppressWarnings("FutureReturnValueIgnored") // the failure is passed on
  void useHttp() {
    if (isOver()) {
      discard();
      return;
    }
    key.sign(to, request);
    HttpClient.Call other = http.send(to, request, timeouts);
    asHttp = other;
    other
        .response()
        .whenComplete(
            (answer, failure) -> {
              if (answer == null) {
                response.completeExceptionally(failure);
              } else if (!response.complete(answer)) {
                answer.body().close();
              }
            });
    if (response.isCompletedExceptionally()) {
      other.abort();
    }
  }
}
