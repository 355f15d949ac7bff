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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.MartletProcess.Finished;
import org.martlet.e2e.machine.Machine;

/// Three machines of an earlier generation get this build together, as `docs/run/upgrade.md` says.
/// Two tenants work whenever the manual promises service, and none of their requests may fail.
class ClusterUpgradeIT {
  /// The machines take turns with these. `.ci/release` names the installed files of a release.
  private static final List<Path> NEW =
      Stream.of(System.getProperty("upgrade.to", MartletProcess.home().toString()).split(","))
          .map(Path::of)
          .toList();

  private static final String STOP_ALL = "stop Martlet on all machines";

  private final List<Machine> machines = new ArrayList<>();
  private final Logins logins = new Logins();
  @TempDir private Path root;
  private Path old;
  private List<Load> loads;
  private List<String> before;
  private Upload completed;
  private Upload open;

  @Test
  @Tag("gate")
  @Timeout(value = 20, unit = TimeUnit.MINUTES) // with the first build of the old release
  void generationsRefuseEachOtherAndOneGenerationRestartsWithoutAnOutage() throws Exception {
    play(
        "3bece12b8",
        () -> {
          upgradeOneMachineAlone();
          upgradeAllTogether();
          for (Machine machine : machines) {
            restart(machine);
          }
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"67902676", "c6388556"})
  @Tag("upgrades")
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void allThatAnOlderReleaseHasStoredSurvives(String commit) throws Exception {
    play(commit, this::upgradeAllTogether);
  }

  private interface Upgrade {
    void run() throws Exception;
  }

  /// `.ci/run` builds the commit beforehand.
  private void play(String commit, Upgrade upgrade) throws Exception {
    old = OldRelease.of(commit);
    try {
      makeCluster();
      store(machines.getFirst());
      underLoad(upgrade);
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
    assertThat(first.runningJar()).isEqualTo(jarOf(old));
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

  private void underLoad(Upgrade upgrade) throws Exception {
    try (Load photos = Load.start(logins, User.ANN, "encrypted-load", machines);
        Load books = Load.start(logins, User.EVE, "plain-load", machines)) {
      loads = List.of(photos, books);
      awaitProgress();
      upgrade.run();
      Machine last = machines.getLast();
      assertThat(last.run("status").output()).doesNotContain("different versions");
      assertThat(last.must("finalize")).contains("format 5");
      last.must("config", "set", "read_only.allow_deletes", "true");
      try (User ann = new Logins().at(last, User.ANN)) {
        open.add(ann.s3(), new Content(4, Content.CODED));
        open.complete(ann.s3());
        open.check(ann.s3());
      }
      awaitProgress();
      checkData(last);
      last.must("fsck", "--bytes");
      for (Load load : loads) {
        load.check(last);
      }
    }
  }

  /// An operator overlooks the upgrade step. The two other machines go on serving.
  private void upgradeOneMachineAlone() throws Exception {
    Machine first = machines.getFirst();
    Machine last = machines.getLast();
    last.install(newRelease(machines.indexOf(last)));
    for (String command : List.of("cluster may-stop", "users list")) {
      mustBeRefused(last.run(command), "an earlier protocol generation", STOP_ALL);
    }
    loads.forEach(load -> load.use(without(last)));
    last.stop();
    last.serve();
    awaitProgress();

    mustBeRefused(last.run("status"), "another protocol generation", first.name(), STOP_ALL);
    mustBeRefused(first.run("cluster may-stop"), "does not speak protocol generation", STOP_ALL);
    mustBeRefused(
        first.run("users list --auth", last.url() + "/auth/v1.0"), "and the command another one");

    // The two machines that are left would be a majority if either accepted the other.
    loads.forEach(Load::pause);
    machines.get(1).stop();
    for (Machine alone : List.of(first, last)) {
      try (User eve = logins.at(alone, User.EVE)) {
        User.must(503, eve.swift().put("/without-a-majority", new byte[0]));
      }
    }
  }

  private static void mustBeRefused(Finished command, String... words) {
    assertThat(command.output()).contains(words).doesNotContain("secret");
    assertThat(command.exitCode()).as(command.output()).isNotZero();
  }

  private void upgradeAllTogether() throws Exception {
    loads.forEach(Load::pause);
    machines.stream().filter(Machine::isAlive).forEach(Machine::stop);
    machines.forEach(machine -> machine.install(newRelease(machines.indexOf(machine))));
    Machine.start(machines);
    machines.forEach(Machine::awaitHealth);
    loads.forEach(load -> load.use(machines));
    for (Machine machine : machines) {
      assertThat(machine.runningJar()).isEqualTo(jarOf(newRelease(machines.indexOf(machine))));
      checkData(machine);
    }
    awaitProgress();
  }

  private void restart(Machine machine) throws Exception {
    List<Machine> others = without(machine);
    loads.forEach(load -> load.use(others));
    machine.stop();
    awaitProgress();
    // Two of each body's six fragments are away.
    checkData(others.getFirst());
    machine.serve();
    machine.awaitHealth();
    loads.forEach(load -> load.use(machines));
    awaitProgress();
  }

  private void awaitProgress() throws Exception {
    for (Load load : loads) {
      load.awaitProgress();
    }
  }

  private static Path jarOf(Path release) throws IOException {
    Path dist =
        release.equals(MartletProcess.home()) ? release.resolve("launcher/target/dist") : release;
    return dist.resolve("lib/martlet.jar").toRealPath();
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
