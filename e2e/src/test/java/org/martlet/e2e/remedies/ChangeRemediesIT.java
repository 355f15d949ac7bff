package org.martlet.e2e.remedies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.control.status.Problem.CHANGES_PENDING;
import static org.martlet.control.status.Problem.CLOCK_IN_DOUBT;
import static org.martlet.control.status.Problem.DISK_ERRORS;
import static org.martlet.control.status.Problem.DISK_FILLS_UP;
import static org.martlet.control.status.Problem.FRAGMENTS_CROWDED;
import static org.martlet.control.status.Problem.PASS_OVERDUE;
import static org.martlet.control.status.Problem.SHARED_FILE_SYSTEM;
import static org.martlet.control.status.Problem.TOO_FEW_REPLICAS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.cli.change.ApplyCommand;
import org.martlet.cli.disk.DiskCommands;
import org.martlet.cli.status.StatusCommand;
import org.martlet.cli.where.WhereCommand;
import org.martlet.e2e.Injected;

/// Problems whose causes or remedies change a `martlet serve` for good.
@Tag("remedies")
class ChangeRemediesIT extends RemedyCase {
  private MountedMachine machine;

  @Override
  void setUp() throws IOException {
    machine = site.newMachine(3);
  }

  @Override
  boolean isShared() {
    return false;
  }

  private void serve() throws IOException {
    machine.serve(Map.of());
    site.storeFirstObjects();
  }

  @Test
  @Cures({DISK_FILLS_UP, CHANGES_PENDING})
  void disksAreAddedToAFullServer() throws IOException {
    serve();
    for (Disk disk : machine.disks()) {
      disk.fill(64L << 20);
    }
    for (int i = 0; i < 54; i++) {
      site.store("part-" + i, 1 << 20);
    }

    Warning warning = site.await(DISK_FILLS_UP);
    site.replication("pause");
    for (int i = 0; i < 3; i++) {
      String directory = machine.mountAnother().directory().toString();
      machine.paste(warning.command("martlet disk add").replace("DIR", directory));
    }
    Warning pending = site.await(CHANGES_PENDING);
    assertThat(pending.json().path("command").asString())
        .isEqualTo(warning.command("martlet cluster apply"));
    site.replication("resume");
    pending.runCommand();
  }

  @Test
  @Cures(SHARED_FILE_SYSTEM)
  void aSecondDirectoryOfAFileSystemIsReplacedByADisk() throws IOException {
    serve();
    for (String name : List.of("one", "two")) {
      Path directory = Files.createDirectories(machine.root().resolve(name));
      machine.call(new DiskCommands(), "add", "--no-mount-check", directory.toString());
    }
    site.apply();

    Warning warning = site.await(SHARED_FILE_SYSTEM).says("fail together", "a disk of its own");
    assertThat(machine.attempt(new StatusCommand()).output().replaceAll("\\s+", " "))
        .containsOnlyOnce("fail together");
    String directory = machine.mountAnother().directory().toString();
    machine.paste(warning.command("martlet disk add").replace("DIR", directory));
    machine.paste(warning.command("martlet disk remove"));
  }

  /// The first step is stored, and its data does not move.
  private void beginToApply() {
    site.replication("pause");
    assertThat(machine.attempt(new ApplyCommand(), "--yes", "--timeout=3").output())
        .contains("the time is over");
  }

  @Test
  @Cures(DISK_ERRORS)
  void aFailingDiskHandsOverItsData() throws Exception {
    serve();
    site.awaitHealth();
    Path blob = machine.disk(2).blobs().getFirst();
    try (Injected fault = Injected.into(machine.server(), blob, "pread64:error=EIO")) {
      fault.awaitAttached();
      // Each device reads its replica for this.
      machine.attempt(new WhereCommand(), "/AUTH_main/photos/large");
    }

    Warning warning = site.await(DISK_ERRORS);
    String directory = machine.mountAnother().directory().toString();
    machine.paste(warning.command("martlet disk add").replace("DIR", directory));
    warning.runCommand();
  }

  @Test
  @Cures({CLOCK_IN_DOUBT, PASS_OVERDUE})
  void aPassIsStarted() throws IOException {
    Clock clock = Clock.off(machine, "-2d");
    Map<String, String> variables = new HashMap<>(clock.variables());
    variables.put("MARTLET_REPLICATOR__REPLICATION__INTERVAL", "3 d");
    machine.serve(variables);
    site.startNoPasses();
    clock.set();

    site.await(CLOCK_IN_DOUBT).says("later than expected").runCommand();
    site.await(PASS_OVERDUE).runCommand();
  }

  @Test
  @Cures(TOO_FEW_REPLICAS)
  void recordsGetMoreReplicas() throws IOException {
    serve();
    site.apply("--replicas=1");
    site.apply("--erasure=2+1", "--keep-replicas");

    site.await(TOO_FEW_REPLICAS).runCommand();
  }

  private void serveCoded() throws IOException {
    machine.serve(Map.of());
    site.apply("--erasure=2+1", "--default");
    site.storeFirstObjects();
  }

  @Test
  @Cures(FRAGMENTS_CROWDED)
  void theGrowthOfACodedServerIsFinished() throws IOException {
    serveCoded();
    machine.stop();
    machine.init();
    site.newMachine(3).join(machine);
    site.newMachine(3).join(machine);
    site.awaitHealth(CHANGES_PENDING);
    beginToApply();

    Warning warning = site.await(FRAGMENTS_CROWDED);
    site.replication("resume");
    warning.runCommand();
  }
}
