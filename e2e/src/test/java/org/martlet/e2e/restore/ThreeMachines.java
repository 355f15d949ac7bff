package org.martlet.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.machine.Machine;

/// The cluster of the README, and a ledger of what it has acknowledged.
final class ThreeMachines implements AutoCloseable {
  final Machine a;
  final Machine b;
  final Machine c;
  final List<Machine> all;
  final Map<String, byte[]> ledger = new TreeMap<>();
  private final Random random = new Random(1);

  /// @param network the first three numbers of the addresses, which no other test has
  ThreeMachines(Path root, String network) throws IOException {
    a = machine(root.resolve("a"), network + ".1");
    b = machine(root.resolve("b"), network + ".2");
    c = machine(root.resolve("c"), network + ".3");
    all = List.of(a, b, c);
  }

  void init() {
    a.begin("cluster init --serve --accept-plain" + a.options()).awaitReady();
  }

  /// Two machines join, and new buckets get 4+2.
  void grow() throws IOException {
    String join = a.invitation();
    List.of(b, c).forEach(host -> host.begin(join + " --serve" + host.options()));
    List.of(b, c).forEach(Machine::awaitReady);
    a.must("cluster apply --erasure 4+2 --default --yes");
    a.client().createContainer("photos");
    write(a, "coded", 2_000_000);
    write(a, "small", 100);
    awaitHealth(a);
  }

  void write(Machine through, String name, int bytes) throws IOException {
    write(through.client(), name, bytes);
  }

  void write(SwiftClient client, String name, int bytes) throws IOException {
    byte[] body = new byte[bytes];
    random.nextBytes(body);
    assertThat(client.put("/photos/" + name, body).statusCode()).as(name).isEqualTo(201);
    ledger.put(name, body);
  }

  void assertLedger(Machine through) throws IOException {
    SwiftClient client = through.client();
    for (Map.Entry<String, byte[]> entry : ledger.entrySet()) {
      HttpResponse<byte[]> response = client.get("/photos/" + entry.getKey());
      assertThat(response.statusCode()).as(entry.getKey()).isEqualTo(200);
      assertThat(response.body()).as(entry.getKey()).isEqualTo(entry.getValue());
    }
    assertThat(client.list("photos")).containsExactlyElementsOf(ledger.keySet());
  }

  void awaitHealth(Machine through) {
    String[] last = {""};
    boolean healthy =
        Waiting.until(
            Duration.ofMinutes(3),
            () -> {
              Waiting.pause(Duration.ofSeconds(2));
              MartletProcess.Finished status = through.run("status");
              last[0] = status.output();
              return status.exitCode() == 0 && !status.output().contains("no vote");
            });
    assertThat(healthy).as(last[0]).isTrue();
  }

  static Path copy(Path directory, String suffix) {
    Path copy = Path.of(directory + "." + suffix);
    assertThat(MartletProcess.run(List.of("cp", "-a", "" + directory, "" + copy), null).exitCode())
        .isZero();
    return copy;
  }

  /// @return where it is now
  static Path takeAway(Path directory) throws IOException {
    return Files.move(
        directory, Files.createTempDirectory(directory.getParent(), "away").resolve("it"));
  }

  static void putBack(Path earlier, Path directory) throws IOException {
    takeAway(directory);
    Files.move(earlier, directory);
  }

  @Override
  public void close() {
    all.forEach(Machine::close);
  }

  /// One with two disks, which encrypts all objects.
  static Machine machine(Path root, String address) throws IOException {
    Files.createDirectories(root.resolve("d1"));
    Files.createDirectories(root.resolve("d2"));
    return new Machine(root, address, 2)
        .set("MARTLET_PROXY_SERVER__ENCRYPTION__OBJECTS", "all")
        .set("MARTLET_REPLICATOR__REPLICATION__INTERVAL", "10 s");
  }
}
