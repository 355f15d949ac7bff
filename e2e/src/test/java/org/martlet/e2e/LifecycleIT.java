package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.machine.UpMachine;

/// How real processes stop, read their files again, and what is in their logs.
@Tag("features")
class LifecycleIT {
  private static final int PATIENCE_MS = 30_000;

  @TempDir private Path directory;

  @Test
  void anUploadUnderWayIsFinishedAfterIdleConnectionsAreClosed() throws Exception {
    // The rest of the upload comes within that time, whatever else the machine does.
    Map<String, String> patient = Map.of("MARTLET_PROXY_SERVER__LISTEN__DRAIN_TIMEOUT", "1 min");
    try (UpMachine cluster = UpMachine.up(directory.resolve("data"), patient)) {
      String ready = "GET /ready HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";
      assertThat(RawHttp.exchange(cluster.url(), ready).body()).isEqualTo("ready\n");
      SwiftClient client = cluster.client();
      client.put("/slow", new byte[0]);
      URI url = URI.create(cluster.url());
      try (Socket upload = connect(url);
          Socket idle = connect(url)) {
        send(
            upload,
            "PUT /v1/AUTH_test/slow/o HTTP/1.1\r\nHost: a\r\nX-Auth-Token: "
                + client.token()
                + "\r\nExpect: 100-continue\r\nContent-Length: 100000\r\n\r\n");
        assertThat(readHead(upload)).startsWith("HTTP/1.1 100 ");
        send(upload, "x".repeat(50_000));
        send(idle, "GET /healthcheck HTTP/1.1\r\nHost: a\r\n\r\n");
        assertThat(readHead(idle)).startsWith("HTTP/1.1 200 ");
        CompletableFuture<Integer> exit = CompletableFuture.supplyAsync(cluster.server()::stop);
        awaitRefused(url);
        assertThat(idle.getInputStream().readAllBytes()).asString().isEqualTo("OK");
        send(upload, "x".repeat(50_000));
        assertThat(readHead(upload)).startsWith("HTTP/1.1 201 ").contains("Connection: close");
        assertThat(exit.get()).as(cluster.server().output()).isZero();
      }
    }
  }

  @Test
  void theLogHasAllLinesOfARequestUnderOneIdAndNoSecrets() throws Exception {
    try (UpMachine cluster =
        UpMachine.up(
            directory.resolve("logged"), Map.of("MARTLET_CLUSTER__LOG__STORAGE_ACCESS", "true"))) {
      SwiftClient client = cluster.client();
      client.put("/c", new byte[0]);
      // One object in four shares all its devices with the container, and needs no UPDATE.
      List<String> ids = new ArrayList<>();
      for (int i = 0; i < 16; i++) {
        ids.add(
            client.put("/c/" + i, new byte[10]).headers().firstValue("X-Trans-Id").orElseThrow());
      }
      String id = ids.getFirst();
      client.get("/c/0?temp_url_sig=0123456789abcdef0123456789abcdef");
      cluster.stop();
      List<String> log = Files.readAllLines(cluster.home().resolve("logs/martlet.log"));
      assertThat(lines(log, "martlet.proxy.access", id)).hasSize(1);
      assertThat(lines(log, "martlet.object.access", id))
          .as("one for each replica, more where another device stands in")
          .hasSizeGreaterThanOrEqualTo(3);
      assertThat(ids)
          .flatMap(each -> lines(log, "martlet.container.access", each))
          .as("their rows")
          .anyMatch(line -> line.contains("\"UPDATE "));
      assertThat(lines(log, "martlet.account.access", "tx")).isNotEmpty();
      assertThat(String.join("\n", log))
          .doesNotContain(
              client.token(),
              "0123456789abcdef0123456789abcdef",
              "\"testing\"",
              setting(cluster, "secret"),
              setting(cluster, "hash_suffix"));
    }
  }

  @Test
  void aRunningProxyReadsItsFilesAgainAndABadFileChangesNothing() throws Exception {
    assumeFalse(
        MartletProcess.isHangUpIgnored(), "SIGHUP is ignored here, as under nohup, and stays so");
    Path etc = directory.resolve("reread/etc");
    try (UpMachine cluster = UpMachine.up(directory.resolve("reread"))) {
      cluster.stop();
    }
    int port = FreePorts.find(1).getFirst();
    Path file = etc.resolve("proxy-server.toml");
    String users = Files.readString(file);
    String before = "[listen]\nbind_port = " + port + "\n" + users;
    Files.writeString(file, before);
    try (MartletProcess proxy = MartletProcess.start("proxy-server", file.toString())) {
      proxy.await(Pattern.compile("ready"));
      String url = "http://127.0.0.1:" + port;
      assertThat(login(url))
          .as("only storage, which is not there, could know the user")
          .isEqualTo(503);
      Files.writeString(
          file,
          before
              + """
              [[tempauth.user]]
              account = "new"
              user = "comer"
              key = "a key of the test"
              [metrics]
              bind_port = 1
              """);
      proxy.reload();
      proxy.await(
          Pattern.compile(
              "in force now: tempauth.user.*; in force after a restart: metrics.bind_port"));
      assertThat(login(url)).isEqualTo(200);
      Files.writeString(file, "[listen]\nbind_prot = 1\n");
      proxy.reload();
      proxy.await(Pattern.compile("nothing was changed"));
      assertThat(login(url)).isEqualTo(200);
      assertThat(proxy.output()).doesNotContain("a key of the test");
      assertThat(proxy.stop()).isZero();
    }
    Files.delete(etc.resolve("cluster.toml"));
    try (MartletProcess check = MartletProcess.start("proxy-server", "--check", file.toString())) {
      assertThat(check.exitCode()).isEqualTo(1);
      assertThat(check.output()).contains("bind_prot", "cluster.toml: there is no such file");
    }
  }

  private static int login(String url) throws IOException {
    return RawHttp.exchange(
            url,
            "GET /auth/v1.0 HTTP/1.1\r\nHost: localhost\r\nX-Auth-User: new:comer\r\n"
                + "X-Auth-Key: a key of the test\r\nConnection: close\r\n\r\n")
        .status();
  }

  private static List<String> lines(List<String> log, String logger, String id) {
    return log.stream().filter(line -> line.contains(logger) && line.contains(id)).toList();
  }

  /// A secret of the cluster, as its file has it.
  private static String setting(UpMachine cluster, String key) throws IOException {
    Path file = cluster.home().resolve("etc/cluster.toml");
    return Files.readAllLines(file).stream()
        .filter(line -> line.startsWith(key + " = "))
        .map(line -> line.substring(line.indexOf('"') + 1, line.lastIndexOf('"')))
        .findFirst()
        .orElseThrow();
  }

  private static Socket connect(URI url) throws IOException {
    Socket socket = new Socket(url.getHost(), url.getPort());
    socket.setSoTimeout(PATIENCE_MS);
    return socket;
  }

  private static void awaitRefused(URI url) throws IOException {
    while (true) {
      try (Socket socket = connect(url)) {
        LockSupport.parkNanos(1_000_000);
      } catch (ConnectException e) {
        return;
      }
    }
  }

  private static void send(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  private static String readHead(Socket socket) throws IOException {
    InputStream in = socket.getInputStream();
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int b = in.read();
      if (b < 0) {
        return head.toString();
      }
      head.append((char) b);
    }
    return head.toString();
  }
}
