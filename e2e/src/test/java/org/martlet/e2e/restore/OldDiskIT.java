package org.martlet.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.machine.Machine;

/// Two machines acknowledge writes. One of them goes back in time, and then meets only the third.
@Tag("operations")
class OldDiskIT extends RestoreCase {

  @Test
  void aReplacedDiskAndASnapshotOfAWholeMachineHaveNoVoteUntilTheyAreFilled() throws IOException {
    init("127.0.61");
    grow();

    b.must("disk close d2 --force");
    Path replaced = Mishaps.takeAway(b.disk("d2"));
    Files.createDirectory(b.disk("d2"));
    b.must("disk replace d2");
    cluster.awaitVotes();
    SwiftClient client = writeWithoutC();
    Mishaps.putBack(replaced, b.disk("d2"));
    Machine.start(List.of(b, c));
    assertNoStaleReadAndRecovery(client);

    // Only the other machine can know of this.
    b.stop();
    Path machine = b.home().getParent();
    Path snapshot = Mishaps.copy(machine, "snapshot");
    Machine.start(List.of(b));
    cluster.awaitVotes();
    client = writeWithoutC();
    Mishaps.putBack(snapshot, machine);
    Machine.start(List.of(c));
    Machine.start(List.of(b));
    assertNoStaleReadAndRecovery(client);
  }

  /// Ends with all machines off.
  private SwiftClient writeWithoutC() throws IOException {
    c.stop();
    SwiftClient client = b.client();
    for (int number = 0; number < 16; number++) {
      cluster.ledger().write(client, "name-" + number, number == 0 ? 600_000 : 100);
    }
    a.close();
    b.close();
    return client;
  }

  private void assertNoStaleReadAndRecovery(SwiftClient client) throws IOException {
    for (String name : cluster.ledger().bodies().keySet()) {
      HttpResponse<byte[]> response = client.get("/photos/" + name);
      assertThat(response.statusCode()).as(() -> name + "\n" + b.log()).isIn(200, 503);
      if (response.statusCode() == 200) {
        assertThat(response.body()).as(name).isEqualTo(cluster.ledger().bodies().get(name));
      }
    }
    assertThat(b.run("status").output()).containsPattern("d2.*no vote");
    assertThat(b.log()).contains("d2 was replaced, or is an old image of itself");
    assertThat(c.log()).doesNotContain("old image");

    Machine.start(List.of(a));
    cluster.awaitVotes();
    assertLedger(c);
  }
}
