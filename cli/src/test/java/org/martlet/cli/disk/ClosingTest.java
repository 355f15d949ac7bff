package org.martlet.cli.disk;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.clusterclient.backend.AnsweringClient;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.DeviceId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;
import org.martlet.common.ring.RingHolder;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.disk.Bay;
import org.martlet.control.health.Votes;

/// What `martlet disk close` makes of the answers of a machine with three disks.
class ClosingTest {
  private static final Map<Integer, String> RINGS =
      Map.of(6200, "object", 6201, "container", 6202, "account");

  @TempDir Path directory;
  private Cluster cluster;
  private NodeClient client;
  private Bay d1;
  private String whereD2IsFilled = "";
  private boolean stopped;
  private int closings;

  @BeforeEach
  void describeTheMachine() throws Exception {
    for (int port : RINGS.keySet()) {
      writeRing(port);
    }
    String file =
        """
        [cluster]
        hash_prefix = "p"
        secret = "0123456789abcdef"
        ring_directory = "."
        """;
    cluster = Cluster.load(Files.writeString(directory.resolve("cluster.toml"), file));
    client = NodeClient.over(new AnsweringClient(this::answer), cluster, Duration.ofSeconds(1));
    d1 = new Bay("d1", directory, RINGS.keySet().stream().map(p -> new Endpoint("m1", p)).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"object", "container", "account"})
  void aDiskIsNeededWhileAnotherHasNoVoteInSomeRing(String ring) {
    assertThat(lostWithoutD1()).isEmpty();
    whereD2IsFilled = ring;
    assertThat(lostWithoutD1().orElseThrow()).endsWith("d2 is offline, or not filled yet");
  }

  @Test
  void aDiskIsNeededUntilItHasHandedOverItsData() {
    RingHolder rings = cluster.containerRing();
    List<RingDevice> devices = rings.current().devices();
    rings.replace(Ring.of(1, devices, new int[][] {{0, 1}}, 2));
    rings.replace(Ring.of(1, devices, new int[][] {{1, 1}}, 3));
    assertThat(lostWithoutD1()).isPresent();
    rings.settled(rings.previous());
    assertThat(lostWithoutD1()).isEmpty();
  }

  @Test
  void partitionsWithoutTheDiskDoNotKeepItOpen() {
    RingHolder rings = cluster.containerRing();
    rings.replace(Ring.of(1, rings.current().devices(), new int[][] {{1, 1}, {2, 2}}, 2));
    rings.settled(rings.previous());
    whereD2IsFilled = "container";
    assertThat(lostWithoutD1()).isEmpty();
  }

  @Test
  void aLostAnswerDoesNotCountAsClosed() {
    new LocalServers(client).close(d1);
    assertThat(closings).isEqualTo(RINGS.size() + 1);
  }

  @Test
  void aStoppedServerIsNotWaitedFor() {
    stopped = true;
    new LocalServers(client).close(d1);
    assertThat(new LocalServers(client).state(d1)).isInstanceOf(LocalServers.State.Silent.class);
  }

  private Optional<String> lostWithoutD1() {
    return Votes.ask(cluster, client).lostWithout(d1::is);
  }

  private void writeRing(int port) throws IOException {
    List<RingDevice> devices = new ArrayList<>();
    for (int id = 0; id < 3; id++) {
      devices.add(RingDevice.of(new DeviceId(id), 1, id, "m1", port, "d" + (id + 1), 100));
    }
    int[][] rows = {{0, 1}, {1, 2}, {2, 0}};
    RingFile.write(directory.resolve(RINGS.get(port) + ".ring.gz"), Ring.of(1, devices, rows, 1));
  }

  /// The answer to the first request to close gets lost.
  private CompletableFuture<Response> answer(Endpoint server, Request request) {
    if (stopped) {
      return failedFuture(new HttpFault(HttpFault.Kind.CONNECT, "refused"));
    }
    if (request.method().equals("GET")) {
      return completedFuture(report(RINGS.get(server.port())));
    }
    return closings++ == 0
        ? failedFuture(new HttpFault(HttpFault.Kind.TIMEOUT, "too late"))
        : completedFuture(Response.empty(204, new Headers()));
  }

  private Response report(String ring) {
    List<String> devices = new ArrayList<>();
    for (String name : List.of("d1", "d2", "d3")) {
      boolean filling = name.equals("d2") && whereD2IsFilled.equals(ring);
      String vote =
          ring.equals("object")
              ? "\"votes_in\": " + (filling ? "[]" : "[0]")
              : "\"filling\": " + filling;
      devices.add("{\"device\": \"%s\", \"state\": \"online\", %s}".formatted(name, vote));
    }
    return Response.text(200, "{\"devices\": " + devices + "}");
  }
}
