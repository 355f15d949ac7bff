package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.MartletProcess.Finished;

/// `martlet serve` with the JVM flags that users get. Servers with [MartletProcess#QUICK_START]
/// never use the vector kernels for parity and MD5.
@Tag("repair")
class VectorKernelsIT {
  private static final String ADDRESS = "127.0.50.20";
  private static final String URL = "http://" + ADDRESS + ":14080";
  private static final String METRICS = "http://" + ADDRESS + ":14203/metrics";
  private static final String SECRET = "a secret of the app";
  private static final String PARITY_KERNEL = "erasure coding uses vector instructions";
  private static final String MD5_KERNEL = "vector lanes for MD5";

  /// One upload for every two processors gets the JDK's MD5. The others fill eight lanes.
  private static final int UPLOADS = 12;

  private static final int MOST_PROCESSORS = 8;
  private static final int PIECE = 50_000;

  @TempDir private Path work;
  private int objects;

  @Test
  void whatTheVectorKernelsWroteOutlivesTwoOfSixDisks() throws Exception {
    assumeTrue(hasVectors(), "this processor lacks AVX2, or the system does not report it");
    boolean isLarge = Runtime.getRuntime().availableProcessors() > MOST_PROCESSORS;
    try (MartletProcess server =
        serve(isLarge ? "-XX:ActiveProcessorCount=" + MOST_PROCESSORS : "")) {
      server.await(Pattern.compile("^  home "));
      addErasureCoding();
      SwiftClient client = SwiftClient.login(URL, "main:admin", SECRET);
      client.createContainer("c");

      // These start both trials, and get scalar code meanwhile.
      uploadTogether(client);
      server.await(Pattern.compile(PARITY_KERNEL));
      server.await(Pattern.compile(MD5_KERNEL));
      uploadTogether(client);
      uploadTogether(client);
      Waiting.await(
          "all fragments", () -> sum("martlet_object_stored_fragments", "") == 6 * objects);

      lose("d2");
      lose("d5");
      readAll();
      assertThat(server.stop()).as(server.output()).isZero();
    }
    // A fault that the vector kernel makes in both directions could cancel itself out.
    try (MartletProcess scalar = serve(MartletProcess.QUICK_START)) {
      scalar.await(Pattern.compile("^  home "));
      readAll();
      assertThat(scalar.output()).doesNotContain(PARITY_KERNEL);
    }
  }

  /// Other processors may be faster with scalar code, and then keep it.
  private static boolean hasVectors() throws IOException {
    Path processors = Path.of("/proc/cpuinfo");
    return Files.exists(processors) && Files.readString(processors).contains(" avx2");
  }

  private MartletProcess serve(String moreJvmFlags) {
    Map<String, String> variables = new HashMap<>(MartletProcess.UNHURRIED);
    variables.putAll(MartletProcess.NO_RESERVE);
    variables.putAll(Map.of("MARTLET_JVM_OPTS", moreJvmFlags, "MARTLET_HEAP", ""));
    variables.putAll(Map.of("MARTLET_ACCESS_KEY", "app", "MARTLET_SECRET_KEY", SECRET));
    List<String> arguments = new ArrayList<>(List.of("serve", home(), "--address=" + ADDRESS));
    arguments.addAll(List.of("--port=14080", "--console-port=14090", "--storage-port=14200"));
    arguments.add("--verbose");
    IntStream.rangeClosed(1, 6).forEach(n -> arguments.add(work.resolve("d" + n).toString()));
    return MartletProcess.start(variables, arguments.toArray(String[]::new));
  }

  private String home() {
    return "--home=" + work.resolve("home");
  }

  /// With five replicas, every record keeps its majority without two disks.
  private void addErasureCoding() {
    String martlet = MartletProcess.home().resolve("martlet").toString();
    List<String> command = new ArrayList<>(List.of(martlet, "cluster", "apply", home(), "--yes"));
    command.addAll(List.of("--erasure=4+2", "--record-replicas=5", "--default"));
    Finished apply = MartletProcess.run(command, null);
    assertThat(apply.exitCode()).as(apply.output()).isZero();
  }

  /// Sends a piece of each body in turn, because only uploads that overlap share lanes.
  private void uploadTogether(SwiftClient client) throws Exception {
    List<byte[]> bodies = new ArrayList<>();
    List<HttpURLConnection> uploads = new ArrayList<>();
    for (int i = 0; i < UPLOADS; i++, objects++) {
      bodies.add(body(objects));
      uploads.add(beginUpload(client, objects, bodies.getLast().length));
    }
    for (int at = 0; at < bodies.getLast().length; at += PIECE) {
      for (int i = 0; i < UPLOADS; i++) {
        byte[] body = bodies.get(i);
        if (at < body.length) {
          OutputStream out = uploads.get(i).getOutputStream();
          out.write(body, at, Math.min(PIECE, body.length - at));
          out.flush();
        }
      }
    }
    for (int i = 0; i < UPLOADS; i++) {
      assertThat(uploads.get(i).getResponseCode()).isEqualTo(201);
      assertThat(uploads.get(i).getHeaderField("ETag")).isEqualTo(md5(bodies.get(i)));
      uploads.get(i).disconnect();
    }
  }

  private static HttpURLConnection beginUpload(SwiftClient client, int number, int length)
      throws IOException {
    URI uri = URI.create(client.storageUrl() + "/c/" + number);
    HttpURLConnection upload = (HttpURLConnection) uri.toURL().openConnection();
    upload.setRequestMethod("PUT");
    upload.setRequestProperty("X-Auth-Token", client.token());
    upload.setDoOutput(true);
    upload.setFixedLengthStreamingMode(length);
    return upload;
  }

  /// Each is longer than the one before, and ends elsewhere in a stripe and in a block of MD5.
  private static byte[] body(int number) {
    byte[] body = new byte[(2 << 20) + number * 20_011];
    new Random(number).nextBytes(body);
    return body;
  }

  private static String md5(byte[] body) throws GeneralSecurityException {
    return HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(body));
  }

  /// Leaves an empty directory, as an unmounted disk does.
  private void lose(String disk) throws IOException {
    Files.move(work.resolve(disk), work.resolve("lost-" + disk));
    Files.createDirectory(work.resolve(disk));
    String online = "device=\"%s\",state=\"online\"".formatted(disk);
    // A disk has no samples for a moment while the server registers it anew.
    Waiting.await(
        disk + " to be offline",
        () -> samples("martlet_object_device_state", online).equals(List.of(0L)));
  }

  private void readAll() throws Exception {
    SwiftClient client = SwiftClient.login(URL, "main:admin", SECRET);
    for (int number = 0; number < objects; number++) {
      byte[] body = body(number);
      HttpResponse<byte[]> read = client.get("/c/" + number);
      assertThat(read.statusCode()).as("object %d", number).isEqualTo(200);
      assertThat(Arrays.mismatch(read.body(), body)).as("object %d", number).isEqualTo(-1);
      assertThat(read.headers().firstValue("ETag")).contains(md5(body));
    }
    // One body in fifteen has lost only its parity.
    assertThat(sum("martlet_proxy_coded_reads_total", "decoded")).isGreaterThan(objects / 2);
  }

  /// Adds up the samples of a metric whose labels contain that text. There must be one.
  private static long sum(String metric, String label) throws IOException {
    return samples(metric, label).stream()
        .reduce(Long::sum)
        .orElseThrow(() -> new AssertionError("no sample of " + metric));
  }

  private static List<Long> samples(String metric, String label) throws IOException {
    try (InputStream page = URI.create(METRICS).toURL().openStream()) {
      return new String(page.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith(metric + "{") && line.contains(label))
          .map(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
          .toList();
    }
  }
}
