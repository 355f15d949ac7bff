package org.martlet.e2e.collectors;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.machine.UpMachine;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.services.s3.S3Client;

/// An account of a cluster, with its owner's clients.
record Account(UpMachine cluster, String name, SwiftClient swift, S3Client s3)
    implements AutoCloseable {
  static Account of(UpMachine cluster, String name) {
    Tenant tenant = new Tenant(cluster.url(), name);
    S3Client s3 =
        tenant
            .s3Builder(tenant.owner(), Tenant.KEY)
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .build();
    return new Account(cluster, name, tenant.client(), s3);
  }

  /// Its name in paths.
  String id() {
    return "AUTH_" + name;
  }

  /// Runs an operator's command for this account.
  String run(String line) {
    return operate(line + " --account " + name);
  }

  /// Runs an operator's command in its cluster. It gets a process, since each command resets the
  /// log of its JVM, and several run at once.
  String operate(String line) {
    List<String> words = new ArrayList<>(List.of(line.split(" ")));
    words.add("--cluster=" + cluster.home().resolve("etc/cluster.toml"));
    words.add("--auth=" + cluster.url() + "/auth/v1.0");
    try (MartletProcess command = MartletProcess.start(Map.of(), words.toArray(String[]::new))) {
      assertThat(command.exitCode()).as("%s: %s", line, command.output()).isZero();
      return command.output();
    }
  }

  /// Makes it a remote of the other account's cluster, under its name.
  ///
  /// @param login the option that chooses the API
  void becomeRemoteOf(Account other, String login) throws IOException {
    other.operate(
        "remote add %s %s %s %s:tester --secret-file %s"
            .formatted(name, cluster.url(), login, name, keyFile()));
  }

  Path keyFile() throws IOException {
    return Files.writeString(cluster.home().resolveSibling(name + ".key"), Tenant.KEY);
  }

  static HttpResponse<byte[]> ok(HttpResponse<byte[]> response) {
    assertThat(response.statusCode())
        .as(() -> response.request() + ": " + new String(response.body(), UTF_8))
        .isBetween(200, 299);
    return response;
  }

  @Override
  public void close() {
    s3.close();
  }
}
