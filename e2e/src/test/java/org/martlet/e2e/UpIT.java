package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.e2e.machine.UpMachine;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketAlreadyExistsException;

/// What a new user sees of `./martlet`.
@Tag("operations")
class UpIT {
  @TempDir Path work;

  @Test
  @Tag("short")
  void printsWhatToPasteAndKeepsTheDataOverARestart() throws IOException {
    byte[] body = "hello".getBytes(StandardCharsets.UTF_8);
    try (UpMachine cluster = UpMachine.up(work.resolve("data"))) {
      assertThat(cluster.server().output())
          .contains(
              "test:tester", "testing", "AUTH_test", "curl ", "swift ", "rclone ", cluster.url());
      assertThat(cluster.server().output())
          .contains("mc alias set martlet " + cluster.url() + " test:tester2 testing2");
      SwiftClient client = cluster.client();
      client.createContainer("c");
      try (S3Client first = new Tenant(cluster.url(), "test").s3("test:tester2", "testing2");
          S3Client second = new Tenant(cluster.url(), "test2").s3("test2:tester2", "testing2")) {
        first.createBucket(request -> request.bucket("one-owner"));
        assertThatThrownBy(() -> second.createBucket(request -> request.bucket("one-owner")))
            .isInstanceOf(BucketAlreadyExistsException.class);
      }
      assertThat(client.put("/c/o", body, "X-Object-Meta-Colour", "blue").statusCode())
          .isEqualTo(201);
      cluster.stop();
      cluster.start();
      HttpResponse<byte[]> read = cluster.client().get("/c/o");
      assertThat(read.body()).isEqualTo(body);
      assertThat(read.headers().firstValue("X-Object-Meta-Colour")).contains("blue");
      assertThat(cluster.client().list("c")).containsExactly("o");
    }
  }

  @Test
  void knowsTheUsersOfSwiftsOwnAllInOne() {
    Map<String, String> accounts =
        Map.of(
            "test:tester testing", "AUTH_test",
            "test:tester2 testing2", "AUTH_test",
            "test2:tester2 testing2", "AUTH_test2",
            "test:tester3 testing3", "AUTH_test",
            "test5:tester5 testing5", "AUTH_test5",
            "admin:admin admin", "AUTH_admin");
    try (UpMachine cluster = UpMachine.up(work.resolve("data"))) {
      accounts.forEach(
          (login, account) -> {
            String[] userAndKey = login.split(" ");
            assertThat(SwiftClient.login(cluster.url(), userAndKey[0], userAndKey[1]).storageUrl())
                .endsWith("/v1/" + account);
          });
    }
  }

  @Test
  void unlikeOtherServersItStartsWithAStrayVariableAndStopsAtAHangUp() throws IOException {
    assumeFalse(MartletProcess.isHangUpIgnored(), "SIGHUP is ignored here, as under nohup");
    Path data = work.resolve("data");
    try (UpMachine cluster =
        UpMachine.up(data, Map.of("MARTLET_PROXI__S3__PORT", "1"), "--devices=1")) {
      cluster.server().reload();
      assertThat(cluster.server().exitCode()).isZero();
      assertThat(cluster.server().output()).endsWith("Stopping.").doesNotContain("INFO");
      assertThat(data.resolve("logs/martlet.log")).content().contains("MARTLET_PROXI__S3__PORT");
    }
  }

  @Test
  void aBusyPortIsOneClearLine() throws IOException {
    try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        MartletProcess process =
            MartletProcess.start(
                "up",
                "--data",
                work.resolve("data").toString(),
                "--port",
                "" + busy.getLocalPort())) {
      assertThat(process.exitCode()).isEqualTo(1);
      assertThat(process.output().strip().lines()).hasSize(1);
      assertThat(process.output())
          .contains("" + busy.getLocalPort(), "in use")
          .doesNotContain("Exception");
    }
  }

  @Test
  void aConsoleThatOthersReachWantsTlsAlsoWithoutAPort() {
    // Unusual for this machine's own address, so the check takes it for another. Nobody else could
    // connect if the check were missing.
    Map<String, String> open = Map.of("MARTLET_PROXY_SERVER__CONSOLE__BIND_IP", "0:0:0:0:0:0:0:1");
    try (MartletProcess process =
        MartletProcess.start(
            open, "up", "--data", work.resolve("data").toString(), "--port", "0")) {
      assertThat(process.exitCode()).isEqualTo(1);
      assertThat(process.output().strip().lines()).hasSize(1);
      assertThat(process.output())
          .contains("proxy-server.toml", "console.trusted_proxies")
          .doesNotContain("Exception");
    }
  }

  @Test
  void theSampleUsersAreRefusedWhereOthersCanConnect() {
    // If the check were missing, the start would fail at these files, before a port opens.
    String none = work.resolve("none.pem").toString();
    Map<String, String> tls =
        Map.of(
            "MARTLET_PROXY_SERVER__TLS__CERTIFICATE", none, "MARTLET_PROXY_SERVER__TLS__KEY", none);
    try (MartletProcess process =
        MartletProcess.start(
            tls, "up", "--data=" + work.resolve("data"), "--devices=1", "--address=0.0.0.0")) {
      assertThat(process.exitCode()).isEqualTo(1);
      assertThat(process.output()).contains("everybody knows", "admin:admin", "martlet serve DIR");
    }
  }

  @Test
  void aSecondUpOnTheSameDataIsOneClearLine() throws IOException {
    Path data = work.resolve("data");
    try (UpMachine first = UpMachine.up(data);
        MartletProcess second =
            MartletProcess.start("up", "--data", data.toString(), "--port", "0")) {
      assertThat(second.exitCode()).isEqualTo(1);
      assertThat(second.output().strip().lines()).hasSize(1);
      assertThat(second.output()).contains("another process").doesNotContain("Exception");
      assertThat(first.client().get("").statusCode()).isBetween(200, 204);
    }
  }

  @Test
  void dataOfAnotherVersionIsOneClearLine() throws IOException {
    Path data = work.resolve("data");
    UpMachine cluster = UpMachine.up(data);
    cluster.stop();
    Path marker = data.resolve("martlet.json");
    Files.writeString(
        marker,
        Files.readString(marker)
            .replaceAll("\"format_version\"\\s*:\\s*1", "\"format_version\": 999"));
    try (MartletProcess process =
        MartletProcess.start("up", "--data", data.toString(), "--port", "0")) {
      assertThat(process.exitCode()).isEqualTo(1);
      assertThat(process.output().strip().lines()).hasSize(1);
      assertThat(process.output()).contains("version", "999").doesNotContain("Exception");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "up",
    "proxy-server",
    "object-server",
    "container-server",
    "node",
    "ring-builder",
    "get-nodes"
  })
  void everyCommandExplainsItself(String command) {
    try (MartletProcess help = MartletProcess.start(command, "--help")) {
      assertThat(help.exitCode()).isZero();
      assertThat(help.output()).contains("Usage: martlet " + command);
      assertThat(help.output().lines()).allMatch(line -> line.length() <= 100);
    }
  }

  @Test
  void helpNamesEveryCommand() {
    try (MartletProcess help = MartletProcess.start("help", "all")) {
      assertThat(help.exitCode()).isZero();
      assertThat(help.output())
          .contains(
              "up",
              "proxy-server",
              "object-server",
              "container-server",
              "node",
              "ring-builder",
              "get-nodes");
    }
  }

  @Test
  void anUnknownOptionIsExplainedWithoutAStackTrace() {
    try (MartletProcess process = MartletProcess.start("up", "--prot", "80")) {
      assertThat(process.exitCode()).isEqualTo(2);
      assertThat(process.output()).contains("--prot").doesNotContain("Exception", "\tat ");
    }
  }
}
