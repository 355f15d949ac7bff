package org.martlet.cli.status;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.clusterclient.backend.AnsweringClient;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.DeviceId;
import org.martlet.common.recon.DeviceFormat;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.status.StorageNodes;
import picocli.CommandLine;

/// A machine whose containers and accounts each lie on the disk of its objects, and on an SSD.
class FinalizeTest {
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  @TempDir Path directory;
  private final Map<String, Integer> formats =
      new ConcurrentHashMap<>(Map.of("disk", 5, "ssd1", 5, "ssd2", 5));
  private final StringWriter said = new StringWriter();

  @Test
  void devicesThatHoldOnlyListingsAreShownToo() throws Exception {
    assertThat(run()).isZero();
    assertThat(said.toString().lines())
        .containsExactly(
            "m1:6200/disk: format 5", "m1:6201/ssd1: format 5", "m1:6202/ssd2: format 5");
  }

  @Test
  void aDeviceThatCouldNotBeRaisedFailsTheCommandButNotACheck() throws Exception {
    formats.put("disk", 3);

    assertThat(run("--check")).isZero();
    assertThat(said.toString()).contains("m1:6200/disk: format 3").doesNotContain("martlet:");
    assertThat(run()).isOne();
    assertThat(said.toString()).contains("martlet: m1:6200/disk: it has no room");
  }

  @Test
  void noAnswerAtAllHasAnExitCodeOfItsOwn() throws Exception {
    formats.clear();

    assertThat(run()).isEqualTo(2);
  }

  @Test
  void oneThatDoesNotAnswerIsNamed() throws Exception {
    formats.remove("ssd1");
    assertThat(run()).isOne();
    assertThat(said.toString()).contains("martlet: m1:6201/ssd1: ");
  }

  private int run(String... arguments) throws Exception {
    writeRing("object", 6200, "disk");
    writeRing("container", 6201, "disk", "ssd1");
    writeRing("account", 6202, "disk", "ssd2");
    String settings =
        """
        [cluster]
        hash_prefix = "p"
        secret = "0123456789abcdef"
        ring_directory = "."
        """;
    Cluster cluster = Cluster.load(Files.writeString(directory.resolve("cluster.toml"), settings));
    AnsweringClient http = new AnsweringClient((server, asked) -> completedFuture(answer(asked)));
    try (StorageNodes nodes =
        new StorageNodes(cluster, PATIENCE, NodeClient.over(http, cluster, PATIENCE))) {
      return CommandLine.populateCommand(new FinalizeCommand(), arguments)
          .run(nodes, new PrintWriter(said), new PrintWriter(said));
    }
  }

  private void writeRing(String name, int port, String... disks) throws Exception {
    List<RingDevice> devices =
        IntStream.range(0, disks.length)
            .mapToObj(id -> RingDevice.of(new DeviceId(id), 1, 1, "m1", port, disks[id], 1))
            .toList();
    int[][] rows = {{0, disks.length - 1}};
    RingFile.write(directory.resolve(name + ".ring.gz"), Ring.of(1, devices, rows, 1));
  }

  private Response answer(Request request) {
    Integer format = formats.get(request.rawPath().split("/", -1)[1]);
    return format == null ? Response.empty(507) : Response.json(new DeviceFormat(format));
  }
}
