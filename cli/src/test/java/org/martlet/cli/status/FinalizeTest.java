package org.martlet.cli.status;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.common.device.DeviceIdentity.FORMAT_VERSION;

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
import org.martlet.control.recon.NodeReport;
import org.martlet.control.status.StorageNodes;
import picocli.CommandLine;

/// A machine whose containers and accounts each lie on the disk of its objects, and on an SSD.
class FinalizeTest {
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  @TempDir Path directory;
  private final Map<String, Integer> formats =
      new ConcurrentHashMap<>(Map.of("disk", 3, "ssd1", 1, "ssd2", 1));
  private final StringWriter said = new StringWriter();

  @Test
  void devicesThatHoldOnlyListingsAreRaisedToo() throws Exception {
    assertThat(run()).isZero();
    assertThat(formats.values()).containsOnly(FORMAT_VERSION);
    assertThat(said.toString().lines())
        .containsExactly(
            "m1:6200/disk: format 5", "m1:6201/ssd1: format 5", "m1:6202/ssd2: format 5");
  }

  @Test
  void aCheckShowsThemAndChangesNothing() throws Exception {
    assertThat(run("--check")).isZero();
    assertThat(formats.values()).doesNotContain(FORMAT_VERSION);
    assertThat(said.toString().lines())
        .containsExactly(
            "m1:6200/disk: format 3", "m1:6201/ssd1: format 1", "m1:6202/ssd2: format 1");
  }

  @Test
  void oneThatDoesNotAnswerIsLeftForTheNextRun() throws Exception {
    formats.remove("ssd1");
    assertThat(run()).isOne();
    assertThat(formats.values()).containsOnly(FORMAT_VERSION);
    assertThat(said.toString()).contains("martlet: m1:6201/ssd1: ", "run this again");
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
    if (request.rawPath().equals(NodeReport.PATH)) {
      return Response.text(200, "{\"known_format\": " + FORMAT_VERSION + "}");
    }
    Integer format =
        formats.computeIfPresent(
            request.rawPath().split("/", -1)[1],
            (device, was) -> request.method().equals("POST") ? FORMAT_VERSION : was);
    return format == null
        ? Response.empty(507)
        : Response.json(new DeviceFormat(format, FORMAT_VERSION));
  }
}
