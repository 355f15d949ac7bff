package org.martlet.e2e.remedies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.control.status.Problem.AUDIT_ALARM;
import static org.martlet.control.status.Problem.DISK_EMPTY;
import static org.martlet.control.status.Problem.DISK_ERRORS;
import static org.martlet.control.status.Problem.DISK_FILLS_UP;
import static org.martlet.control.status.Problem.DISK_FULL;
import static org.martlet.control.status.Problem.DISK_HUNG;
import static org.martlet.control.status.Problem.DISK_IN_DOUBT;
import static org.martlet.control.status.Problem.DISK_MISSING;
import static org.martlet.control.status.Problem.DISK_NEARLY_FULL;
import static org.martlet.control.status.Problem.DISK_OFFLINE;
import static org.martlet.control.status.Problem.DISK_OPENING;
import static org.martlet.control.status.Problem.LISTINGS_MOVED_ASIDE;
import static org.martlet.control.status.Problem.LISTINGS_OPENING;
import static org.martlet.control.status.Problem.NO_VOTE;
import static org.martlet.control.status.Problem.OBJECTS_DAMAGED;
import static org.martlet.control.status.Problem.OBJECTS_LOST;
import static org.martlet.control.status.Problem.PASS_FAILS;
import static org.martlet.control.status.Problem.QUARANTINE;
import static org.martlet.control.status.Problem.REPLICATION_PAUSED;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.cli.disk.DiskCommands;
import org.martlet.cli.where.WhereCommand;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.kv.KeyValueEngine;
import org.martlet.common.kv.KeyValueFamily;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.kv.WriteMode;
import org.martlet.common.runtime.Waiting;
import org.martlet.control.status.Problem;
import org.martlet.e2e.Injected;
import org.martlet.objectserver.index.ObjectIndex;

/// Disks of one `martlet serve` that fail, fill up or rot.
@Tag("remedies")
class DiskRemediesIT extends RemedyCase {
  private static final Map<String, String> AUDITING =
      Map.of("MARTLET_OBJECT_SERVER__STORE__AUDIT_INTERVAL", "2 s");

  private MountedMachine machine;
  private Disk disk;

  @Override
  void setUp() throws IOException {
    machine = site.newMachine(3);
    disk = machine.disk(2);
    machine.serve(Map.of());
    site.storeFirstObjects();
    site.awaitHealth();
  }

  @Test
  @Cures(DISK_EMPTY)
  void aDiskThatWasNotMountedIsMounted() {
    machine.stop();
    disk.image().unmount();
    machine.start();

    site.await(DISK_EMPTY).says("if the disk is not mounted, mount it");
    disk.image().mount();
  }

  @Test
  @Cures({DISK_EMPTY, NO_VOTE, REPLICATION_PAUSED})
  void aNewDiskIsTakenAndFilled() throws IOException {
    site.replication("pause");
    machine.close(disk);
    disk.mountEmpty();

    site.await(DISK_EMPTY).says("If it is a new disk").runCommand();
    site.await(NO_VOTE).says("wait");
    site.await(REPLICATION_PAUSED).runCommand();

    site.awaitHealth();
    assertThat(disk.blobs()).isNotEmpty();
  }

  @Test
  @Cures(DISK_OFFLINE)
  void aSoundDiskThatFailedIsMountedAgain() {
    disk.image().cutPower();

    Warning warning = site.await(DISK_OFFLINE).says("mount it again");
    machine.close(disk);
    disk.image().unmount();
    disk.image().mount();
    machine.paste(warning.command("martlet disk add"));
  }

  @Test
  @Cures(DISK_OFFLINE)
  void aBrokenDiskIsReplaced() throws IOException {
    disk.image().cutPower();

    Warning warning = site.await(DISK_OFFLINE).says("mount an empty one in its place");
    disk.mountEmpty();
    warning.runCommand();
  }

  @Test
  @Cures(DISK_HUNG)
  void aDiskThatHungIsAddedAgain() throws IOException {
    disk.image().freeze();
    site.store("meanwhile", 100);

    Warning warning = site.await(DISK_HUNG).says("check the cables");
    disk.image().thaw();
    machine.paste(warning.command("martlet disk add"));
  }

  @Test
  @Cures(DISK_MISSING)
  void aDiskThatItsServerHasForgottenIsAddedAgain() throws IOException {
    Files.delete(machine.home().resolve("devices").resolve(disk.name()));

    machine.paste(site.await(DISK_MISSING).command("martlet disk add"));
  }

  @Test
  @Cures({DISK_IN_DOUBT, DISK_ERRORS})
  void aDiskThatCannotBeMeasuredIsLookedAfter() throws Exception {
    Path link = machine.home().resolve("devices").resolve(disk.name());
    try (Injected fault = Injected.into(machine.server(), link, "statfs:error=EIO")) {
      fault.awaitAttached();
      site.await(DISK_IN_DOUBT).says("look at the kernel's log and at its mount");
      site.store("meanwhile", 100);
    }

    site.await(DISK_ERRORS).says("If it is sound, a restart of the server clears this");
    machine.restart();
  }

  @Test
  @Cures(PASS_FAILS)
  void whatEndsThePassesIsFoundInTheLog() throws IOException {
    machine.close(disk);
    Path obstacle = disk.directory().resolve("container.last-pass.new");
    Files.createDirectories(obstacle.resolve("stray"));
    machine.open(disk);

    site.await(PASS_FAILS).says("look at the device and at the server's log");
    assertThat(machine.paste("martlet log")).contains("end early", "container.last-pass.new");
    machine.paste("rm -r " + obstacle);
  }

  /// Whether all replicas are there and sound. The devices read them for that.
  private static boolean where(MountedMachine machine, String name) {
    return machine.attempt(new WhereCommand(), "/AUTH_main/photos/" + name).exitCode() == 0;
  }

  @Test
  @Cures(AUDIT_ALARM)
  void anIndexThatContradictsItselfIsRebuilt() throws IOException {
    machine.stop();
    try (KeyValueEngine engine = new KeyValueEngine(KeyValueConfig.DEFAULT);
        KeyValueStore index =
            engine.open(disk.directory().resolve("index"), ObjectIndex.families())) {
      KeyValueFamily expiries =
          ObjectIndex.families().stream()
              .filter(family -> family.name().equals("expiries"))
              .findFirst()
              .orElseThrow();
      KeyValueBatch batch = index.newBatch();
      batch.put(expiries, "the expiry of no object".getBytes(StandardCharsets.UTF_8), new byte[0]);
      index.write(batch, WriteMode.SYNCED);
    }
    machine.launch(AUDITING);
    machine.awaitStart();

    Warning warning = site.await(AUDIT_ALARM).says("stop the server");
    machine.stop();
    warning.runCommand();
    machine.launch(AUDITING);

    Waiting.await(
        "audits of all disks", () -> machine.server().output().split("audit finished").length > 6);
    assertThat(machine.server().output()).doesNotContain("contradicts itself");
    machine.restart();
  }

  @Test
  @Cures({OBJECTS_DAMAGED, QUARANTINE})
  void aDamagedReplicaIsRestoredByItself() throws IOException {
    rot(disk.blobs().getFirst());
    machine.restart(AUDITING);

    site.await(OBJECTS_DAMAGED).says("repair restores each object that has a sound replica");
    Waiting.await("the repair", () -> where(machine, "large"));
    site.awaitHealth(OBJECTS_DAMAGED);

    machine.restart();
    site.await(QUARANTINE).says("nothing to do", "quarantine_age");
  }

  private static void rot(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
  }

  @Test
  @Cures(OBJECTS_LOST)
  void anObjectWithoutASoundReplicaIsStoredAgain() throws IOException {
    for (Disk each : machine.disks()) {
      rot(each.blobs().getFirst());
    }
    machine.restart(AUDITING);

    Warning warning = site.await(OBJECTS_LOST).says("store them again");
    assertThat(warning.json().path("problem").asString()).contains("photos/large");
    site.store("large", Site.LARGE);
    site.awaitHealth(OBJECTS_DAMAGED);
    machine.restart();
  }

  @Test
  @Cures(Problem.LOG_DAMAGED)
  void aMissingVolumeIsExplainedByACheck() {
    machine.close(disk);
    machine.paste("rm " + disk.directory() + "/volumes/*.vol");
    machine.attempt(new DiskCommands(), "add", disk.name());

    Warning warning = site.await(Problem.LOG_DAMAGED).says("put them back");
    Waiting.await("the repair", () -> where(machine, "large"));
    warning.runCommand();
    site.awaitHealth(OBJECTS_DAMAGED);
    machine.restart();
  }

  @Test
  @Cures(DISK_OPENING)
  void aDiskThatOpensSlowlyIsWaitedFor() throws Exception {
    machine.close(disk);
    Path lock = disk.directory().resolve("index/LOCK");
    CompletableFuture<?> opening;
    try (Injected slow = Injected.into(machine.server(), lock, "openat:delay_enter=600s")) {
      slow.awaitAttached();
      opening =
          CompletableFuture.runAsync(
              () -> machine.attempt(new DiskCommands(), "add", disk.name()),
              Thread::startVirtualThread);
      site.await(DISK_OPENING).says("wait");
    }
    opening.join();
  }

  @Test
  @Cures(LISTINGS_OPENING)
  void listingsThatOpenSlowlyAreWaitedFor() throws Exception {
    machine.close(disk);
    Path lock = disk.directory().resolve("listings/LOCK");
    CompletableFuture<?> opening;
    try (Injected slow = Injected.into(machine.server(), lock, "openat:delay_enter=600s")) {
      slow.awaitAttached();
      opening =
          CompletableFuture.runAsync(
              () -> machine.attempt(new DiskCommands(), "add", disk.name()),
              Thread::startVirtualThread);
      site.await(LISTINGS_OPENING).says("wait");
    }
    opening.join();
  }

  @Test
  @Cures(LISTINGS_MOVED_ASIDE)
  void corruptListingsAreFilledAgainByThemselves() throws IOException {
    machine.close(disk);
    Files.writeString(disk.directory().resolve("listings/CURRENT"), "rubbish");
    machine.open(disk);

    site.await(LISTINGS_MOVED_ASIDE).says("nothing to do", "after 30 days");
    site.awaitHealth(LISTINGS_MOVED_ASIDE);
    assertThat(where(machine, "small")).isTrue();

    // The name says when it was moved aside.
    machine.close(disk);
    machine.paste("cd " + disk.directory() + " && mv listings.corrupt-* listings.corrupt-1000");
    machine.open(disk);
  }

  @Test
  @Cures({Problem.LISTINGS_REBUILDING, Problem.BUCKETS_CLOSED, Problem.FSCK_DAMAGE})
  void lostListingsAreRebuiltAndTheirBucketIsReopened() throws IOException {
    for (Disk each : machine.disks()) {
      machine.call(new DiskCommands(), "close", each.name(), "--force");
      machine.paste("cd " + each.directory() + " && rm -r listings settings.log");
    }
    machine.attempt(new DiskCommands(), "add", disk.name());
    site.await(Problem.LISTINGS_REBUILDING).says("bring back");
    machine.disks().forEach(each -> machine.attempt(new DiskCommands(), "add", each.name()));

    Warning closed = site.await(Problem.BUCKETS_CLOSED);
    assertThat(machine.paste("! " + closed.json().path("command").asString()))
        .contains("bucket_closed: /main/" + Site.BUCKET);
    machine.paste(closed.command("martlet fsck").replace("BUCKET", Site.BUCKET));
    site.await(Problem.FSCK_DAMAGE).runCommand();
  }

  @Test
  @Cures({DISK_FILLS_UP, DISK_NEARLY_FULL, DISK_FULL})
  void spaceIsFreed() throws IOException {
    Map<Problem, Long> free =
        Map.of(DISK_FILLS_UP, 8L << 20, DISK_NEARLY_FULL, 1_500_000L, DISK_FULL, 0L);
    for (var stage : free.entrySet()) {
      Path filler = disk.fill(stage.getValue());

      site.await(stage.getKey()).says("free some space");
      Files.delete(filler);

      site.awaitHealth();
    }
  }
}
