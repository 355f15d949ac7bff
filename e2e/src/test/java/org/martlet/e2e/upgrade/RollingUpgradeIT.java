package org.martlet.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.machine.Machine;

/// Three machines of an earlier release get this build one after the other, as
/// `docs/run/upgrade.md` says, while two tenants work.
class RollingUpgradeIT {
  /// The machines take turns with these. `.ci/release` names the installed files of a release.
  private static final List<Path> NEW =
      Stream.of(System.getProperty("upgrade.to", MartletProcess.home().toString()).split(","))
          .map(Path::of)
          .toList();

  private final List<Machine> machines = new ArrayList<>();
  private final Logins logins = new Logins();
  @TempDir private Path root;
  private Path old;
  private List<String> before;
  private Upload completed;
  private Upload open;

  @Test
  @Tag("gate")
  @Timeout(value = 20, unit = TimeUnit.MINUTES) // with the first build of the old release
  void clientsNoticeNothingOfARollingUpgrade() throws Exception {
    upgradeFrom("c6388556");
  }

  @Test
  @Tag("upgrades")
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void norOfOneThatChangesTheDiskFormat() throws Exception {
    upgradeFrom("67902676");
  }

  /// `.ci/run` builds the commit beforehand.
  private void upgradeFrom(String commit) throws Exception {
    old = OldRelease.of(commit);
    try {
      makeCluster();
      store(machines.getFirst());
      upgradeUnderLoad(commit);
    } catch (Exception | AssertionError e) {
      machines.forEach(machine -> System.err.println(machine.warnings()));
      throw e;
    }
  }

  @AfterEach
  void endServers() {
    machines.forEach(Machine::close);
  }

  private void makeCluster() throws IOException {
    for (int n = 1; n <= 3; n++) {
      machines.add(new Machine(root.resolve("m" + n), "127.0.50." + n, 2, old));
    }
    Machine first = machines.getFirst();
    first.init();
    for (Machine other : without(first)) {
      other.join(first);
    }
    first.must("cluster", "apply", "--yes", "--erasure=4+2", "--default");
    first.awaitHealth();
    checkReleases(0);
  }

  private void store(Machine machine) throws IOException {
    StoredData.store(machine, logins);
    try (User ann = logins.at(machine, User.ANN);
        User eve = logins.at(machine, User.EVE)) {
      eve.swift().createContainer("plain-load");
      for (String bucket : List.of("encrypted-load", "films")) {
        ann.s3().createBucket(create -> create.bucket(bucket));
        StoredData.encryptByDefault(ann.s3(), bucket);
      }
      completed = new Upload(ann.s3(), "films", "completed");
      completed.add(ann.s3(), new Content(1, Upload.SMALLEST_PART));
      completed.add(ann.s3(), new Content(2, 1000));
      completed.complete(ann.s3());
      open = new Upload(ann.s3(), "films", "open");
      open.add(ann.s3(), new Content(3, Upload.SMALLEST_PART));
    }
    awaitFragments(machine);
    before = StoredData.check(machine, logins);
  }

  /// A write is acknowledged before its last fragment is stored.
  private static void awaitFragments(Machine machine) {
    Waiting.await(
        "all fragments",
        () ->
            machine
                .run("where", "/AUTH_photos/album/encrypted-coded")
                .output()
                .contains("6 of 6 fragments of its body are sound"));
  }

  private void upgradeUnderLoad(String commit) throws Exception {
    try (Load photos = Load.start(logins, User.ANN, "encrypted-load", machines);
        Load books = Load.start(logins, User.EVE, "plain-load", machines)) {
      List<Load> loads = List.of(photos, books);
      awaitProgress(loads);
      for (int n = 0; n < machines.size(); n++) {
        upgrade(machines.get(n), loads);
        checkReleases(n + 1);
        if (n == 0) {
          checkRefusals(machines.getFirst(), commit);
        }
        // The proxy that is new now, and an old one while there is one.
        checkData(machines.get(n));
        checkData(machines.get((n + 1) % machines.size()));
      }
      Machine last = machines.getLast();
      assertThat(last.run("status").output()).doesNotContain("different versions");
      last.must("finalize");
      last.must("config", "set", "read_only.allow_deletes", "true");
      assertThat(last.must("config", "get", "cluster.format"))
          .containsOnlyOnce("cluster.format = ")
          .contains(" = 5");
      try (User ann = new Logins().at(last, User.ANN)) {
        open.add(ann.s3(), new Content(4, Content.CODED));
        open.complete(ann.s3());
        open.check(ann.s3());
      }
      awaitProgress(loads);
      checkData(last);
      last.must("fsck", "--bytes");
      for (Load load : loads) {
        load.check(last);
      }
    }
  }

  /// While the others are not upgraded.
  private void checkRefusals(Machine upgraded, String commit) {
    assertThat(upgraded.run("status").output()).contains("different versions");
    for (String line :
        List.of("config set read_only.read_only true", "segments --parts --delete")) {
      assertThat(upgraded.run(line.split(" ")).output())
          .containsIgnoringCase("upgrade them first")
          .contains("127.0.50.3");
    }
    boolean knowsGroups = commit.equals("c6388556");
    assertThat(
            upgraded
                .run("groups", "disable", "nobody", "--account", "photos")
                .output()
                .contains("Upgrade them first"))
        .as("whether the disabling of a group is refused")
        .isNotEqualTo(knowsGroups);
  }

  private void upgrade(Machine machine, List<Load> loads) throws Exception {
    List<Machine> others = without(machine);
    loads.forEach(load -> load.use(others));
    machine.install(newRelease(machines.indexOf(machine)));
    machine.stop();
    awaitProgress(loads);
    // Two of each body's six fragments are away.
    checkData(others.getFirst());
    machine.serve();
    machine.awaitHealth();
    loads.forEach(load -> load.use(machines));
    awaitProgress(loads);
  }

  private static void awaitProgress(List<Load> loads) throws Exception {
    for (Load load : loads) {
      load.awaitProgress();
    }
  }

  private void checkReleases(int upgraded) throws IOException {
    for (int n = 0; n < machines.size(); n++) {
      Path release = n < upgraded ? newRelease(n) : old;
      Path dist =
          release.equals(MartletProcess.home()) ? release.resolve("launcher/target/dist") : release;
      assertThat(machines.get(n).runningJar())
          .isEqualTo(dist.resolve("lib/martlet.jar").toRealPath());
    }
  }

  private static Path newRelease(int machine) {
    return NEW.get(machine % NEW.size());
  }

  private void checkData(Machine proxy) throws IOException {
    assertThat(StoredData.check(proxy, logins)).as(proxy.url()).isEqualTo(before);
    try (User ann = logins.at(proxy, User.ANN)) {
      completed.check(ann.s3());
    }
  }

  private List<Machine> without(Machine machine) {
    return machines.stream().filter(other -> !other.equals(machine)).toList();
  }
}
