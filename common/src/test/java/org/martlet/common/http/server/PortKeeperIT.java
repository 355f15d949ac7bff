package org.martlet.common.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.http.Response;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.http.wire.TestLoops;

/// A port that outlives the servers behind it, and servers that outlive who keeps it.
class PortKeeperIT {
  private static final String GET = "GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";

  @TempDir private Path directory;

  private static HttpServer serve(String answer, EventLoops loops) throws IOException {
    return HttpServer.start(
        HttpServerConfig.on("127.0.0.1", 0),
        loops,
        request -> CompletableFuture.completedFuture(Response.text(200, answer)));
  }

  /// Holds a port that nobody else gets, but where a keeper can listen besides.
  private static Socket reserve() throws IOException {
    Socket socket = new Socket();
    socket.setOption(StandardSocketOptions.SO_REUSEPORT, true);
    socket.bind(new InetSocketAddress("127.0.0.1", 0));
    return socket;
  }

  private static String ask(int port) throws IOException {
    try (RawClient client = new RawClient(port).send(GET)) {
      return client.readToEnd();
    }
  }

  @Test
  void clientsWaitForTheNextServerAndNoneIsLost() throws Exception {
    Path socket = directory.resolve("port");
    try (Socket reserved = reserve();
        EventLoops keeper = TestLoops.start(1);
        EventLoops loops = TestLoops.start(1)) {
      int port = reserved.getLocalPort();
      PortKeeper.keep(keeper, "127.0.0.1", port, socket);
      try (HttpServer first = serve("first", loops)) {
        first.listenAlso(socket);
        assertThat(ask(port)).endsWith("first");
        assertThat(ask(first.port())).as("at its own port").endsWith("first");
      }
      try (RawClient early = new RawClient(port).send(GET);
          HttpServer second = serve("second", loops)) {
        second.listenAlso(socket);
        assertThat(early.readToEnd()).endsWith("second");
      }
    }
  }

  @Test
  void aServerThatRunsGetsThePortOfAKeeperThatComesLaterOrAgain() throws Exception {
    Path socket = directory.resolve("port");
    try (Socket reserved = reserve();
        EventLoops loops = TestLoops.start(1);
        HttpServer server = serve("there", loops)) {
      int port = reserved.getLocalPort();
      Supplier<Optional<String>> whyNot = server.listenAlso(socket);
      assertThat(whyNot.get().orElse("")).contains("nobody gives a port at " + socket);
      for (int i = 0; i < 2; i++) {
        try (EventLoops keeper = TestLoops.start(1)) {
          PortKeeper.keep(keeper, "127.0.0.1", port, socket);
          assertThat(ask(port)).endsWith("there");
          assertThat(whyNot.get()).isEmpty();
        }
        Loopback.await("the end of the keeper", () -> whyNot.get().isPresent());
      }
    }
  }
}
