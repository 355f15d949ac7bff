package org.martlet.common.http.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.client.ClientTls;
import org.martlet.common.http.client.HttpClientConfig;
import org.martlet.common.http.client.NettyHttpClient;

class SeveralAddressesIT {
  private static final Duration PATIENT = Duration.ofMinutes(1);

  @Test
  void aClientForTheOutsideTriesTheNextAddressOfAName() throws Exception {
    List<InetAddress> both =
        List.of(InetAddress.ofLiteral("127.0.0.2"), InetAddress.ofLiteral("127.0.0.1"));
    HttpServer server = HttpServer.create(new InetSocketAddress(both.getLast(), 0), 0);
    int port = server.getAddress().getPort();
    server.start();
    try (Socket refusing = new Socket();
        EventLoops loops =
            new EventLoops(
                1, false, NetworkBuffers.pooled(1), HeadBudget.ofHeap(1L << 30), name -> both);
        NettyHttpClient client =
            NettyHttpClient.toOutside(
                loops, HttpClientConfig.DEFAULT, ClientTls.none(), Optional.empty())) {
      refusing.bind(new InetSocketAddress(both.getFirst(), port));
      var call =
          client.send(
              new Endpoint("old.test", port),
              Request.withoutBody("HEAD", "/", new Headers()),
              new Timeouts(PATIENT, PATIENT, PATIENT));
      assertThat(call.response().get().status()).isEqualTo(404);
    } finally {
      server.stop(0);
    }
  }
}
