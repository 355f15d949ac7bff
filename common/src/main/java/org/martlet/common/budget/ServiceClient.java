package org.martlet.common.budget;

import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.PeerKey;
import org.martlet.common.http.Request;
import org.martlet.common.http.Timeouts;

/// Sends all requests but those of mirrors as [Priority#SERVICE], for services that use the code of
/// the proxies.
///
/// @param shared stays open when this is closed
public record ServiceClient(HttpClient shared) implements HttpClient {
  private static Request marked(Request request) {
    if (Priority.isOfMirror(request)) {
      return request;
    }
    Headers headers = request.headers().copy();
    Priority.SERVICE.mark(headers);
    return new Request(request.method(), request.target(), headers, request.body());
  }

  @Override
  public Call send(Endpoint to, Request request, Timeouts timeouts) {
    return shared.send(to, marked(request), timeouts);
  }

  @Override
  public Call exchange(Endpoint to, Request request, Timeouts timeouts, PeerKey key) {
    return shared.exchange(to, marked(request), timeouts, key);
  }

  @Override
  public Upload open(Endpoint to, Request request, Timeouts timeouts) {
    return shared.open(to, marked(request), timeouts);
  }

  @Override
  public boolean isConnected(Endpoint to) {
    return shared.isConnected(to);
  }

  @Override
  public boolean isLocal(Endpoint to) {
    return shared.isLocal(to);
  }

  @Override
  public void close() {}
}
