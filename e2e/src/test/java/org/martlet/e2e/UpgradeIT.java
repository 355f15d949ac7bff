package org.martlet.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.keymanager.KeyFile;

/// From a release without encryption to this one, and what its servers do if they come back.
@Tag("long")
class UpgradeIT {
  private static final Path NEW = MartletProcess.home();
  private static final byte[] NOTHING = new byte[0];
  private static final byte[] BODY = "content ".repeat(40_000).getBytes(UTF_8);
  private static final String ENCRYPTION =
      """
      [encryption]
      key = "file/default"
      objects = "all"
      managers.file = { type = "file", path = "keys" }
      """;

  @TempDir private Path root;
  private Path old;
  private NodeCluster cluster;

  @Test
  @EnabledIfSystemProperty(named = "old.release", matches = ".+")
  void noServerOfTheEarlierReleaseHandsOutCiphertext() throws IOException {
    old = Path.of(System.getProperty("old.release"));
    try (NodeCluster started = NodeCluster.startOf(old, 2, root, 3)) {
      cluster = started;
      KeyFile.create(root.resolve("proxy/keys"));
      SwiftClient client = cluster.client();
      client.createContainer("c");
      must(201, client.put("/c/plain", BODY));
      must(201, client.put("/c/plain-dynamic", NOTHING, "X-Object-Manifest", "c/secret"));
      encryptionBeginsWithFinalize();
      anOldProxyGivesErrorsAndDamagesNothing();
      anOldNodeRefusesItsDevice();
      anOldNodeWithANewDiskGetsNothingEncrypted();
    }
  }

  private void encryptionBeginsWithFinalize() throws IOException {
    cluster.restartFrom(NEW, "node1", "node2");
    SwiftClient client = proxy(NEW);
    assertThat(must(501, client.put("/c/secret", BODY)))
        .asString(UTF_8)
        .contains("martlet finalize");
    assertThat(martlet("finalize")).contains("its server is of an older", "nothing was changed");
    cluster.restartFrom(NEW, "node3");
    assertThat(martlet("finalize"))
        .contains("container server is of an older", "nothing was changed");
    cluster.restartFrom(NEW, "node1-listings");
    must(501, client.put("/c/secret", BODY));
    assertThat(martlet("finalize")).contains("format 3");
    assertThat(martlet("status")).doesNotContain("martlet finalize");
    Waiting.await(
        "the proxy to ask again", () -> client.put("/c/small", new byte[1]).statusCode() != 501);
    must(201, client.put("/c/secret", BODY, "X-Object-Meta-Color", "blue"));
    must(
        201,
        client.put(
            "/c/static?multipart-manifest=put", "[{\"path\":\"c/secret\"}]".getBytes(UTF_8)));
    must(201, client.put("/c/dynamic", NOTHING, "X-Object-Manifest", "c/secret"));
  }

  private void anOldProxyGivesErrorsAndDamagesNothing() throws IOException {
    SwiftClient client = proxy(old);
    assertThat(must(200, client.get("/c/plain"))).isEqualTo(BODY);
    mustFail(client.post("/c/secret", "X-Object-Meta-Color", "red"));
    mustFail(client.post("/c/dynamic"));
    List<String> objects = List.of("/c/secret", "/c/static", "/c/dynamic", "/c/plain-dynamic");
    for (String object : objects) {
      mustFail(client.get(object));
      mustFail(client.get(object, "Range", "bytes=0-9"));
      mustFail(client.copy(object, "Destination", "c/copy"));
    }
    mustFail(client.get("/c/static?multipart-manifest=get"));
    assertThat(must(200, client.get("/c/plain"))).isEqualTo(BODY);

    client = proxy(NEW);
    must(404, client.get("/c/copy"));
    assertThat(client.head("/c/secret").headers().firstValue("X-Object-Meta-Color"))
        .contains("blue");
    for (String object : objects) {
      assertThat(must(200, client.get(object))).isEqualTo(BODY);
    }
  }

  private void anOldNodeRefusesItsDevice() {
    cluster
        .launchFrom(old, "node3")
        .await(Pattern.compile("has format 3; this program knows up to 2"));
    cluster.kill("node3");
  }

  private void anOldNodeWithANewDiskGetsNothingEncrypted() throws IOException {
    Path device = root.resolve("node3/devices/d1");
    Files.move(device, root.resolve("removed"));
    ObjectServerProcess.initDevices(cluster.clusterFile(), List.of(Files.createDirectory(device)));
    cluster.restartFrom(old, "node3");
    SwiftClient client = proxy(NEW);
    must(201, client.put("/c/later", BODY));
    must(201, client.put("/c/later-small", new byte[1]));
    must(202, client.post("/c/secret", "X-Object-Meta-Color", "green"));
    replicateUntil(device, "plain-dynamic");
    assertThat(volumes(device)).doesNotContain("Sysmeta-Crypto");

    cluster.restartFrom(NEW, "node3");
    replicateUntil(device, "later-small");
    assertThat(volumes(device)).contains("Sysmeta-Crypto");
  }

  private void replicateUntil(Path device, String name) {
    Waiting.await(
        name + " on " + device,
        () -> {
          martlet("replication", "pass");
          return volumes(device).contains(name);
        });
  }

  private static String volumes(Path device) throws IOException {
    StringBuilder bytes = new StringBuilder();
    try (Stream<Path> files = Files.list(device.resolve("volumes"))) {
      for (Path file : files.toList()) {
        bytes.append(Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return bytes.toString();
  }

  /// Restarts the proxy. A new one encrypts everything.
  private SwiftClient proxy(Path release) throws IOException {
    Path file = root.resolve("proxy/proxy-server.toml");
    Files.writeString(
        file,
        Files.readString(file).replace(ENCRYPTION, "") + (release.equals(NEW) ? ENCRYPTION : ""));
    cluster.restartFrom(release, "proxy");
    return cluster.client();
  }

  private String martlet(String... arguments) {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.addFirst(NEW.resolve("martlet").toString());
    command.addAll(List.of("--cluster", cluster.clusterFile().toString()));
    return MartletProcess.run(command, null).output();
  }

  private static byte[] must(int status, HttpResponse<byte[]> response) {
    assertThat(response.statusCode()).as("%s", response.request()).isEqualTo(status);
    return response.body();
  }

  private static void mustFail(HttpResponse<byte[]> response) {
    assertThat(response.statusCode()).as("%s", response.request()).isIn(409, 501, 503);
  }
}
