package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;
import org.martlet.common.runtime.Waiting;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// 2+1 on real devices. `d0` and `d1` have the records; `d2` and `d3` only fragments.
@Tag("repair")
class FragmentRepairIT extends NodeCase {
  /// Fragments in a volume, and in files of their own.
  private static final List<Integer> SIZES = List.of(300_001, 900_000, 5_000_003);

  private RingDevice server;

  FragmentRepairIT() {
    super("");
  }

  @Override
  void adapt() throws Exception {
    Path file = root.resolve("cluster.toml");
    server = RingFile.read(root.resolve("object.ring.gz")).devices().getFirst();
    Files.writeString(
        file,
        Files.readString(file).replace("default = true", "default = true\nerasure = \"2+1\"")
            + "[erasure]\ncommit_window = \"8 s\"\ngrace = \"1 s\"\n");
    Path objects = root.resolve("object-server.toml");
    Files.writeString(
        objects,
        Files.readString(objects).replace("store = {", "store = { audit_interval = \"1 s\","));
    writeRing("object", 1, 2, 0, 1);
    writeRing("fragments", 1, 4, 2, 1, 0);
    createDevice("d2");
    createDevice("d3");
  }

  @Test
  void devicesWithoutRecordsAreRebuiltAuditedDrainedAndSwept() throws Exception {
    send("PUT", "/AUTH_test/c", "");
    awaitWhole(1, 0);
    SIZES.forEach(size -> send("PUT", "/AUTH_test/c/" + size, content(size)));
    awaitWhole(1, 3);

    stopServers();
    MoreFiles.deleteRecursively(root.resolve("devices/d2"));
    createDevice("d2");
    startServers();
    awaitWhole(1, 3);
    assertThat(sum("/rebuilt")).isEqualTo(3);

    flipAByteOfTheLargestFragment("d2");
    Waiting.await("the audit has the damaged fragment rebuilt", () -> sum("/rebuilt") > 3);

    Instant changed = Instant.now();
    writeRing("fragments", 2, 4, 3, 0, 1);
    cluster.checkRings();
    awaitWhole(2, 3);
    assertThat(sum("/handed_over")).isEqualTo(9);
    assertThat(sum("/rebuilt")).as("no more than before the ring change").isEqualTo(4);
    assertReadable();
    Waiting.await(
        "devices without records stay in touch, too",
        () ->
            report("devices").findValuesAsString("last_pass").stream()
                    .filter(last -> Instant.parse(last).isAfter(changed))
                    .count()
                == 4);

    assertThat(
            status().path("devices").valueStream().map(device -> device.path("state").asString()))
        .hasSize(4)
        .containsOnly("online");
    assertThat(status().at("/erasure/0/fragments").asLong()).isEqualTo(9);
    SIZES.forEach(size -> send("DELETE", "/AUTH_test/c/" + size, ""));
    awaitWhole(2, 0);
    Waiting.await(
        "all fragments are swept", () -> status().at("/erasure/0/fragments").asLong() == 0);
  }

  private static String content(int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes).substring(0, size);
  }

  private void assertReadable() {
    assertThat(SIZES).allMatch(size -> get("/AUTH_test/c/" + size).equals(content(size)));
  }

  private void flipAByteOfTheLargestFragment(String device) throws IOException {
    try (Stream<Path> files = Files.walk(root.resolve("devices/" + device + "/blobs"))) {
      Path blob = files.max(Comparator.comparingLong(file -> file.toFile().length())).orElseThrow();
      byte[] bytes = Files.readAllBytes(blob);
      bytes[30_000] ^= 1;
      Files.write(blob, bytes);
    }
  }

  private void awaitWhole(long version, int bodies) throws Exception {
    Waiting.await(
        "all fragments are in their places",
        () -> {
          JsonNode rings = report("replication").path("rings");
          return rings.at("/fragments/version").asLong() == version
              && rings.valueStream().allMatch(ring -> ring.path("complete").asBoolean())
              && sum("/bodies/3") == bodies;
        });
  }

  private long sum(String field) {
    return report("replication")
        .path("fragments")
        .valueStream()
        .mapToLong(device -> device.at(field).asLong(0))
        .sum();
  }

  private JsonNode report(String name) {
    URI uri = URI.create("http://" + server.address() + "/recon/martlet/" + name);
    return JsonMapper.shared()
        .readTree(
            http.sendAsync(
                    HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                .join()
                .body());
  }
}
