package org.martlet.e2e.remedies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.disk.DiskCommands;
import org.martlet.cli.status.StatusCommand;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.Ext4Image;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.machine.Machine;

/// A machine with TLS and encryption whose home is on its first disk, as in a container. All
/// commands keep naming the home on that disk.
@Tag("remedies")
class HomeDiskIT {
  private static final byte[] BODY = new byte[70_000];

  private final List<Disk> disks = new ArrayList<>();
  private Machine machine;

  @BeforeEach
  void start(@TempDir Path root) throws IOException {
    Ext4Image.missing().ifPresent(why -> abort("not run: " + why));
    machine =
        new Machine(root, "127.0.1.85", 0) {
          @Override
          public Path home() {
            return disk("d1").resolve("martlet-home");
          }
        };
    for (String name : List.of("d1", "d2", "d3")) {
      disks.add(new Disk(machine.disk(name), root));
      machine.add(machine.disk(name));
    }
    machine.set("MARTLET_PROXY_SERVER__ENCRYPTION__OBJECTS", "all").init().awaitReady();
    SwiftClient client = machine.client();
    client.createContainer("photos");
    assertThat(client.put("/photos/cat", BODY).statusCode()).isEqualTo(201);
    machine.stop();
  }

  @AfterEach
  void stop() {
    // A process that waits for a frozen disk cannot be killed.
    disks.forEach(disk -> disk.image().thaw());
    if (machine != null) {
      machine.close();
    }
    disks.forEach(Disk::close);
  }

  @Test
  void theDiskWithTheHomeIsReplacedWhileTheServerRuns() throws IOException {
    // After a start, the proxy has no scope key in its cache, and needs the key file.
    machine.begin("serve").awaitReady();
    machine.awaitHealth();
    assertThat(machine.log()).doesNotContain("/proc/self");

    disks.getFirst().image().cutPower();
    Waiting.await("the move", () -> machine.log().contains("the home is now"));
    assertThat(machine.client().get("/photos/cat").body()).isEqualTo(BODY);
    Waiting.await(
        "the advice",
        () ->
            machine.attempt(new StatusCommand()).output().matches("(?s).*martlet disk \\w+ d1.*"));
    machine.must("config set read_only.allow_deletes true");
    assertThat(machine.must("config get read_only.allow_deletes")).contains("true");
    replace(disks.getFirst());

    // The home is now on a disk that works, and leaves it on request.
    Path served = machine.disk("d2").resolve("martlet-home");
    assertThat(served.resolve("copy-of")).doesNotExist();
    assertThat(replace(disks.get(1))).contains("The home directory is now");

    machine.stop();
    machine.begin("serve").awaitReady();
    assertThat(machine.client().get("/photos/cat").body()).isEqualTo(BODY);
  }

  @Test
  void theServerLeavesADiskThatHangs() throws IOException {
    machine.begin("serve").awaitReady();

    disks.getFirst().image().freeze();
    assertThat(machine.client().put("/photos/dog", BODY).statusCode()).isEqualTo(201);
    Waiting.await("the move", () -> machine.log().contains("the home is now"));

    machine.must("config set read_only.allow_deletes true");
    assertThat(machine.run("status").output()).contains("d1");
    Path own = Files.writeString(home("d2").resolve("tls/own.key"), "a new key");
    Waiting.await("the copy", () -> Files.exists(home("d3").resolve(home("d2").relativize(own))));
    assertThat(machine.client().get("/photos/cat").body()).isEqualTo(BODY);

    disks.getFirst().image().thaw();
    disks.getFirst().image().cutPower();
    replace(disks.getFirst());
  }

  @Test
  void theHomeLeavesAReadOnlyDiskAndThenOneThatIsRemoved() throws IOException {
    machine.begin("serve").awaitReady();

    disks.getFirst().image().turnReadOnly();
    assertThat(machine.client().put("/photos/dog", BODY).statusCode()).isEqualTo(201);
    Waiting.await("the move", () -> machine.log().contains("the home is now"));
    machine.must("config set read_only.allow_deletes true");

    disks.add(new Disk(machine.disk("spare"), machine.root()));
    machine.paste("martlet disk close d1");
    disks.getFirst().image().unmount();
    assertThat(machine.paste("martlet disk replace d1 " + machine.disk("spare")))
        .contains("is online");
    machine.awaitHealth();

    assertThat(machine.paste("martlet disk remove d2 --yes"))
        .contains("The home directory is now", "You can unmount");
    assertThat(home("d2").resolve("keys/master-keys")).doesNotExist();
    disks.get(1).image().unmount();
    assertThat(machine.client().get("/photos/cat").body()).isEqualTo(BODY);
  }

  @Test
  void theServerStartsThoughTheDiskWithTheHomeIsReadOnly() throws IOException {
    disks.getFirst().image().turnReadOnly();

    machine.begin("serve").awaitStart();

    Waiting.await("a read", () -> machine.client().get("/photos/cat").statusCode() == 200);
    assertThat(home("d2").resolve("copy-of")).doesNotExist();
  }

  private Path home(String disk) {
    return machine.disk(disk).resolve("martlet-home");
  }

  /// Follows "Replace a failed disk" of the manual.
  private String replace(Disk disk) throws IOException {
    String closed = machine.call(new DiskCommands(), "close", disk.name());
    disk.image().unmount();
    disk.mountEmpty();
    assertThat(machine.call(new DiskCommands(), "replace", disk.name())).contains("is online");
    machine.awaitHealth();
    return closed;
  }

  @Test
  void theServerStartsThoughTheDiskWithTheHomeTakesNoWrite() throws IOException {
    // The server would like to rewrite this file, because its last line has no end.
    Path settings = machine.home().resolve("etc/object-server.toml");
    Files.writeString(settings, Files.readString(settings).strip());
    String fill =
        "cd \"$0\"; for n in 1M 4k 1k; do dd if=/dev/zero of=filler$n bs=$n; sync -f .; done";
    MartletProcess.run(List.of("sh", "-c", fill, machine.disk("d1").toString()), null);

    machine.begin("serve").awaitStart();

    assertThat(machine.log()).contains("cannot count this start");
    Waiting.await("a read", () -> machine.client().get("/photos/cat").statusCode() == 200);
  }
}
