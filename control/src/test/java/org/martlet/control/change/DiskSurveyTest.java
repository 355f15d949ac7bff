package org.martlet.control.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.clusterclient.backend.AnsweringClient;
import org.martlet.common.http.Response;
import org.martlet.common.json.Json;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.layout.Disk;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Ports;

class DiskSurveyTest {
  private static final Disk DISK = Disk.of("d1", 1L << 30);
  private static final Member MACHINE =
      Member.of("m1", Ports.USUAL, Optional.empty(), "", List.of(DISK));
  private static final Layout LAYOUT = Layout.first(MACHINE);

  private Cluster cluster;
  private int asked;

  @BeforeEach
  void load(@TempDir Path directory) throws Exception {
    new LayoutFile(directory).install(LAYOUT);
    String settings =
        """
        [cluster]
        hash_prefix = "p"
        secret = "0123456789abcdef"
        ring_directory = "."
        """;
    cluster = Cluster.load(Files.writeString(directory.resolve("cluster.toml"), settings));
  }

  /// The disk keeps the last state.
  private NodeClient reporting(String... states) {
    return NodeClient.over(
        new AnsweringClient(
            (server, request) -> {
              var disk =
                  Map.of("device", "d1", "state", states[Math.min(asked++, states.length - 1)]);
              return CompletableFuture.completedFuture(
                  Response.text(200, Json.text(Map.of("devices", List.of(disk)))));
            }),
        cluster,
        Duration.ofSeconds(1));
  }

  @Test
  void aBusyDiskHindersNoChange() {
    assertThat(
            DiskSurvey.of(cluster, reporting("no_answer", "no_answer", "online"), LAYOUT).offline())
        .isEmpty();
  }

  @Test
  void aBusyDiskIsNotTakenForDead() {
    assertThat(DiskSurvey.serves(reporting("no_answer", "online"), MACHINE, DISK)).isTrue();
  }

  @Test
  void aDiskThatNeverAnswersIsNamedWithItsState() {
    assertThat(DiskSurvey.of(cluster, reporting("no_answer"), LAYOUT).offline())
        .singleElement()
        .asString()
        .contains("d1 of m1 is not online (no_answer)");
  }

  @Test
  void aDiskThatIsOfflineIsAskedOnce() {
    assertThat(DiskSurvey.of(cluster, reporting("offline"), LAYOUT).offline()).hasSize(1);
    assertThat(asked).isOne();
  }
}
