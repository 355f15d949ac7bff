package org.martlet.common.peer;

import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.ForwardingBody;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.BackendHeaders;

/// A request of repair, which a busy disk may defer. Its body waits for the server's consent, so
/// that even a stream can be sent again.
///
/// - Threads: one.
final class DeferrableRequest implements AutoCloseable {
  private final Request request;
  private volatile boolean isTaken;

  DeferrableRequest(Request request) {
    this.request = request;
  }

  /// Signs and sends it, for the first time or again.
  @SuppressWarnings("FutureReturnValueIgnored") // without consent, the response tells why
  HttpClient.Call send(CallEnvironment wire, Endpoint to) {
    boolean isEmpty = request.body().length() == 0;
    Request attempt =
        new Request(
            request.method(),
            request.target(),
            request.headers().copy(),
            isEmpty ? Body.empty() : new Lent(request.body()));
    wire.signature().sign(to, attempt);
    if (isEmpty) {
      return wire.client().send(to, attempt, wire.timeouts());
    }
    HttpClient.Upload upload = wire.client().open(to, attempt, wire.timeouts());
    upload
        .consent()
        .thenAccept(
            agrees -> {
              if (agrees) {
                upload.proceed();
              }
            });
    return upload;
  }

  /// Whether the server has done nothing, and wants the request again.
  boolean isDeferredBy(Response response) {
    return response.status() == 503
        && response.headers().contains(BackendHeaders.DEFERRED)
        && !isTaken;
  }

  /// Closes the body, unless the client has taken it over.
  @Override
  public void close() {
    if (!isTaken) {
      request.body().close();
    }
  }

  /// Belongs to the client only once that has begun to read it.
  private final class Lent extends ForwardingBody {
    Lent(Body source) {
      super(source);
    }

    @Override
    public CompletableFuture<Chunk> next() {
      isTaken = true;
      return source.next();
    }

    @Override
    public void allowLongChunks() {
      source.allowLongChunks();
    }

    @Override
    public void close() {
      if (isTaken) {
        source.close();
      }
    }
  }
}
