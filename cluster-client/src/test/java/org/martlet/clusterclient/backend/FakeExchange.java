package org.martlet.clusterclient.backend;

import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Response;

/// The client's side of a request to a fake device.
public abstract class FakeExchange implements HttpClient.Upload {
  protected final CompletableFuture<Boolean> consent = new CompletableFuture<>();
  protected final CompletableFuture<Response> response = new CompletableFuture<>();

  protected final void respond(Response with) {
    consent.complete(false);
    response.complete(with);
  }

  protected final void fail(HttpFault fault) {
    consent.completeExceptionally(fault);
    response.completeExceptionally(fault);
  }

  protected final void fail(HttpFault.Kind kind) {
    fail(new HttpFault(kind, "simulated"));
  }

  @Override
  public CompletableFuture<Boolean> consent() {
    return consent;
  }

  @Override
  public Headers continueHeaders() {
    return new Headers();
  }

  @Override
  public CompletableFuture<Response> response() {
    return response;
  }

  @Override
  public void abort() {
    fail(HttpFault.Kind.ABORTED);
  }
}
