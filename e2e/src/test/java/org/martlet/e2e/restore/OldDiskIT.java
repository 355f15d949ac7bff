package org.martlet.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.machine.Machine;

/// Two machines acknowledge writes. One of them goes back in time, and then meets only the third.
@Tag("operations")
class OldDiskIT {
  @TempDir Path root;

  @Test
  void aReplacedDiskAndASnapshotOfAWholeMachineHaveNoVoteUntilTheyAreFilled() throws IOException {
    try (ThreeMachines cluster = new ThreeMachines(root, "127.0.61")) {
      cluster.init();
      cluster.grow();
      Machine b = cluster.b;

      b.must("disk close d2 --force");
      Path replaced = ThreeMachines.takeAway(b.disk("d2"));
      Files.createDirectory(b.disk("d2"));
      b.must("disk replace d2");
      cluster.awaitHealth(cluster.a);
      SwiftClient client = writeWithoutC(cluster);
      ThreeMachines.putBack(replaced, b.disk("d2"));
      Machine.start(List.of(b, cluster.c));
      assertNoStaleReadAndRecovery(cluster, client);

      // Only the other machine can know of this.
      b.stop();
      Path machine = b.home().getParent();
      Path snapshot = ThreeMachines.copy(machine, "snapshot");
      Machine.start(List.of(b));
      cluster.awaitHealth(cluster.a);
      client = writeWithoutC(cluster);
      ThreeMachines.putBack(snapshot, machine);
      Machine.start(List.of(cluster.c));
      Machine.start(List.of(b));
      assertNoStaleReadAndRecovery(cluster, client);
    }
  }

  /// Ends with all machines off.
  private static SwiftClient writeWithoutC(ThreeMachines cluster) throws IOException {
    cluster.c.stop();
    SwiftClient client = cluster.b.client();
    for (int number = 0; number < 16; number++) {
      cluster.write(client, "name-" + number, number == 0 ? 600_000 : 100);
    }
    cluster.a.close();
    cluster.b.close();
    return client;
  }

  private static void assertNoStaleReadAndRecovery(ThreeMachines cluster, SwiftClient client)
      throws IOException {
    for (String name : cluster.ledger.keySet()) {
      HttpResponse<byte[]> response = client.get("/photos/" + name);
      assertThat(response.statusCode()).as(() -> name + "\n" + cluster.b.log()).isIn(200, 503);
      if (response.statusCode() == 200) {
        assertThat(response.body()).as(name).isEqualTo(cluster.ledger.get(name));
      }
    }
    assertThat(cluster.b.run("status").output()).containsPattern("d2.*no vote");
    assertThat(cluster.b.log()).contains("d2 was replaced, or is an old image of itself");
    assertThat(cluster.c.log()).doesNotContain("old image");

    Machine.start(List.of(cluster.a));
    cluster.awaitHealth(cluster.a);
    cluster.assertLedger(cluster.c);
  }
}
