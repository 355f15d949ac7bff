package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.io.MoreFiles;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// `martlet server`, with MinIO's own client.
@Tag("iam")
class MinioServerIT {
  private static final String HOST = "127.0.1.126:18126";
  private static final String SECRET = "minioadmin";

  private static final Path MC =
      Path.of(System.getProperty("user.home"), ".cache/martlet-clients/programs/bin/mc");

  @TempDir Path work;

  private MartletProcess server(Map<String, String> variables, String... more) {
    Map<String, String> all = new HashMap<>(variables);
    all.putAll(MartletProcess.NO_RESERVE);
    all.putAll(MartletProcess.UNHURRIED);
    all.putAll(Map.of("MINIO_ROOT_USER", "root", "MINIO_ROOT_PASSWORD", SECRET));
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "server",
                "--address",
                HOST,
                work.resolve("data").toString(),
                "--storage-port=18128"));
    arguments.addAll(List.of(more));
    return MartletProcess.start(all, arguments.toArray(String[]::new));
  }

  private String mc(String... words) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "MC_HOST_here=http://root:" + SECRET + "@" + HOST,
                MC.toString(),
                "-C",
                work.resolve("mc").toString()));
    command.addAll(List.of(words));
    MartletProcess.Finished done = MartletProcess.run(command, work);
    assertThat(done.exitCode()).as(done.output()).isZero();
    return done.output();
  }

  private static String ask(String line, String host, String fields) throws IOException {
    try (Socket socket = new Socket(InetAddress.ofLiteral("127.0.1.126"), 18_126)) {
      socket
          .getOutputStream()
          .write(
              "%s HTTP/1.1\r\nHost: %s\r\n%sConnection: close\r\n\r\n"
                  .formatted(line, host, fields)
                  .getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static String preflight() throws IOException {
    return ask(
        "OPTIONS /photos/a",
        HOST,
        "Origin: https://app.example\r\nAccess-Control-Request-Method: PUT\r\n");
  }

  @Test
  void aScriptForMinioWorksTwice() throws IOException {
    assumeTrue(
        Files.isExecutable(MC), "mc is not there (.ci/run installs it): this test is skipped");
    Path folder = Files.createDirectories(work.resolve("data/photos"));
    Files.writeString(work.resolve("a"), "miaow");
    try (MartletProcess first =
        server(
            Map.of("MINIO_DOMAIN", "minio", "MINIO_UPDATE", "off", "MINIO_REGION", "north"),
            "--quiet")) {
      first.await(Pattern.compile("^  home "));
      mc("ready", "here");
      assertThat(mc("ping", "--count", "1", "here")).contains("status=ok");
      mc("cp", "a", "here/photos/a");
      mc("anonymous", "set", "download", "here/photos");
      assertThat(ask("GET /a", "photos.minio", "")).endsWith("miaow");
      assertThat(ask("GET /photos?location", HOST, "")).contains("north");
      assertThat(preflight())
          .containsIgnoringCase("Allow-Origin: *")
          .doesNotContainIgnoringCase("Credentials");

      mc("mb", "here/minio");
      mc("cp", "a", "here/minio/health/live");
      assertThat(mc("cat", "here/minio/health/live")).isEqualTo("miaow");
      assertThat(ask("GET /minio/health/live", "node1.minio", "")).endsWith("ready\n");
      assertThat(ask("GET /minio/health/cluster?maintenance=true", HOST, ""))
          .startsWith("HTTP/1.1 501");
      assertThat(first.output())
          .contains(" MINIO_UPDATE. See", "--quiet has no effect", "everybody knows")
          .doesNotContain(SECRET);
      assertThat(first.stop()).isZero();
    }
    Files.createDirectories(folder);
    try (MartletProcess second =
        server(Map.of("MINIO_API_CORS_ALLOW_ORIGIN", "https://other.example"))) {
      second.await(Pattern.compile("^  home "));
      assertThat(mc("cat", "here/photos/a")).isEqualTo("miaow");
      assertThat(mc("ls", "here").lines()).hasSize(2);
      assertThat(preflight()).startsWith("HTTP/1.1 403");
    }
  }

  @Test
  void aRefusalChangesNothing() throws IOException {
    Path folder = Files.createDirectories(work.resolve("data/photos"));
    Files.createFile(work.resolve("public.crt"));
    refuses("docs/run/encryption.md", server(Map.of("MINIO_KMS_SECRET_KEY", "k:v")));
    refuses("martlet cluster join", server(Map.of(), "http://m{1...4}/data"));
    refuses("TLS__CERTIFICATE=", server(Map.of(), "-S", work.toString()));
    refuses("CONSOLE__BIND_IP", server(Map.of(), "--console-address", "127.0.0.1:18127"));
    refuses("martlet: ", server(Map.of(), "--home", work.resolve("public.crt/home").toString()));
    Path own = Files.createDirectory(work.resolve("data/.minio.sys"));
    refuses("docs/run/migrate.md", server(Map.of()));
    assertThat(MoreFiles.listFiles(work.resolve("data"))).containsExactlyInAnyOrder(folder, own);
  }

  private static void refuses(String remedy, MartletProcess server) {
    try (server) {
      server.await(Pattern.compile(Pattern.quote(remedy)));
      assertThat(server.exitCode()).isOne();
    }
  }

  private record Heard(String authorization, JsonNode message) {}

  private static HttpServer receiver(Map<String, Heard> byKey) throws IOException {
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        exchange -> {
          JsonNode message = JsonMapper.shared().readTree(exchange.getRequestBody());
          byKey.put(
              message.path("Key").asString(),
              new Heard(exchange.getRequestHeaders().getFirst("Authorization"), message));
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    return server;
  }

  @Test
  void aReceiverForMinioGetsItsTokenAndItsFormat() throws IOException {
    assumeTrue(
        Files.isExecutable(MC), "mc is not there (.ci/run installs it): this test is skipped");
    Map<String, Heard> heard = new ConcurrentHashMap<>();
    var receiver = receiver(heard);
    String arn = "arn:minio:sqs::App:webhook";
    Files.writeString(work.resolve("a.ogg"), "miaow");
    Files.write(work.resolve("parts.mp4"), new byte[17 << 20]);
    try (MartletProcess server =
        server(
            Map.of(
                "MINIO_DEFAULT_BUCKETS",
                "media",
                "MINIO_NOTIFY_WEBHOOK_ENABLE_App",
                "on",
                "MINIO_NOTIFY_WEBHOOK_ENDPOINT_App",
                "http://127.0.0.1:" + receiver.getAddress().getPort(),
                "MINIO_NOTIFY_WEBHOOK_AUTH_TOKEN_App",
                "sesame"),
            "--verbose")) {
      server.await(Pattern.compile("^  home "));
      mc("ready", "here");
      mc("event", "add", "here/media", arn, "--prefix", "c++/");
      mc("event", "add", "here/media", arn, "--prefix", "c++/", "--ignore-existing");
      assertThat(mc("event", "ls", "here/media", arn)).containsOnlyOnce("prefix=\"c++/\"");
      mc("cp", "a.ogg", "here/media/c++/a b~*.ogg");
      mc("cp", "parts.mp4", "here/media/c++/parts");

      Waiting.await("both events", () -> heard.size() == 2);
      Heard small = heard.get("media/c++/a b~*.ogg");
      assertThat(small.authorization).isEqualTo("Bearer sesame");
      assertThat(small.message.path("EventName").asString()).isEqualTo("s3:ObjectCreated:Put");
      assertThat(small.message.at("/Records/0/s3/object").toString())
          .contains("\"key\":\"c%2B%2B%2Fa+b~%2A.ogg\"", "\"contentType\":\"audio/ogg\"");
      assertThat(heard.get("media/c++/parts").message.toString())
          .contains("s3:ObjectCreated:CompleteMultipartUpload", "\"contentType\":\"video/mp4\"");
      mc("event", "rm", "here/media", arn, "--prefix", "c++/");
      assertThat(mc("event", "ls", "here/media")).isBlank();
      assertThat(server.output()).doesNotContain("sesame", "MINIO_NOTIFY");
    } finally {
      receiver.stop(0);
    }
  }

  private static HttpResponse<String> browse(HttpClient http, String url) throws Exception {
    return http.send(
        HttpRequest.newBuilder(URI.create(url)).header("Accept", "text/html,*/*").build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private static boolean listens(int port) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  private MartletProcess beside(int port, String settings) throws IOException {
    Path file =
        Files.writeString(
            work.resolve(port + ".env"),
            "export MINIO_ROOT_USER=root\r\nMINIO_ROOT_PASSWORD=\"%s\"\r\nMINIO_DEFAULT_BUCKETS=first\r\n%s"
                .formatted(SECRET, settings));
    Map<String, String> all = new HashMap<>(MartletProcess.NO_RESERVE);
    all.putAll(MartletProcess.UNHURRIED);
    all.put("MINIO_CONFIG_ENV_FILE", file.toString());
    String data = work.resolve("data" + port).toString();
    return MartletProcess.start(
        all, "server", data, "--address=:" + port, "--config-dir=" + work, "--memlimit", "1g");
  }

  @Test
  void twoServersOnOneHostTakeTheirKeyFromTheFirstRequestOn() throws Exception {
    try (MartletProcess one = beside(18_160, "");
        MartletProcess other = beside(18_162, "MINIO_BROWSER=off");
        HttpClient http = HttpClient.newHttpClient()) {
      for (int port : List.of(18_160, 18_162)) {
        Waiting.await("the port " + port, () -> listens(port));
        List<String> curl =
            List.of(
                "curl",
                "-sS",
                "--retry",
                "3",
                "--aws-sigv4",
                "aws:amz:us-east-1:s3",
                "-u",
                "root:" + SECRET,
                "-H",
                "x-amz-content-sha256: UNSIGNED-PAYLOAD",
                "http://127.0.0.1:" + port + "/first");
        assertThat(MartletProcess.run(curl, work).output()).contains("<ListBucketResult");
      }
      one.await(Pattern.compile("^  home "));
      other.await(Pattern.compile("^  console +off"));
      assertThat(one.output()).contains("--config-dir has no effect", "--memlimit has no effect");
      assertThat(listens(18_163)).isFalse();
      assertThat(browse(http, "http://127.0.0.1:18162").statusCode()).isEqualTo(404);
      for (String url : List.of("http://127.0.0.1:18160", "http://127.0.0.1:18161")) {
        assertThat(browse(http, url).headers().firstValue("Location"))
            .hasValue("https://127.0.0.1:18161/");
      }
      Files.createDirectory(work.resolve("data18160/late"));
      one.await(Pattern.compile("late is no bucket"));
      assertThat(one.output()).containsOnlyOnce("is no bucket");
    }
  }
}
