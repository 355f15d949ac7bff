package org.martlet.remote.wire;

import com.google.common.net.HostAndPort;
import java.net.URI;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Body;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.remote.RemoteAccess;

/// Sends one request, and waits for the head of its response. It follows no redirect.
@FunctionalInterface
public interface Transport {
  /// @param server only its scheme, host and port count
  Response send(URI server, Request request) throws HttpFault;

  static Transport over(HttpClient client, Timeouts timeouts) {
    return (server, request) -> {
      HostAndPort address = RemoteAccess.server(server);
      request.headers().setIfAbsent("Host", server.getRawAuthority());
      Endpoint to =
          new Endpoint(address.getHost(), address.getPort(), server.getScheme().equals("http"));
      // A long body waits for consent, or a refusal could be lost with the connection.
      boolean waits = request.body().length() > Body.LONG_CHUNK;
      HttpClient.Call call =
          waits ? client.open(to, request, timeouts) : client.send(to, request, timeouts);
      try {
        if (waits
            && call instanceof HttpClient.Upload upload
            && BlockingHandlers.await(upload.consent())) {
          upload.proceed();
        }
        return BlockingHandlers.await(call.response());
      } catch (HttpFault e) {
        call.abort();
        throw e;
      }
    };
  }
}
