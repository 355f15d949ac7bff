package org.martlet.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.machine.Machine;

/// A server with four disks, 2+1, and no operator.
@Tag("operations")
class DeadDiskIT {

  @TempDir Path root;

  @Test
  void theDataOfADeadDiskIsWholeAgainWithoutAnOperatorAndTheDiskCanReturn() throws IOException {
    try (Machine host = RestoreCase.machine(root, "127.0.66.1")) {
      host.set("MARTLET_CLUSTER__DEAD_DISKS__AFTER", "4 s");
      host.set("MARTLET_CLUSTER__HEALTH__FILL_WARNING_PERCENT", "100");
      Path third = Files.createDirectory(host.disk("d3"));
      Path fourth = Files.createDirectory(host.disk("d4"));
      host.begin(
              "serve --erasure 2+1%s %s %s"
                  .formatted(host.options().replace(" --disk", ""), third, fourth))
          .awaitReady();
      SwiftClient client = host.client();
      client.createContainer("photos");
      for (int number = 0; number < 16; number++) {
        assertThat(client.put("/photos/" + number, body(number)).statusCode()).isEqualTo(201);
      }
      assertThat(host.must("cluster apply --part-power 13 --yes"))
          .contains("raise the part power of the ring fragments-1 to 13", "0 B in 1 step");

      Path dead = Mishaps.takeAway(host.disk("d2"));
      await(host, () -> host.log().contains("[drop dead disk d2 of " + host.name() + "] is done"));

      assertThat(audit(host)).containsOnlyOnce("cluster:DropDisk");
      assertThat(host.must("jobs pause dead-disks")).contains("dead-disks is paused");
      // A body that had a fragment on d2 now needs the one that was rebuilt.
      host.must("disk close d3 --force");
      assertWhole(client);
      host.must("disk add d3");
      host.must("jobs resume dead-disks");
      assertThat(host.run("status").output())
          .contains("dead-disks: the disk d2 of " + host.name() + " has left the cluster");

      Files.move(dead, host.disk("d2"));
      assertThat(host.must("disk add d2")).contains("Pending: add disk d2");
      host.must("cluster apply --yes");
      assertWhole(client);
    }
  }

  /// Every other one is large enough to be coded.
  private static byte[] body(int number) {
    byte[] body = new byte[number % 2 == 0 ? 600_000 : 100];
    new Random(number).nextBytes(body);
    return body;
  }

  private static void assertWhole(SwiftClient client) throws IOException {
    for (int number = 0; number < 16; number++) {
      assertThat(client.get("/photos/" + number).body())
          .as("object " + number)
          .isEqualTo(body(number));
    }
  }

  private static void await(Machine host, BooleanSupplier condition) {
    assertThat(Waiting.until(Duration.ofMinutes(3), condition::getAsBoolean))
        .as(host::log)
        .isTrue();
  }

  private static String audit(Machine host) throws IOException {
    StringBuilder all = new StringBuilder();
    try (Stream<Path> files = Files.walk(host.home().resolve("audit"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        all.append(Files.readString(file));
      }
    }
    return all.toString();
  }
}
