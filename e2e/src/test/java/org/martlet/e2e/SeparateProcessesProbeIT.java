package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Servers as processes of their own, from the samples in `etc/`; one of four nodes dies.
@Tag("operations")
class SeparateProcessesProbeIT {
  private static final int OBJECTS = 60;

  /// The cluster is healthy once each node has compared itself with the others.
  private static final Map<String, String> FREQUENT_PASSES =
      Map.of("MARTLET_REPLICATOR__REPLICATION__INTERVAL", "3 s");

  @TempDir Path work;

  @Test
  void aClusterOfProcessesServesWhileOneNodeIsDown() throws IOException {
    try (NodeCluster cluster = NodeCluster.start(work, 4, FREQUENT_PASSES)) {
      SwiftClient client = cluster.client();
      client.createContainer("c");
      for (int i = 0; i < OBJECTS; i++) {
        assertThat(client.put("/c/before" + i, small(i)).statusCode()).isEqualTo(201);
      }
      byte[] large = new byte[3_000_000];
      new Random(1).nextBytes(large);
      assertThat(client.put("/c/large", large).statusCode()).isEqualTo(201);

      MartletProcess.Finished well = awaitHealth(cluster);
      assertThat(well.output())
          .contains("The cluster is healthy.", "Every object has three replicas online.")
          .containsPattern("127.0.0.4 +up +[0-9]+ online");

      cluster.kill("node3");
      for (int i = 0; i < OBJECTS; i++) {
        assertThat(client.get("/c/before" + i).body()).as("before%d", i).isEqualTo(small(i));
        assertThat(client.put("/c/during" + i, small(-i)).statusCode()).isEqualTo(201);
        assertThat(client.get("/c/during" + i).body()).as("during%d", i).isEqualTo(small(-i));
      }
      assertThat(Arrays.equals(client.get("/c/large").body(), large)).isTrue();
      MartletProcess.Finished ill = awaitStatus(cluster, found -> critical(found).size() == 1);
      assertThat(ill.exitCode()).isEqualTo(1);
      assertThat(critical(ill))
          .as(ill.output())
          .singleElement()
          .asString()
          .contains("127.0.0.3", "it does not answer");
      assertThat(ill.output()).contains("Every object has two replicas or more online.");

      cluster.restartFrom(MartletProcess.home(), "node3");
      for (int i = 0; i < OBJECTS; i++) {
        assertThat(client.get("/c/during" + i).body()).as("during%d", i).isEqualTo(small(-i));
      }
      assertThat(client.list("c")).containsAll(all());
      assertThat(cluster.process("proxy").stop()).isZero();
      assertThat(cluster.process("node2").stop()).isZero();
    }
  }

  /// A node may have looked for another one before that had started; its next pass finds it.
  private static MartletProcess.Finished awaitHealth(NodeCluster cluster) {
    MartletProcess.Finished found = awaitStatus(cluster, look -> look.exitCode() == 0);
    assertThat(found.exitCode()).as(found.output()).isZero();
    return found;
  }

  /// A server that needs more than five seconds for an answer, as on a busy machine, counts as down
  /// until the next look.
  private static MartletProcess.Finished awaitStatus(
      NodeCluster cluster, Predicate<MartletProcess.Finished> wanted) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(180);
    MartletProcess.Finished found = status(cluster);
    while (!wanted.test(found) && System.nanoTime() < end) {
      found = status(cluster);
    }
    return found;
  }

  private static List<String> critical(MartletProcess.Finished status) {
    return status.output().lines().filter(line -> line.contains("CRITICAL")).toList();
  }

  private static MartletProcess.Finished status(NodeCluster cluster) {
    try (MartletProcess process =
        MartletProcess.start("status", "--cluster", cluster.clusterFile().toString())) {
      int code = process.exitCode();
      return new MartletProcess.Finished(code, process.output());
    }
  }

  private static TreeSet<String> all() {
    TreeSet<String> names =
        IntStream.range(0, OBJECTS)
            .mapToObj(i -> "before" + i)
            .collect(Collectors.toCollection(TreeSet::new));
    IntStream.range(0, OBJECTS).forEach(i -> names.add("during" + i));
    names.add("large");
    return names;
  }

  private static byte[] small(int i) {
    return ("content " + i).repeat(100).getBytes(StandardCharsets.UTF_8);
  }
}
