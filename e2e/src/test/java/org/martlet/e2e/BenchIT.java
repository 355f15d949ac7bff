package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.bench.BenchCommand;
import org.martlet.common.http.Endpoint;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.status.StorageNodes;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// `martlet bench` against three nodes and a proxy.
@Tag("operations")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BenchIT {
  private Path root;
  private NodeCluster cluster;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    root = directory;
    cluster = NodeCluster.start(root, 3, Map.of("MARTLET_OBJECT_SERVER__STORE__DISK_KIND", "hdd"));
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private String[] arguments(String more) {
    return "--cluster %s --proxy %s --account test %s"
        .formatted(cluster.clusterFile(), cluster.url(), more)
        .split(" ");
  }

  private String bench(int exitCode, String more) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        new CommandLine(new BenchCommand())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(arguments(more));
    assertThat(code).as("%s%s", err, out).isEqualTo(exitCode);
    return exitCode == 0 ? out.toString() : err + out.toString();
  }

  private void assertNothingIsLeft() throws IOException {
    assertThat(cluster.client().get("").body()).isEmpty();
    try (Stream<Path> files = Files.list(root.resolve("node1/devices/d1"))) {
      assertThat(files).noneMatch(file -> file.getFileName().toString().contains("bench"));
    }
  }

  @Test
  void itMeasuresAllPartsAndRemovesWhatItWrote() throws IOException {
    JsonNode report = JsonMapper.shared().readTree(bench(0, "--seconds 1 --json"));

    assertThat(report.findValues("hard_disk")).hasSize(3).allMatch(JsonNode::asBoolean);
    assertThat(Set.copyOf(report.findValuesAsString("to"))).hasSize(3);
    Map.of(
            "write_bytes_per_second",
            3,
            "syncs_per_second",
            3,
            "bytes_per_second",
            7,
            "p99_micros",
            4)
        .forEach(
            (field, count) ->
                assertThat(report.findValues(field))
                    .as(field)
                    .hasSize(count)
                    .allMatch(figure -> figure.asLong() > 0));
    assertThat(report.path("slowest").asString()).isNotEmpty();
    assertNothingIsLeft();
  }

  @Test
  void soItDoesIfItIsStopped() throws IOException {
    try (MartletProcess bench =
        MartletProcess.start(
            ObjectArrays.concat("bench", arguments("--only requests --seconds 3")))) {
      bench.await(Pattern.compile("GET of 4 KiB"));
      assertThat(cluster.client().get("").body()).isNotEmpty();
      bench.stop();
    }
    assertNothingIsLeft();
  }

  @Test
  void serversMeasureOnlyForTheClusterOnlyItsServersAndNotForLong() throws Exception {
    Cluster known = ServerFiles.cluster(cluster.clusterFile());
    try (StorageNodes nodes = new StorageNodes(known);
        NodeClient signed = new NodeClient(known, Duration.ofSeconds(30));
        HttpClient unsigned = HttpClient.newHttpClient()) {
      Endpoint server = nodes.objectServers().getFirst();
      String proxy = URI.create(cluster.url()).getAuthority();
      for (String target :
          List.of("/bench/disks", "/bench/disks?seconds=21", "/bench/link?seconds=1&to=" + proxy)) {
        assertThat(NodeClient.await(signed.send(server, "POST", target)).status())
            .as(target)
            .isEqualTo(400);
        HttpRequest request =
            HttpRequest.newBuilder(URI.create("http://" + server + target))
                .POST(BodyPublishers.noBody())
                .build();
        assertThat(unsigned.send(request, BodyHandlers.discarding()).statusCode()).isEqualTo(401);
      }
    }
    assertThat(bench(2, "--seconds 0")).contains("--seconds is from 1 to 20");
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void aMachineThatIsAwayIsNamedAndTheOthersAreMeasured() {
    cluster.kill("node3");
    assertThat(bench(1, "--seconds 1"))
        .contains("martlet: the disks of 127.0.0.3", "no requests are sent", "Disks", "Network")
        .doesNotContain("PUT of");
  }
}
