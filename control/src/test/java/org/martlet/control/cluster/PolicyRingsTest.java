package org.martlet.control.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.model.DeviceId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.ring.RingSeal;

class PolicyRingsTest {
  @TempDir Path etc;

  @BeforeEach
  void writeRings() throws IOException {
    for (String name : List.of("account", "container", "object", "object-1")) {
      RingFile.write(file(name), ring(1, 0, 1, 2));
    }
    RingFile.write(file("fragments-1"), ring(1, 0, 1, 2, 3));
  }

  private Path file(String ring) {
    return etc.resolve(ring + ".ring.gz");
  }

  /// One partition, on these of five devices.
  private static Ring ring(long version, int... rows) {
    return Ring.of(
        0,
        IntStream.range(0, 5)
            .mapToObj(id -> RingDevice.of(new DeviceId(id), 1, id, "127.0.0.1", 1, "d" + id, 1))
            .toList(),
        IntStream.of(rows).mapToObj(id -> new int[] {id}).toArray(int[][]::new),
        version);
  }

  /// @param keys of the policy 1; empty if there is none
  private Cluster load(String keys) throws Exception {
    String text =
        """
        [cluster]
        hash_suffix = "s"
        secret = "0123456789abcdef"
        ring_directory = "."
        [[storage_policy]]
        default = true
        storage_class = "HOT"
        """;
    String second = keys.isEmpty() ? "" : "[[storage_policy]]\nindex = 1\nname = 'ec'\n" + keys;
    return Cluster.load(Files.writeString(etc.resolve("cluster.toml"), text + second));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "erasure = '4' | DATA+PARITY", "erasure = '3+2' | exactly 5 replicas",
            "erasure = '2+3' | at least 4 replicas",
        "storage_class = 'STANDARD' | the policy of the bucket",
            "storage_class = 'cold' | capital letters",
            "storage_class = 'HOT' | same storage class",
        "replicate_below = '1 GiB' | to 8 MiB"
      })
  void aPolicyThatCannotWorkIsRefused(String keys, String message) {
    assertThatThrownBy(() -> load(keys)).hasMessageContaining(message);
  }

  @Test
  void aRingThatWouldStrandFragmentsIsNeitherTakenNorLoaded() throws Exception {
    Cluster cluster = load("erasure = '2+2'");
    RingHolder bodies = cluster.view(InstantSource.system()).rings().bodies(1).orElseThrow();
    for (Ring wrong : List.of(ring(2, 0, 1, 2), ring(2, 0, 1, 2, 3, 4), ring(2, 0, 0, 2, 3))) {
      assertThatThrownBy(() -> push(cluster, "fragments-1", wrong))
          .hasMessageContaining("exactly 4 replicas");
      RingFile.write(file("fragments-1"), wrong);
      cluster.checkRings();
      assertThat(bodies.current().version()).isEqualTo(1);
    }

    push(cluster, "fragments-1", ring(2, 1, 0, 2, 3));
    assertThat(bodies.previous()).as("other rows are another placement").hasSize(1);
  }

  private void push(Cluster cluster, String name, Ring ring) throws Exception {
    byte[] content = RingFile.content(file(name), ring);
    cluster
        .inbox()
        .take(
            name,
            content,
            cluster.ringSeal().write(RingSeal.Sealed.of(name, ring.version(), content)));
  }

  @Test
  void aSchemeWithWhichAServerHasRunStays() throws Exception {
    load("erasure = '3+1'");
    try (var timer = Executors.newSingleThreadScheduledExecutor()) {
      load("erasure = '2+2'").watch(timer);
    }

    assertThat(etc.resolve("schemes.txt")).hasContent("0 replicated\n1 2+2\n");
    assertThatThrownBy(() -> load("erasure = '3+1'")).hasMessageContaining("was 2+2, and is 3+1");
    assertThatThrownBy(() -> load("deprecated = true")).hasMessageContaining("is replicated now");
    assertThatThrownBy(() -> load("")).hasMessageContaining("is missing now");
    assertThat(load("erasure = '2+2'\ndeprecated = true").schemeOf("fragments-1")).isPresent();
  }

  @Test
  void aRingWithTooFewReplicasOfRecordsIsNeitherTakenNorLoaded() throws Exception {
    Cluster cluster = load("erasure = '2+2'");
    RingHolder records = cluster.objectRing(cluster.policies().find(1).orElseThrow());

    for (Ring weak : List.of(ring(2, 0, 1), ring(2, 0, 1, 1))) {
      assertThatThrownBy(() -> push(cluster, "object-1", weak))
          .hasMessageContaining("at least 3 replicas");
      RingFile.write(file("object-1"), weak);
      cluster.checkRings();
      assertThat(records.current().version()).isEqualTo(1);
      assertThatThrownBy(() -> load("erasure = '2+2'"))
          .hasMessageContainingAll("object-1.ring.gz", "at least 3 replicas");
    }
  }
}
