package org.martlet.cli.user;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.martlet.cli.user.ProxyClient.Answer;
import org.martlet.cli.user.ProxyClient.Call;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.http.server.LocalVisit;
import org.martlet.common.runtime.Failures;

/// Calls the proxy of this process. It checks signatures and rights as for any other request.
///
/// @param host as the signatures of requests have it
record OwnProxyTransport(HttpHandler proxy, String host) implements ProxyTransport {
  /// Nobody can listen in on it, so it counts as secure.
  private record Direct(Request request) implements ServerRequest {
    @Override
    public InetSocketAddress remoteAddress() {
      return LocalVisit.HERE;
    }

    @Override
    public boolean isSecure() {
      return true;
    }

    @Override
    public boolean expectsContinue() {
      return false;
    }

    @Override
    public void sendContinue(Headers headers) {}
  }

  @Override
  public Answer send(Call call) throws IOException, InterruptedException {
    byte[] body = call.bytes();
    Headers headers = call.headers().copy().set("Host", host).set("Content-Length", body.length);
    Request request = new Request(call.method(), call.target(), headers, Body.of(body));
    CompletableFuture<Answer> answer =
        proxy
            .handle(new Direct(request))
            .thenCompose(
                head ->
                    Bodies.readAll(head.body(), MAX_BYTES)
                        .thenApply(bytes -> new String(bytes, StandardCharsets.UTF_8))
                        .thenApply(text -> new Answer(head.status(), of(head.headers()), text)));
    try {
      return answer.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException(Failures.reason(Failures.cause(e)), e);
    }
  }

  private static HttpHeaders of(Headers headers) {
    Map<String, List<String>> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.names().forEach(name -> fields.put(name, headers.all(name)));
    return HttpHeaders.of(fields, (name, value) -> true);
  }
}
