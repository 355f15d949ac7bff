package org.martlet.e2e.remedies;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.control.status.Problem.BODIES_UNREADABLE;
import static org.martlet.control.status.Problem.CERTIFICATE_REFUSED;
import static org.martlet.control.status.Problem.CLOCK_OFF;
import static org.martlet.control.status.Problem.DISK_EMPTY;
import static org.martlet.control.status.Problem.DISK_REFUSED;
import static org.martlet.control.status.Problem.ENCRYPTION_DIFFERS;
import static org.martlet.control.status.Problem.FRAGMENTS_MISSING;
import static org.martlet.control.status.Problem.LISTINGS_LATE;
import static org.martlet.control.status.Problem.MACHINE_DOWN;
import static org.martlet.control.status.Problem.MASTER_KEYS_DIFFER;
import static org.martlet.control.status.Problem.MIXED_VERSIONS;
import static org.martlet.control.status.Problem.MOST_MACHINES_DOWN;
import static org.martlet.control.status.Problem.OTHER_SECRET;
import static org.martlet.control.status.Problem.OTHER_SECRET_HERE;
import static org.martlet.control.status.Problem.PEER_MISSED;
import static org.martlet.control.status.Problem.RECORDS_HELD;
import static org.martlet.control.status.Problem.RING_DIFFERS;
import static org.martlet.control.status.Problem.SETTINGS_DIFFER;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.cli.status.RepairCommand;
import org.martlet.common.runtime.Waiting;
import org.martlet.control.machine.Home;
import org.martlet.e2e.MartletProcess;

/// The cluster of the README: three machines with two disks each, and erasure coding 4+2.
@Tag("remedies")
class ClusterRemediesIT extends RemedyCase {
  private MountedMachine first;
  private MountedMachine second;
  private MountedMachine third;

  @Override
  void setUp() throws IOException {
    first = site.newMachine(2);
    second = site.newMachine(2);
    third = site.newMachine(2);
    first.init();
    second.join(first);
    third.join(first);
    site.apply("--erasure=4+2", "--default");
    site.storeFirstObjects();
    site.awaitHealth();
  }

  @Test
  @Cures(MACHINE_DOWN)
  void aMachineThatIsDownIsStarted() throws IOException {
    third.kill();
    site.store("meanwhile", 100);

    site.await(MACHINE_DOWN).says("start it").machine().start();
  }

  @Test
  @Cures(MACHINE_DOWN)
  void aMachineThatIsGoneForGoodIsReplaced() throws IOException {
    third.kill();

    Warning warning = site.await(MACHINE_DOWN).says("gone for good", "martlet cluster invite");
    third = site.newMachine(2);
    third.join(first);
    first.paste(warning.command("martlet cluster remove"));
    first.paste(warning.command("martlet cluster apply"));
  }

  @Test
  @Cures({MOST_MACHINES_DOWN, BODIES_UNREADABLE})
  void twoMachinesAreStarted() {
    second.kill();
    third.kill();

    site.await(MOST_MACHINES_DOWN).says("start Martlet there");
    site.await(BODIES_UNREADABLE).says("bring back the disks and machines", "erase none");
    second.launch(Map.of());
    third.launch(Map.of());
  }

  /// A pause would also stop the surveys that find the gaps, and at full speed they close at once.
  @Test
  @Cures(FRAGMENTS_MISSING)
  void theRepairOfFragmentsIsWaitedFor() throws IOException {
    for (int number = 0; number < 8; number++) {
      site.store("coded-" + number, Site.LARGE);
    }
    site.awaitHealth();
    String usual =
        third.edit("replicator.toml", text -> "[replication]\nbytes_per_second = \"50 KiB\"\n");
    third.reload();
    Disk disk = third.disk(2);
    third.close(disk);
    disk.mountEmpty();
    site.await(DISK_EMPTY).runCommand();

    site.await(FRAGMENTS_MISSING).says("until repair is done", "martlet status --all says");
    assertThat(first.paste("martlet status --all || [ $? = 1 ]")).contains("budget of bytes");
    third.edit("replicator.toml", text -> usual);
    third.reload();

    site.awaitHealth();
    assertThat(disk.bytesOfVolumes())
        .as("a fragment of each large object")
        .isGreaterThan(9L * Site.LARGE / 4);
  }

  /// The next pass ends the problem, so the test decides when there is one.
  @Test
  @Cures(PEER_MISSED)
  void aPeerThatIsBackIsReachedByTheNextPass() {
    site.startNoPasses();
    first.restart(Map.of("MARTLET_REPLICATOR__REPLICATION__INTERVAL", "1 h"));
    site.awaitPasses(
        first,
        "the first passes",
        all -> !all.isEmpty() && all.stream().allMatch(pass -> pass.hasNonNull("last_complete")));
    third.kill();
    first.attempt(new RepairCommand(), "pass");
    site.awaitPasses(
        first,
        "a pass that misses the third machine",
        all ->
            all.stream()
                .filter(pass -> pass.path("ring").asString().equals("account"))
                .anyMatch(pass -> !pass.path("faults").isEmpty()));
    third.start();

    site.await(PEER_MISSED).says("nothing to do", "the next pass continues by itself");
    site.startPassesAgain();

    site.awaitHealth();
    first.restart();
  }

  @Test
  @Cures(CLOCK_OFF)
  void aClockIsSet() throws IOException {
    Clock clock = Clock.off(third, "-10m");
    third.restart(clock.variables());

    site.await(CLOCK_OFF).says("let NTP run");
    clock.set();

    site.awaitHealth();
    third.restart();
  }

  @Test
  @Cures(CERTIFICATE_REFUSED)
  void aRestartMakesANewCertificate() throws IOException {
    Files.copy(certificate(second), certificate(third), REPLACE_EXISTING);
    third.reload();

    site.await(CERTIFICATE_REFUSED).says("restart it").machine().restart();
  }

  private static Path certificate(MountedMachine machine) {
    return new Home(machine.home()).certificate().certificate();
  }

  @Test
  @Cures({OTHER_SECRET, OTHER_SECRET_HERE})
  void theSecretIsCopied() throws IOException {
    String right = changeSecret(third);
    third.reload();
    site.await(OTHER_SECRET).says("copy the secret", "reload");
    third.edit("cluster.toml", text -> right);
    third.reload();
    site.awaitHealth();

    String rightHere = changeSecret(first);
    site.await(OTHER_SECRET_HERE).says("copy the secret");
    first.edit("cluster.toml", text -> rightHere);
  }

  private static String changeSecret(MountedMachine machine) throws IOException {
    return machine.edit(
        "cluster.toml",
        text -> text.replaceFirst("(?m)^secret = .*", "secret = \"that-of-another-cluster\""));
  }

  @Test
  @Cures({ENCRYPTION_DIFFERS, MASTER_KEYS_DIFFER})
  void allProxiesGetTheSameEncryption() throws IOException {
    String same = third.edit("proxy-server.toml", text -> text.replace("# objects =", "objects ="));
    Path keys = new Home(third.home()).keyFile();
    third.paste("martlet encryption key-file create %1$s.new && mv %1$s.new %1$s".formatted(keys));
    third.restart();

    site.await(ENCRYPTION_DIFFERS).says("give all proxies the same", "restart them");
    site.await(MASTER_KEYS_DIFFER).says("the same key file", "keep the others");
    third.edit("proxy-server.toml", text -> same);
    Files.copy(keys, third.root().resolve("master-keys.kept"));
    Files.write(keys, Files.readAllBytes(new Home(first.home()).keyFile()));
    third.restart();
  }

  @Test
  @Cures(MIXED_VERSIONS)
  void theUpgradeIsFinished() throws IOException {
    third.install(earlierVersion());
    third.restart();

    site.await(MIXED_VERSIONS).says("0.0.1", "finish the upgrade");
    third.install(MartletProcess.home());
    third.restart();
  }

  /// An installation of this build that has another number.
  private Path earlierVersion() throws IOException {
    Path release = Files.createDirectory(third.root().resolve("release"));
    third.paste(
        "cp '%1$s/martlet' '%2$s' && cd '%1$s/launcher/target/dist' && cp -rs \"$PWD/lib\" \"$PWD/native\" '%2$s' && cp --remove-destination lib/martlet.jar lib/martlet-common-*.jar '%2$s/lib'"
            .formatted(MartletProcess.home(), release));
    Path jar;
    try (var found = Files.newDirectoryStream(release.resolve("lib"), "martlet-common-*.jar")) {
      jar = found.iterator().next();
    }
    try (FileSystem files = FileSystems.newFileSystem(jar)) {
      Path manifest = files.getPath("META-INF/MANIFEST.MF");
      Files.writeString(
          manifest,
          Files.readString(manifest).replaceFirst("(Implementation-Version: ).*", "$10.0.1"));
    }
    return release;
  }

  @Test
  @Cures(DISK_REFUSED)
  void aDiskThatWasAwayForLongRejoins() throws IOException {
    Disk disk = third.disk(2);
    third.close(disk);
    third.paste(
        "for file in %s/*.last-pass; do echo 2020-01-01T00:00:00Z >$file; done"
            .formatted(disk.directory()));
    third.restart();

    Warning warning = site.await(DISK_REFUSED);
    third.paste(warning.command("martlet rejoin-device"));
    third.paste(warning.command("martlet disk add"));
  }

  @Test
  @Cures(RING_DIFFERS)
  void aRingThatWasChangedOnOneMachineIsFetchedAgain() throws IOException {
    Path ring = new Home(third.home()).rings().resolve("account.ring.gz");
    Rings.changeUnderTheSameVersion(ring);
    third.reload();

    Warning warning = site.await(RING_DIFFERS).says("move that file away");
    Files.move(ring, third.root().resolve("account.ring.gz"));
    warning.runCommand();
  }

  @Test
  @Cures(LISTINGS_LATE)
  void aContainerServerThatRefusesRowsIsMended() {
    third.restart(
        Map.of(
            "MARTLET_CONTAINER_SERVER__REQUESTS__RESERVE_PERCENT", "99.9",
            "MARTLET_CONTAINER_SERVER__REQUESTS__RESERVE_HARD_PERCENT", "99.9"));
    new OldWrite(site, "late", Duration.ofMinutes(20)).toThePrimaries();

    site.await(LISTINGS_LATE).says("martlet log says why");
    assertThat(first.paste("martlet log")).contains("full");
    third.restart();
  }

  @Test
  @Cures(RECORDS_HELD)
  void oldRecordsAreHandedOver() throws IOException {
    MountedMachine holder = new OldWrite(site, "old", Duration.ofDays(10)).toAHandoff();

    site.await(RECORDS_HELD).says("raise reclaim_age in [deletions]");
    String usual =
        holder.edit("cluster.toml", text -> text + "\n[deletions]\nreclaim_age = \"30 d\"\n");
    holder.restart();

    Waiting.await("the handover", () -> site.client().list(Site.BUCKET).contains("old"));
    site.awaitHealth(SETTINGS_DIFFER);
    holder.edit("cluster.toml", text -> usual);
    holder.restart();
  }
}
