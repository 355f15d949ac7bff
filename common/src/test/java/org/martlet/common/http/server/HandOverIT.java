package org.martlet.common.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Response;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.http.wire.TestLoops;

/// What becomes of connections that come while a server stops: each that a client has got is
/// answered, by the server that stops or by the next one at the port.
class HandOverIT {
  private static final int CLIENTS = 40;
  private static final String GET = "GET / HTTP/1.1\r\nHost: a\r\n\r\n";

  /// Servers whose only event loop stands still from `/wait` until it is let go.
  private final CountDownLatch goOn = new CountDownLatch(1);

  private HttpServer serve(int port, boolean shared, EventLoops loops) throws IOException {
    Duration patient = Duration.ofSeconds(20);
    return HttpServer.start(
        HttpServerConfig.on("127.0.0.1", port)
            .withSharedPort(shared)
            .withTimeouts(new ServerTimeouts(patient, patient, patient, patient, patient)),
        loops,
        request -> {
          if (request.request().target().equals("/wait")) {
            standStill();
          }
          return CompletableFuture.completedFuture(Response.text(200, "ok"));
        });
  }

  private void standStill() {
    try {
      assertThat(goOn.await(20, TimeUnit.SECONDS)).isTrue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static List<RawClient> clientsThatAsk(int port) throws IOException {
    List<RawClient> clients = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(new RawClient(port).send(GET));
    }
    return clients;
  }

  private static void assertAllAreAnswered(List<RawClient> clients) throws IOException {
    for (RawClient client : clients) {
      assertThat(client.readHead()).startsWith("HTTP/1.1 200 ");
      client.close();
    }
  }

  @Test
  void connectionsThatNobodyHasTakenAreAnsweredBeforeThePortCloses() throws Exception {
    try (EventLoops loops = TestLoops.start(1);
        HttpServer server = serve(0, false, loops);
        RawClient busy = new RawClient(server.port())) {
      busy.send("GET /wait HTTP/1.1\r\nHost: a\r\n\r\n");
      Loopback.await("the loop to stand still", () -> server.activeRequests() == 1);
      List<RawClient> clients = clientsThatAsk(server.port());
      Thread stopping = Thread.ofVirtual().start(server::close);
      goOn.countDown();
      assertAllAreAnswered(clients);
      assertThat(busy.readHead()).startsWith("HTTP/1.1 200 ");
      busy.close();
      assertThat(stopping.join(Duration.ofSeconds(20))).isTrue();
    }
  }

  @Test
  void whoSharesAPortAnswersForOneThatStandsStill() throws Exception {
    try (EventLoops loops = TestLoops.start(1);
        EventLoops others = TestLoops.start(1);
        HttpServer first = serve(0, true, loops);
        RawClient busy = new RawClient(first.port())) {
      busy.send(GET);
      assertThat(busy.readHead()).startsWith("HTTP/1.1 200 ");
      try (HttpServer second = serve(first.port(), true, others)) {
        busy.send("GET /wait HTTP/1.1\r\nHost: a\r\n\r\n");
        Loopback.await("the loop to stand still", () -> first.activeRequests() == 1);
        assertAllAreAnswered(clientsThatAsk(second.port()));
        goOn.countDown();
        busy.close();
      }
    }
  }

  @Test
  void noRequestIsLostWhileServersFollowEachOtherUnderLoad() throws Exception {
    AtomicBoolean enough = new AtomicBoolean();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        EventLoops loops = TestLoops.start(2)) {
      HttpServer current = serve(0, true, loops);
      int port = current.port();
      List<Future<Integer>> clients = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        boolean keeps = i % 2 == 0;
        clients.add(threads.submit(() -> askUntil(enough, port, keeps)));
      }
      for (int i = 0; i < 8; i++) {
        HttpServer next = serve(port, true, loops);
        current.close();
        current = next;
      }
      enough.set(true);
      for (Future<Integer> client : clients) {
        assertThat(client.get(20, TimeUnit.SECONDS)).isPositive();
      }
      current.close();
    }
  }

  /// @param keeps the connection for as long as the server does
  private static int askUntil(AtomicBoolean enough, int port, boolean keeps) throws IOException {
    int answers = 0;
    do {
      try (RawClient client = new RawClient(port)) {
        String head;
        do {
          client.send(keeps ? GET : "GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
          head = client.readHead();
          assertThat(head).startsWith("HTTP/1.1 200 ");
          client.readBytes(2);
          answers++;
        } while (!enough.get() && !head.contains("Connection: close\r\n"));
      }
    } while (!enough.get());
    return answers;
  }
}
