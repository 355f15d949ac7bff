package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.e2e.machine.UpMachine;

/// A machine of 128 processors, as far as the JVM can tell, at work for hundreds of clients: each
/// event loop has buffers of its own, and all share what direct memory there is.
@Tag("resources")
class ManyProcessorsIT {
  private static final int CLIENTS = 240;
  private static final int[] SIZES = {1_000, 250_000, 1_000_000};
  private static final CountDownLatch NOBODY = new CountDownLatch(0);

  @TempDir Path work;

  /// @param limit of direct memory: the default one, and one that is soon used up
  @ParameterizedTest
  @ValueSource(strings = {"", "-XX:MaxDirectMemorySize=40m"})
  void everyRequestIsServedOrRefusedAndTheProcessLives(String limit) throws Exception {
    Map<String, String> environment =
        Map.of("MARTLET_JVM_OPTS", "-XX:TieredStopAtLevel=1 -XX:ActiveProcessorCount=128 " + limit);
    try (UpMachine cluster = UpMachine.up(work.resolve("data"), environment)) {
      SwiftClient client = cluster.client();
      client.createContainer("c");
      for (int size : SIZES) {
        assertThat(client.put("/c/" + size, new byte[size]).statusCode()).isEqualTo(201);
      }

      List<Integer> statuses = storm(client);

      assertThat(statuses).allMatch(status -> status / 100 == 2 || status == 503);
      if (limit.isEmpty()) {
        assertThat(cluster.home().resolve("logs/martlet.log"))
            .content()
            .doesNotContain("no direct memory is left");
      }
      for (int size : SIZES) {
        Listings.await(() -> lengthAndStatus(client, size), List.of(size, 201));
      }
      cluster.stop();
    }
  }

  /// Of an object that is read, and of one that is stored. What the storm has begun may need the
  /// devices for a moment after it: until then there may be refusals, as in it.
  private static List<Integer> lengthAndStatus(SwiftClient client, int size) {
    try {
      return List.of(
          client.get("/c/" + size).body().length,
          client.put("/c/after" + size, new byte[size]).statusCode());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Clients that each write, and read, one thing; every third takes the first bytes of an answer,
  /// and the rest only when all others are done.
  private static List<Integer> storm(SwiftClient client) throws Exception {
    CountDownLatch others = new CountDownLatch(CLIENTS - CLIENTS / 3);
    List<Future<List<Integer>>> clients = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < CLIENTS; i++) {
        int number = i;
        clients.add(threads.submit(() -> visit(client, number, others)));
      }
    }
    List<Integer> statuses = new ArrayList<>();
    for (Future<List<Integer>> visit : clients) {
      statuses.addAll(visit.get());
    }
    return statuses;
  }

  private static List<Integer> visit(SwiftClient client, int number, CountDownLatch others)
      throws IOException, InterruptedException {
    boolean slow = number % 3 == 0;
    int size = SIZES[number / 3 % SIZES.length];
    try {
      int put = exchange(client, "PUT", "/c/o" + number, new byte[size], NOBODY);
      int get = exchange(client, "GET", "/c/" + size, new byte[0], slow ? others : NOBODY);
      return List.of(put, get);
    } finally {
      if (!slow) {
        others.countDown();
      }
    }
  }

  /// One request on a connection of its own.
  ///
  /// @param before what is waited for before the answer's body is read
  /// @return the status of an answer that came whole
  private static int exchange(
      SwiftClient client, String method, String path, byte[] body, CountDownLatch before)
      throws IOException, InterruptedException {
    URI target = URI.create(client.storageUrl() + path);
    String head =
        "%s %s HTTP/1.1\r\nHost: h\r\nX-Auth-Token: %s\r\nContent-Length: %d\r\nConnection: close\r\n\r\n"
            .formatted(method, target.getRawPath(), client.token(), body.length);
    try (Socket socket = new Socket(target.getHost(), target.getPort())) {
      socket.setSoTimeout(120_000);
      socket.getOutputStream().write(head.getBytes(StandardCharsets.ISO_8859_1));
      socket.getOutputStream().write(body);
      InputStream in = new BufferedInputStream(socket.getInputStream());
      String answer = readHead(in);
      if (!before.await(90, TimeUnit.SECONDS)) {
        throw new AssertionError("the other clients take too long");
      }
      long length = Long.parseLong(answer.replaceAll("(?is).*\r\nContent-Length: (\\d+).*", "$1"));
      in.skipNBytes(length);
      return Integer.parseInt(answer.substring(9, 12));
    }
  }

  private static String readHead(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException("no answer but: " + head);
      }
      head.append((char) next);
    }
    return head.toString();
  }
}
