package org.martlet.e2e;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/// Hundreds of coded and encrypted uploads at once to `martlet serve`, with the memory that it
/// chooses for itself.
@Tag("resources")
class UploadMemoryIT {
  private static final String HOST = "127.0.1.53:18053";
  private static final String METRICS = "http://127.0.1.53:18058/metrics";
  private static final String SECRET = "a secret of the app";
  private static final int PIECE = 64 << 10;
  private static final byte[] BODY = body();

  @TempDir Path work;
  private SwiftClient swift;

  private static byte[] body() {
    byte[] body = new byte[3 << 20];
    new Random(1).nextBytes(body);
    return body;
  }

  @Test
  void under512MiB500ClientsWaitOrGet503AndTheProcessLives() throws Exception {
    try (ControlGroup group = ControlGroup.limitedTo(512 << 20);
        MartletProcess server = serve("3+1", 4, Map.of(), group::around)) {
      assertThat(server.output())
          .containsPattern("memory: heap 192 MiB, .* for 4 disks, .* unit's 512 MiB")
          .doesNotContain("add up to");

      List<Integer> statuses = upload(500, new CountDownLatch(0), server);

      assertThat(statuses).allMatch(status -> status / 100 == 2 || status == 503);
      List<Integer> stored =
          IntStream.range(0, 500).filter(i -> statuses.get(i) != 503).boxed().toList();
      assertThat(stored).hasSizeGreaterThan(50);
      for (int i = 0; i < stored.size(); i += 10) {
        assertThat(swift.get("/big/" + stored.get(i)).body()).isEqualTo(BODY);
      }
      assertThat(swift.put("/big/after", BODY).statusCode()).isEqualTo(201);
      assertThat(server.stop()).as(server.output()).isZero();
    }
  }

  @Test
  void withRoom200UploadsAreAllCodedAtOnce() throws Exception {
    try (MartletProcess server = serve("8+3", 11, Map.of("MARTLET_MEMORY", "6g"), same -> same)) {
      assertThat(upload(200, new CountDownLatch(200), server))
          .allMatch(status -> status / 100 == 2);

      assertThat(codedWrites("deferred")).isZero();
      Waiting.await(
          "200 coded writes", () -> codedWrites("complete") + codedWrites("degraded") == 200);
    }
  }

  @Test
  void bodiesThatLackedADiskAreCodedLaterAndFoundByTheirNames() throws Exception {
    Map<String, String> quick = Map.of("MARTLET_JVM_OPTS", MartletProcess.QUICK_START);
    try (MartletProcess server = serve("3+1", 4, quick, same -> same)) {
      assertThat(run("ring", "wait", "--timeout", "120").exitCode()).isZero();
      assertThat(swift.post("/big", "X-Versions-Enabled", "true").statusCode()).isEqualTo(204);
      for (String other : List.of("/big/ca", "/big/cat2", "/big/dog")) {
        assertThat(swift.put(other, BODY).statusCode()).isEqualTo(201);
      }
      assertThat(server.stop()).isZero();
    }
    Path away = Files.move(work.resolve("d4"), work.resolve("away"));
    Files.createDirectory(work.resolve("d4"));
    try (MartletProcess server = serve("3+1", 4, quick, same -> same)) {
      assertThat(swift.put("/big/cat", BODY).statusCode()).isEqualTo(201);
      assertThat(swift.put("/big/cat", BODY).statusCode()).isEqualTo(201);
      assertThat(codedWrites("deferred")).isEqualTo(2);
      assertThat(server.stop()).isZero();
    }
    Files.delete(work.resolve("d4"));
    Files.move(away, work.resolve("d4"));
    try (MartletProcess server = serve("3+1", 4, quick, same -> same)) {
      MartletProcess.Finished moved =
          run("storage-policy", "--account", "main", "--bucket", "big", "--wait");
      assertThat(moved.exitCode()).as(moved.output() + server.output()).isZero();
      assertThat(moved.output()).as("a walk counts bytes").doesNotContainPattern("left .* MiB");
      assertThat(codedWrites("complete") + codedWrites("degraded")).isEqualTo(2);
      assertThat(swift.get("/big/cat").body()).isEqualTo(BODY);
    }
  }

  private MartletProcess.Finished run(String... arguments) {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.addFirst(MartletProcess.home().resolve("martlet").toString());
    command.add("--home=" + work.resolve("d1"));
    return MartletProcess.run(command, null);
  }

  /// With the JVM's shipped flags: without its second compiler, encryption is very slow.
  private MartletProcess serve(
      String scheme, int disks, Map<String, String> more, UnaryOperator<List<String>> around) {
    Map<String, String> variables = new HashMap<>(MartletProcess.UNHURRIED);
    variables.putAll(MartletProcess.NO_RESERVE);
    variables.putAll(Map.of("MARTLET_HEAP", "", "MARTLET_JVM_OPTS", "", "MARTLET_BUCKETS", "big"));
    variables.putAll(Map.of("MARTLET_ACCESS_KEY", "app", "MARTLET_SECRET_KEY", SECRET));
    variables.put("MARTLET_PROXY_SERVER__ENCRYPTION__OBJECTS", "all");
    variables.putAll(more);
    List<String> command =
        List.of(
            MartletProcess.home().resolve("martlet").toString(),
            "serve",
            "--erasure=" + scheme,
            "--address=127.0.1.53",
            "--port=18053",
            "--console-port=18054",
            "--storage-port=18055",
            work.resolve("d{1..." + disks + "}").toString());
    MartletProcess server = MartletProcess.start(variables, around.apply(command));
    try {
      server.await(Pattern.compile("^  home "));
      swift = SwiftClient.login("http://" + HOST, "main:admin", SECRET);
      Waiting.await("the bucket", () -> swift.head("/big").statusCode() == 204);
      return server;
    } catch (RuntimeException | Error e) {
      server.close();
      throw e;
    }
  }

  private long codedWrites(String result) throws IOException {
    return new String(swift.at(METRICS).get("").body(), ISO_8859_1)
        .lines()
        .filter(line -> line.startsWith("martlet_proxy_coded_writes_total"))
        .filter(line -> line.contains("\"" + result + "\""))
        .map(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .findFirst()
        .orElseThrow();
  }

  /// Half of the clients speak S3. Of the others, half do not tell the length.
  ///
  /// @param together counts the uploads whose body the server has asked for; none ends before all
  private List<Integer> upload(int clients, CountDownLatch together, MartletProcess server)
      throws InterruptedException {
    List<Callable<Integer>> uploads = new ArrayList<>();
    try (S3Presigner s3 = presigner()) {
      for (int i = 0; i < clients; i++) {
        String key = "" + i;
        URI signed =
            URI.create(
                s3.presignPutObject(
                        request ->
                            request
                                .signatureDuration(Duration.ofHours(1))
                                .putObjectRequest(put -> put.bucket("big").key(key)))
                    .url()
                    .toString());
        String head =
            i % 2 == 0
                ? "PUT %s?%s HTTP/1.1\r\n".formatted(signed.getRawPath(), signed.getRawQuery())
                : "PUT /v1/AUTH_main/big/%s HTTP/1.1\r\nX-Auth-Token: %s\r\n"
                    .formatted(key, swift.token());
        boolean isChunked = i % 4 == 1;
        uploads.add(() -> exchange(head, isChunked, together));
      }
    }
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Integer>> ended = threads.invokeAll(uploads);
      assertThat(
              ended.stream()
                  .filter(one -> one.state() == Future.State.FAILED)
                  .map(Future::exceptionNow))
          .as(() -> server.output().replaceAll("(?m)^.* INFO .*\n", ""))
          .isEmpty();
      return ended.stream().map(Future::resultNow).toList();
    }
  }

  private static S3Presigner presigner() {
    return S3Presigner.builder()
        .endpointOverride(URI.create("http://" + HOST))
        .region(Region.US_EAST_1)
        .credentialsProvider(
            StaticCredentialsProvider.create(AwsBasicCredentials.create("app", SECRET)))
        .serviceConfiguration(S3Configuration.builder().pathStyleAccessEnabled(true).build())
        .build();
  }

  /// Sends beside reading, because a refusal may come in the middle of the body.
  private static int exchange(String head, boolean isChunked, CountDownLatch together)
      throws IOException {
    boolean asks = together.getCount() > 0;
    String fields =
        "Host: %s\r\n%s%s\r\n\r\n"
            .formatted(
                HOST,
                asks ? "Expect: 100-continue\r\n" : "",
                isChunked ? "Transfer-Encoding: chunked" : "Content-Length: " + BODY.length);
    URI server = URI.create("http://" + HOST);
    try (Socket socket = new Socket(server.getHost(), server.getPort())) {
      socket.setSoTimeout(240_000);
      OutputStream out = socket.getOutputStream();
      var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
      out.write((head + fields).getBytes(ISO_8859_1));
      if (asks) {
        assertThat(in.readLine()).contains(" 100 ");
        assertThat(in.readLine()).isEmpty();
        together.countDown();
      }
      Thread.startVirtualThread(() -> send(out, isChunked, together));
      return Integer.parseInt(String.valueOf(in.readLine()).split(" ")[1]);
    }
  }

  private static void send(OutputStream out, boolean isChunked, CountDownLatch together) {
    try {
      for (int from = 0; from < BODY.length; from += PIECE) {
        if (from + PIECE == BODY.length && !together.await(1, TimeUnit.MINUTES)) {
          out.close();
        }
        out.write((isChunked ? "%x\r\n".formatted(PIECE) : "").getBytes(ISO_8859_1));
        out.write(BODY, from, PIECE);
        out.write((isChunked ? "\r\n" : "").getBytes(ISO_8859_1));
      }
      out.write((isChunked ? "0\r\n\r\n" : "").getBytes(ISO_8859_1));
    } catch (IOException | InterruptedException refused) {
      // The response tells the outcome.
    }
  }
}
