package org.martlet.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.model.Md5;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.upgrade.OldRelease;
import org.martlet.keymanager.KeyFile;

/// From a release without encryption and erasure coding to this one, on a cluster made by hand.
@Tag("upgrades")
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

  private static final String POLICIES =
      """

      [[storage_policy]]
      index = 0
      name = "Policy-0"
      default = true

      [[storage_policy]]
      index = 1
      name = "ec"
      erasure = "2+1"
      """;

  @TempDir private Path root;
  private final Path old = OldRelease.of("9d5ba981");
  private NodeCluster cluster;

  @Test
  void encryptionWorksAtOnceAndTheEarlierReleaseThenRefusesTheDisks() throws IOException {
    try (NodeCluster started = NodeCluster.startOf(old, 2, root, 3)) {
      cluster = started;
      KeyFile.create(root.resolve("proxy/keys"));
      SwiftClient client = cluster.client();
      client.createContainer("c");
      must(201, client.put("/c/plain", BODY));
      must(201, client.put("/c/plain-dynamic", NOTHING, "X-Object-Manifest", "c/secret"));
      upgradeAllTogether();
      encryptionWorksAtOnce();
      plainAndEncryptedObjectsAreReadTogether();
      anOldNodeRefusesItsDevice();
    }
  }

  @Test
  void afterAnUpgradeOldObjectsAreCodedInPlaceWhileClientsWork() throws Exception {
    try (NodeCluster started = NodeCluster.startOf(old, 2, root, 3)) {
      cluster = started;
      storeOldObjects();
      List<String> before = whatClientsSee();
      upgradeAllTogether();
      assertThat(whatClientsSee()).isEqualTo(before);
      underLoad(this::addErasurePolicy);
      roll("proxy");
      underLoad(
          () -> {
            codeInPlace("/c", "plain");
            codeInPlace("/v", "kept");
          });
      assertThat(whatClientsSee()).isEqualTo(before);
      cluster.kill("node2");
      assertThat(whatClientsSee()).isEqualTo(before);
      assertThat(martlet("where", "/AUTH_test/c/plain")).contains("2 of 3 fragments", "NO more");
    }
  }

  private void storeOldObjects() throws IOException {
    SwiftClient client = cluster.client();
    client.createContainer("c");
    must(201, client.put("/v", NOTHING, "X-Versions-Enabled", "true"));
    for (String path : List.of("/c/plain", "/v/kept", "/v/kept")) {
      must(201, client.put(path, BODY));
    }
    must(202, client.post("/c/plain", "X-Object-Meta-Color", "red"));
    must(
        201,
        client.put(
            "/c/plain-static?multipart-manifest=put", "[{\"path\":\"c/plain\"}]".getBytes(UTF_8)));
    must(
        201,
        client.put(
            "/c/plain-link",
            NOTHING,
            "X-Symlink-Target",
            "c/plain",
            "X-Symlink-Target-Etag",
            Md5.hex(BODY)));
  }

  private List<String> whatClientsSee() throws IOException {
    SwiftClient client = cluster.client();
    List<String> seen = new ArrayList<>();
    for (String path : List.of("/c/plain", "/c/plain-static", "/c/plain-link", "/v/kept")) {
      HttpResponse<byte[]> read = client.get(path);
      assertThat(must(200, read)).isEqualTo(BODY);
      Stream.of("ETag", "X-Timestamp", "X-Object-Meta-Color", "X-Object-Version-Id")
          .forEach(name -> seen.addAll(read.headers().allValues(name)));
    }
    for (String listing : List.of("/c?format=json&prefix=plain", "/v?format=json&versions")) {
      seen.add(new String(must(200, client.get(listing)), UTF_8));
    }
    return seen;
  }

  private interface Step {
    void run() throws IOException;
  }

  /// A client overwrites objects meanwhile, and finds each as it has left it. No request may fail.
  private void underLoad(Step step) throws Exception {
    SwiftClient client = cluster.client();
    AtomicBoolean isOver = new AtomicBoolean();
    FutureTask<Integer> load =
        new FutureTask<>(
            () -> {
              int round = 0;
              for (; !isOver.get(); round++) {
                String path = "/c/load-" + round % 8;
                if (round >= 8) {
                  assertThat(must(200, client.get(path))).isEqualTo(bodyOf(round - 8));
                }
                must(201, client.put(path, bodyOf(round)));
                Waiting.pause(Duration.ofMillis(20));
              }
              return round;
            });
    Thread.startVirtualThread(load);
    try {
      step.run();
    } finally {
      isOver.set(true);
    }
    assertThat(load.get()).isGreaterThan(8);
  }

  private static byte[] bodyOf(int round) {
    byte[] body = new byte[round % 3 == 0 ? BODY.length : 100];
    new Random(round).nextBytes(body);
    return body;
  }

  private void upgradeAllTogether() {
    cluster.processes().forEach(MartletProcess::stop);
    cluster.restartFrom(NEW, "node1", "node1-listings", "node2", "node3", "proxy");
  }

  private void roll(String... processes) {
    for (String process : processes) {
      cluster.process(process).stop();
      cluster.restartFrom(NEW, process);
    }
  }

  private void addErasurePolicy() throws IOException {
    for (String ring : List.of("object-1", "fragments-1")) {
      Files.copy(root.resolve("rings/object.ring.gz"), root.resolve("rings/" + ring + ".ring.gz"));
    }
    for (String machine : List.of("node1", "node2", "node3", "proxy")) {
      Files.writeString(
          root.resolve(machine + "/cluster.toml"), POLICIES, StandardOpenOption.APPEND);
    }
    roll("node1", "node1-listings", "node2", "node3");
  }

  private void codeInPlace(String container, String object) throws IOException {
    SwiftClient client = cluster.client();
    must(204, client.post(container, "X-Change-Storage-Policy", "ec"));
    Waiting.await(
        container + " to be moved",
        () ->
            client.head(container).headers().allValues("X-Storage-Policy-Change").contains("done"));
    assertThat(martlet("where", "/AUTH_test" + container + "/" + object))
        .contains("3 of 3 fragments of its body are sound");
  }

  private void encryptionWorksAtOnce() throws IOException {
    Files.writeString(
        root.resolve("proxy/proxy-server.toml"), ENCRYPTION, StandardOpenOption.APPEND);
    roll("proxy");
    SwiftClient client = cluster.client();
    assertThat(martlet("finalize", "--check")).contains("format 5").doesNotContain("format 2");
    must(201, client.put("/c/secret", BODY, "X-Object-Meta-Color", "blue"));
    must(
        201,
        client.put(
            "/c/static?multipart-manifest=put", "[{\"path\":\"c/secret\"}]".getBytes(UTF_8)));
    must(201, client.put("/c/dynamic", NOTHING, "X-Object-Manifest", "c/secret"));
  }

  private void plainAndEncryptedObjectsAreReadTogether() throws IOException {
    SwiftClient client = cluster.client();
    assertThat(client.head("/c/secret").headers().firstValue("X-Object-Meta-Color"))
        .contains("blue");
    for (String object :
        List.of("/c/plain", "/c/secret", "/c/static", "/c/dynamic", "/c/plain-dynamic")) {
      assertThat(must(200, client.get(object))).isEqualTo(BODY);
    }
  }

  private void anOldNodeRefusesItsDevice() {
    cluster
        .launchFrom(old, "node3")
        .await(Pattern.compile("has format 5; this program knows up to 2"));
    cluster.kill("node3");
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
}
