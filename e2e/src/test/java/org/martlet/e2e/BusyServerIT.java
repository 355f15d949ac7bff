package org.martlet.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.Iterables;
import com.google.common.collect.ObjectArrays;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/// A lone server with its usual timeouts is slow, not broken, while its disk or its process stalls,
/// and beside clients that send slowly.
@Tag("resources")
class BusyServerIT {
  private static final String SECRET = "a-secret-of-the-app";
  private static final Duration STALL = Duration.ofSeconds(5);
  private static final int SLOW_CLIENTS = 500;
  private static final int SLOW_BYTES = 2048;
  private static final byte[] LARGE = new byte[1 << 20];

  @TempDir Path work;

  private final int port = FreePorts.findRow(8);
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private final AtomicInteger rounds = new AtomicInteger();
  private final Map<String, String> variables = new HashMap<>(MartletProcess.NO_RESERVE);
  private volatile boolean isOver;

  BusyServerIT() throws IOException {
    new Random(1).nextBytes(LARGE);
  }

  private MartletProcess serve(String... more) {
    variables.put("MARTLET_ACCESS_KEY", "app");
    variables.put("MARTLET_SECRET_KEY", SECRET);
    variables.put("MARTLET_BUCKETS", "photos");
    variables.put("MARTLET_MEMORY", "512m");
    variables.put("MARTLET_HEAP", "");
    variables.put("MARTLET_OBJECT_SERVER__STORE__DISK_KIND", "ssd");
    String[] usual = {
      "serve", "--port=" + port, "--console-port=" + (port + 1), "--storage-port=" + (port + 2)
    };
    MartletProcess server =
        MartletProcess.start(variables, ObjectArrays.concat(usual, more, String.class));
    server.await(Pattern.compile("^  home "));
    return server;
  }

  private S3Client client() {
    return S3Client.builder()
        .endpointOverride(URI.create("http://127.0.0.1:" + port))
        .region(Region.US_EAST_1)
        .forcePathStyle(true)
        .credentialsProvider(() -> AwsBasicCredentials.create("app", SECRET))
        .overrideConfiguration(it -> it.retryStrategy(AwsRetryStrategy.doNotRetry()))
        .build();
  }

  @Test
  void aStallOfItsDiskOrItsProcessFailsNothing() throws Exception {
    try (Ext4Image disk = disk("disk");
        MartletProcess server = serve(disk.mountPoint().resolve("data").toString());
        S3Client s3 = client();
        ExecutorService clients = Executors.newCachedThreadPool()) {
      try {
        for (int i = 0; i < 24; i++) {
          int kind = i % 6;
          String name = "name-" + i;
          clients.execute(() -> work(s3, kind, name));
        }
        for (int stall = 0; stall < 2; stall++) {
          awaitWork();
          disk.freeze();
          Waiting.pause(STALL);
          disk.thaw();
          awaitWork();
          signal("-STOP", server);
          Waiting.pause(STALL);
          signal("-CONT", server);
        }
        awaitWork();
      } finally {
        isOver = true;
      }
      clients.close();
      assertThat(failures).as(complaints(server)).isEmpty();
    }
  }

  /// The third replica does not count, as while its disk is being filled. The stalled one lacks the
  /// new rows, so a listing must first bring them there.
  @Test
  void aListingWaitsForTheStalledDiskThatItBringsRowsTo() throws Exception {
    try (Ext4Image stalled = disk("second");
        Ext4Image hung = disk("third");
        MartletProcess server =
            serve(
                work.resolve("d1").toString(),
                stalled.mountPoint().resolve("d2").toString(),
                hung.mountPoint().resolve("d3").toString());
        S3Client s3 = client()) {
      hung.freeze();
      try {
        Waiting.await(
            "the third listing is given up",
            () -> {
              roundTrip(s3, "before", new byte[4096]);
              s3.listObjectsV2(it -> it.bucket("photos"));
              return server.output().contains(":" + (port + 3) + "/d3 fails too often");
            });
        uploadAndListDuring(stalled, Duration.ofSeconds(7), server);
      } finally {
        hung.thaw();
      }
    }
  }

  @Test
  void theQueuesFollowALongerNodeTimeout() throws Exception {
    variables.put("MARTLET_PROXY_SERVER__BACKEND__NODE_TIMEOUT", "30 s");
    try (Ext4Image disk = disk("disk");
        MartletProcess server = serve(disk.mountPoint().resolve("data").toString())) {
      uploadAndListDuring(disk, Duration.ofSeconds(14), server);
    }
  }

  private void uploadAndListDuring(Ext4Image disk, Duration stall, MartletProcess server) {
    Map<String, Future<?>> requests = new TreeMap<>();
    try (S3Client s3 = client();
        ExecutorService clients = Executors.newCachedThreadPool()) {
      roundTrip(s3, "before", new byte[4096]);
      s3.listObjectsV2(it -> it.bucket("photos"));
      disk.freeze();
      for (int i = 0; i < 8; i++) {
        String name = "name-" + i;
        requests.put("upload " + i, clients.submit(() -> roundTrip(s3, name, new byte[4096])));
        Waiting.pause(stall.dividedBy(8));
        requests.put(
            "listing " + i, clients.submit(() -> s3.listObjectsV2(it -> it.bucket("photos"))));
      }
      disk.thaw();
    }
    requests.values().removeIf(request -> request.state() == Future.State.SUCCESS);
    assertThat(requests.keySet()).as(complaints(server)).isEmpty();
  }

  private Ext4Image disk(String name) throws IOException {
    assumeTrue(Ext4Image.missing().isEmpty(), () -> Ext4Image.missing().orElseThrow());
    return Ext4Image.create(work.resolve(name + ".img"), work.resolve(name), 2L << 30, "rw");
  }

  private static String complaints(MartletProcess server) {
    return server
        .output()
        .lines()
        .filter(line -> line.contains(" WARN ") || line.contains(" ERROR "))
        .limit(20)
        .collect(Collectors.joining("\n"));
  }

  private static void signal(String name, MartletProcess server) {
    MartletProcess.run(List.of("kill", name, Long.toString(server.pid())), null);
  }

  private void awaitWork() {
    int before = rounds.get();
    Waiting.await("more rounds", () -> rounds.get() > before + 40);
  }

  private void work(S3Client s3, int kind, String name) {
    while (!isOver) {
      try {
        switch (kind) {
          case 0, 1 -> roundTrip(s3, name, kind == 0 ? new byte[4096] : LARGE);
          case 2 -> s3.listObjectsV2(it -> it.bucket("photos"));
          case 3 -> s3.deleteObject(it -> it.bucket("photos").key(name));
          case 4 -> inParts(s3, name);
          default -> {
            s3.createBucket(it -> it.bucket(name));
            s3.deleteBucket(it -> it.bucket(name));
          }
        }
      } catch (RuntimeException | AssertionError e) {
        failures.add(kind + ": " + e);
      }
      rounds.incrementAndGet();
      // So that some begin during a stall.
      Waiting.pause(Duration.ofMillis(ThreadLocalRandom.current().nextInt(2000)));
    }
  }

  private static void roundTrip(S3Client s3, String key, byte[] body) {
    s3.putObject(it -> it.bucket("photos").key(key), RequestBody.fromBytes(body));
    assertThat(s3.getObjectAsBytes(it -> it.bucket("photos").key(key)).asByteArray())
        .isEqualTo(body);
  }

  private static void inParts(S3Client s3, String key) {
    String id = s3.createMultipartUpload(it -> it.bucket("photos").key(key)).uploadId();
    String etag =
        s3.uploadPart(
                it -> it.bucket("photos").key(key).uploadId(id).partNumber(1),
                RequestBody.fromString("miaow"))
            .eTag();
    s3.completeMultipartUpload(
        it ->
            it.bucket("photos")
                .key(key)
                .uploadId(id)
                .multipartUpload(
                    all -> all.parts(CompletedPart.builder().partNumber(1).eTag(etag).build())));
    s3.getObjectAsBytes(it -> it.bucket("photos").key(key));
  }

  @Test
  void slowUploadsDoNotStopAFastOne() throws Exception {
    List<Socket> slow = new ArrayList<>();
    try (MartletProcess server = serve("--erasure=4+2", work.resolve("d{1...6}").toString());
        S3Client s3 = client();
        ExecutorService fast = Executors.newSingleThreadExecutor()) {
      String token = token();
      int sent = 100 << 10;
      for (int i = 0; i < SLOW_CLIENTS; i++) {
        slow.add(begin(token, "slow-" + i));
      }
      // They begin fast, as telephones do. The sockets' buffers take it.
      for (Socket socket : slow) {
        socket.getOutputStream().write(LARGE, 0, sent);
      }
      Future<?> uploads =
          fast.submit(
              () -> {
                Waiting.pause(STALL);
                IntStream.range(0, 10).forEach(i -> roundTrip(s3, "fast", LARGE));
              });
      for (; !uploads.isDone(); sent += SLOW_BYTES) {
        for (Socket socket : slow) {
          socket.getOutputStream().write(LARGE, sent, SLOW_BYTES);
        }
        Waiting.pause(Duration.ofSeconds(1));
      }
      uploads.get();
      assertThat(mostResidentKib(server)).isLessThan(512 << 10);
      // The first ones have stripes, and the last ones are replicas.
      for (Socket socket : Iterables.concat(slow.subList(0, 5), slow.reversed().subList(0, 5))) {
        socket.getOutputStream().write(LARGE, sent, LARGE.length - sent);
        assertThat(new String(socket.getInputStream().readNBytes(12), UTF_8))
            .as(() -> complaints(server))
            .isEqualTo("HTTP/1.1 201");
      }
      assertThat(s3.getObjectAsBytes(it -> it.bucket("photos").key("slow-499")).asByteArray())
          .isEqualTo(LARGE);
    } finally {
      for (Socket socket : slow) {
        socket.close();
      }
    }
  }

  private static long mostResidentKib(MartletProcess server) throws IOException {
    String status = Files.readString(Path.of("/proc/" + server.pid() + "/status"));
    return Long.parseLong(status.replaceFirst("(?s).*VmHWM:\\s*([0-9]+).*", "$1"));
  }

  private String token() throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(
              HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/auth/v1.0"))
                  .headers("X-Auth-User", "main:admin", "X-Auth-Key", SECRET)
                  .build(),
              HttpResponse.BodyHandlers.discarding())
          .headers()
          .firstValue("X-Auth-Token")
          .orElseThrow();
    }
  }

  private Socket begin(String token, String name) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket
        .getOutputStream()
        .write(
            "PUT /v1/AUTH_main/photos/%s HTTP/1.1\r\nHost: a\r\nX-Auth-Token: %s\r\nContent-Length: %d\r\n\r\n"
                .formatted(name, token, LARGE.length)
                .getBytes(UTF_8));
    return socket;
  }
}
