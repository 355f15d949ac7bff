package org.martlet.cli.user;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import org.martlet.cli.user.ProxyClient.Answer;
import org.martlet.cli.user.ProxyClient.Call;
import org.martlet.common.http.client.ForeignClient;

/// Reaches a proxy over the network.
final class NetworkProxyTransport implements ProxyTransport {
  private static final Duration CONNECT = Duration.ofSeconds(5);

  private final URI origin;
  private final ForeignClient client;

  NetworkProxyTransport(ProxyAddress address) {
    this.origin = address.url();
    this.client =
        origin.getScheme().equals("http")
            ? ForeignClient.withoutTls(CONNECT)
            : new ForeignClient(address.trust(), CONNECT);
  }

  @Override
  public Answer send(Call call) throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(origin + call.target()))
            .method(call.method(), BodyPublishers.ofByteArray(call.bytes()));
    call.headers().forEach(request::header);
    HttpResponse<String> response =
        client.start(request.build(), BodyHandlers.ofString(), MAX_BYTES).await(PATIENCE);
    return new Answer(response.statusCode(), response.headers(), response.body());
  }

  @Override
  public void close() {
    client.close();
  }
}
