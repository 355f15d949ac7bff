package org.martlet.launcher.change;

import static com.google.common.collect.ObjectArrays.concat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.martlet.cli.change.AdoptCommand;
import org.martlet.cli.change.ApplyCommand;
import org.martlet.cli.change.PlaceCommand;
import org.martlet.cli.change.RemoveCommand;
import org.martlet.cli.change.ShowCommand;
import org.martlet.cli.device.RejoinDeviceCommand;
import org.martlet.cli.disk.DiskCommands;
import org.martlet.cli.ring.RingCommand;
import org.martlet.cli.status.RepairCommand;
import org.martlet.cli.status.StatusCommand;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.PartitionId;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.runtime.Waiting;
import org.martlet.control.api.ClusterChanges;
import org.martlet.control.api.ClusterChanges.Act;
import org.martlet.control.api.ClusterChanges.Wish;
import org.martlet.control.api.ClusterFacts;
import org.martlet.control.api.RingPlan;
import org.martlet.control.change.ConsoleChanges;
import org.martlet.control.change.FirstVotes;
import org.martlet.control.change.Plan;
import org.martlet.control.cluster.LayoutCopies;
import org.martlet.control.cluster.Progress;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Steps;
import org.martlet.control.log.Logging;
import org.martlet.control.ring.RingPlans;
import org.martlet.ringbuilder.builder.RingBuilder;
import org.martlet.ringbuilder.file.BuilderFile;
import picocli.CommandLine;

/// The commands about the cluster's record, with real servers in this process.
@Tag("operations")
@Execution(ExecutionMode.CONCURRENT)
class ClusterChangesIT {
  private static final String DONE = "All data is in its place.\n";

  @TempDir Path root;
  private final List<TestMachine> machines = new ArrayList<>();

  @BeforeAll
  static void logOnlyWarnings() {
    Logging.quiet();
  }

  @AfterEach
  void stop() {
    machines.parallelStream().forEach(TestMachine::close);
  }

  @Test
  void oneMachineGrowsToThreeUnderLoadAndTheClusterOutlivesIt() throws Exception {
    TestMachine first = started(TestMachine.first(root, 1));
    TestMachine second = started(first.invite(root, 2));
    TestMachine third = started(second.invite(root, 3));
    Registers load = new Registers(List.copyOf(machines));

    assertThat(first.run(new ApplyCommand()))
        .contains("add machine " + second.address(), "keep 3 replicas")
        .containsPattern("if a machine fails +nothing is lost, and all requests are served")
        .endsWith("add --yes");
    assertThat(first.run(new ApplyCommand(), "--yes", "--machines", "4", "--timeout", "0"))
        .endsWith("the time is over, but 3 of 4 machines have joined");

    // Two at once go on where an interrupted one has taken the first step.
    first.store().change(layout -> layout.revision() == 3 ? step(layout) : layout);
    FutureTask<String> rival = new FutureTask<>(() -> third.run(new ApplyCommand(), "--yes"));
    Thread.ofPlatform().start(rival);
    assertThat(second.run(new ApplyCommand(), "--yes")).endsWith(DONE);
    assertThat(rival.get()).endsWith(DONE);
    load.stop();
    for (TestMachine machine : machines) {
      assertThat(machine.copy().revision()).isEqualTo(5);
      assertThat(machine.cluster().containerRing().current().replicaCount()).isEqualTo(3);
      assertThat(machine.cluster().containerRing().previous()).isEmpty();
      assertThat(machine.cluster().proxies()).hasSize(3);
    }

    assertThat(third.run(new RemoveCommand(), first.address(), "--dead")).contains("is not dead");
    kill(first);
    load.checkAll(second);
    assertThat(third.run(new ApplyCommand(), "--yes")).contains("does not answer: start it");
    assertThat(third.run(new RemoveCommand(), first.address(), "--dead")).contains("drop dead");
    assertThat(second.run(new ApplyCommand(), "--yes")).endsWith(DONE);
    assertThat(addresses(third.copy())).containsExactly(second.address(), third.address());

    // One of two replicas is no majority.
    kill(second);
    third.run(new RemoveCommand(), second.address(), "--dead", "--force");
    assertThat(third.run(new ApplyCommand(), "--yes", "--force")).endsWith(DONE);
    load.checkAll(third);
    assertThat(addresses(third.store().read())).containsExactly(third.address());
  }

  @Test
  void machinesMoveIntoRegionsUnderLoadAndThenTheLargestMayFail() throws Exception {
    TestMachine first = started(TestMachine.first(root, 1));
    TestMachine second = started(first.invite(root, 2));
    TestMachine third = started(first.invite(root, 3));
    TestMachine fourth = started(first.invite(root, 4));
    assertThat(first.run(new ApplyCommand(), "--yes")).endsWith(DONE);
    Registers load = new Registers(List.copyOf(machines));

    assertThat(first.run(new PlaceCommand(), first.address())).contains("give --zone, --region");
    assertThat(first.run(new PlaceCommand(), "nobody", "--zone=a")).contains("is not a machine");
    assertThat(first.run(new PlaceCommand(), first.address(), "--region=a b"))
        .contains("the name of a region");
    first.run(new PlaceCommand(), first.address(), second.address(), "--region=west");
    first.run(new PlaceCommand(), third.address(), "--region=north");
    first.run(new PlaceCommand(), fourth.address(), "--region=east");
    assertThat(first.run(new ShowCommand())).containsPattern("region west .* may be lost");
    assertThat(first.run(new ApplyCommand(), "--yes"))
        .containsPattern("region west +nothing is lost, and all")
        .endsWith(DONE);
    load.stop();

    kill(first);
    kill(second);
    load.checkAll(third);
  }

  @Test
  void aRunningMachineGetsErasureCodingAndSoDoesOneThatJoinsLater() throws Exception {
    TestMachine first = started(TestMachine.first(root, 4));
    StoragePolicies policies = first.cluster().policies();
    assertThat(first.run(new ShowCommand())).contains("apply --erasure 2+2");

    assertThat(first.run(new ApplyCommand(), "--yes", "--erasure", "2+2", "--default"))
        .contains(DONE);
    assertThat(policies.byDefault().erasure()).contains(new Scheme(2, 2));
    // Its container is made now, so this needs the votes of the disks in the new policy.
    assertThat(first.objects().replace("o", Optional.empty(), new byte[1], Optional.empty()))
        .isTrue();
    assertThat(first.run(new RemoveCommand(), first.address(), "--disk", "d1"))
        .contains("needs 4 disks");

    TestMachine second = started(first.invite(root, 2));
    assertThat(second.cluster().policies()).isEqualTo(policies);
    assertThat(second.run(new ApplyCommand(), "--yes")).contains("loss of one machine");
  }

  @Test
  void aMachineMayFailWhileANewOneIsBeingFilled() throws Exception {
    TestMachine first = grown(3);
    assertThat(first.run(new ApplyCommand(), "--yes")).endsWith(DONE);
    Registers load = new Registers(List.of(first));
    load.stop();
    TestMachine third = machines.getLast();
    started(first.invite(root, 4));
    Layout joined = first.store().read();

    // What a rollout does, with a death after which the new disk cannot be filled.
    FirstVotes.grant(first.client(), joined, step(joined));
    kill(third);
    Layout moving = first.store().change(ClusterChangesIT::step);
    new LayoutCopies(first.cluster(), first.client()).spread(moving);

    load.checkAll(first);
    assertThat(first.objects().replace("new", Optional.empty(), new byte[1], Optional.empty()))
        .isTrue();
  }

  @Test
  void fiveCodedMachinesServeWithoutTwoOfThem() throws Exception {
    TestMachine first = grown(5);
    Registers load = new Registers(List.of(first));
    load.stop();

    assertThat(first.run(new ApplyCommand(), "--dry-run", "--erasure", "3+2"))
        .contains("keep 5 replicas of listings", "martlet cluster apply --replicas 5")
        .doesNotContain("keep 5 replicas of users")
        .containsPattern("if a disk and a machine fail +nothing is lost, but");
    assertThat(first.run(new ApplyCommand(), "--yes", "--erasure", "3+2", "--default"))
        .contains("keep 5 replicas of users, keys", DONE)
        .containsPattern("if a disk and a machine fail +nothing is lost, and all requests");

    kill(machines.getLast());
    kill(machines.getLast());
    load.checkAll(first);
  }

  /// @return the first of so many machines, which have joined
  private TestMachine grown(int count) throws Exception {
    TestMachine first = started(TestMachine.first(root, 1));
    for (int number = 2; number <= count; number++) {
      started(first.invite(root, number));
    }
    return first;
  }

  @Test
  void statusSaysWhatEachFurtherMachineWouldCostCodedBodies() throws Exception {
    machines.addAll(TestMachine.coded(root, new Scheme(2, 1)));
    machines.forEach(TestMachine::awaitVotes);

    assertThat(status())
        .contains("Erasure coding 2+1 (policy ec-2-1)")
        .containsPattern("1 machine +readable, no fragment to spare +2 replicas, a majority")
        .containsPattern("2 machines +lost +1 replica, no majority");
    kill(machines.getLast());
    assertThat(status()).containsPattern("1 machine +lost +1 replica, no majority");
  }

  private String status() {
    StringWriter out = new StringWriter();
    new CommandLine(new StatusCommand())
        .setOut(new PrintWriter(out))
        .execute("--cluster", machines.getFirst().home.clusterFile().toString());
    return out.toString();
  }

  @Test
  void theConsoleAndTheRingBuilderDoNotPartWaysWithTheRecord() throws Exception {
    TestMachine first = started(TestMachine.first(root, 3));
    TestMachine second = started(first.invite(root, 2));
    Registers load = new Registers(List.of(first));
    assertThat(first.run(new ApplyCommand(), "--yes")).endsWith(DONE);

    RingPlans console = new RingPlans(second.cluster(), Optional.empty(), InstantSource.system());
    List<String> weights = List.of("0:7");
    RingPlan plan = console.plan("object", weights);
    assertThat(plan.obstacle()).isNull();
    console.apply(
        new ClusterFacts.RingOrder("object", weights, plan.version(), plan.moving()), "operator");
    assertThat(first.run(new ApplyCommand(), "--yes")).endsWith(DONE);
    assertThat(objects(first.copy()).devices().getFirst().weight()).isEqualTo(7);

    Path builders = root.resolve("builders");
    first.run(new ShowCommand(), "--builders", builders.toString());
    try (BuilderFile file = BuilderFile.open(builders.resolve("object.builder"))) {
      RingBuilder builder = file.load();
      builder.setWeight(new DeviceId(0), 7.001);
      file.saveWithRing(builder);
      String cluster = first.home.clusterFile().toString();
      assertThat(
              new CommandLine(new RingCommand())
                  .execute("push", "--cluster", cluster, file.ringPath().toString()))
          .isZero();
    }
    assertThat(first.run(new ApplyCommand(), "--yes")).contains("martlet cluster adopt stores it");
    assertThat(first.run(new AdoptCommand(), "--builders", builders.toString()))
        .contains("object.builder", "no data has moved");

    assertThat(second.run(new RemoveCommand(), second.address())).contains("drain");
    assertThat(second.run(new ApplyCommand(), "--yes")).contains("switch it off").endsWith(DONE);
    kill(second);
    load.stop();
    load.checkAll(first);
    assertThat(second.home.audit().resolve("changes.log"))
        .content()
        .contains(
            "cluster:Push",
            "ring:Push",
            "ring:Load",
            "drain and remove machine",
            ".cluster:secret");
    assertThat(objects(first.copy()).devices().getFirst().weight()).isEqualTo(7.001);
  }

  @Test
  void theConsoleChangesOnlyWhatAnOperatorHasSeen() throws Exception {
    TestMachine first = started(TestMachine.first(root, 1));
    TestMachine second = started(first.invite(root, 2));
    ConsoleChanges console = first.console();
    Optional<Wish> drop = Optional.of(new Wish(Act.DROP, second.address(), Optional.empty()));
    assertThatThrownBy(() -> console.plan(drop, false)).hasMessageContaining("is not dead");
    assertThatThrownBy(
            () ->
                console.plan(
                    Optional.of(new Wish(Act.DRAIN, first.address(), Optional.of("d9"))), false))
        .hasMessageContaining("has no disk d9");
    assertThatThrownBy(() -> console.disks(first.address())).hasMessageContaining("has no machine");

    ClusterChanges.Order adding = seen(console, Optional.empty());
    assertThatThrownBy(
            () ->
                console.apply(
                    new ClusterChanges.Order(Optional.empty(), adding.revision(), List.of()),
                    "ann"))
        .hasMessageContaining("has changed");
    kill(second);
    assertThatThrownBy(() -> console.apply(adding, "ann")).hasMessageContaining("does not answer");
    console.mark(seen(console, drop));
    assertThat(first.cluster().progress().latest(Instant.now())).isEmpty();
    assertThatThrownBy(() -> console.apply(adding, "ann")).hasMessageContaining("has changed");

    console.apply(seen(console, Optional.empty()), "ann");
    Waiting.await(
        "the change is done",
        () ->
            first.cluster().progress().latest(Instant.now()).orElseThrow().state()
                == Progress.State.DONE);
    assertThat(addresses(first.store().read())).containsExactly(first.address());
  }

  @Test
  void aRunningPlanThatIsConfirmedAgainGoesOnReporting() throws Exception {
    TestMachine only = started(TestMachine.first(root, 4));
    only.awaitVotes();
    assertThat(only.run(new ApplyCommand(), "--yes")).endsWith(DONE);
    String cluster = only.home.clusterFile().toString();
    assertThat(new CommandLine(new RepairCommand()).execute("PAUSE", "--cluster", cluster))
        .isZero();
    only.run(new RemoveCommand(), only.address(), "--disk", "d4");
    only.store().change(ClusterChangesIT::step);
    ConsoleChanges console = only.console();
    console.apply(seen(console, Optional.empty()), "ann");
    console.apply(seen(console, Optional.empty()), "bob");

    assertThat(disk(only, new StringWriter(), "close", "d4", "--force")).isEmpty();
    Waiting.await(
        "the later plan tells what holds it up",
        () -> {
          Progress now = only.cluster().progress().latest(Instant.now()).orElseThrow();
          assertThat(now.state()).isEqualTo(Progress.State.RUNNING);
          return now.by().equals("bob") && !now.reasons().isEmpty();
        });
  }

  @Test
  void theConsoleDoesNotGiveUpTheLastReplica() throws Exception {
    TestMachine only = started(TestMachine.first(root, 4));
    List<String> dead =
        objects(only.copy()).primaries(new PartitionId(0)).stream()
            .map(RingDevice::device)
            .toList();
    for (String name : dead) {
      assertThat(disk(only, new StringWriter(), "close", name, "--force")).isEmpty();
    }
    for (String name : dead.subList(0, 2)) {
      assertThat(only.run(new RemoveCommand(), only.address(), "--disk", name, "--dead", "--force"))
          .contains("drop dead");
    }
    ConsoleChanges console = only.console();
    ClusterChanges.Order dropping =
        seen(console, Optional.of(new Wish(Act.DROP, only.address(), Optional.of(dead.getLast()))));

    assertThatThrownBy(() -> console.mark(dropping)).hasMessageContaining("last replica");
    assertThatThrownBy(() -> console.apply(dropping, "ann")).hasMessageContaining("last replica");
    assertThat(only.copy().revision()).isEqualTo(dropping.revision());
  }

  @Test
  void commandsGiveUpTheLastReplicaOnlyByForce() throws Exception {
    TestMachine only = started(TestMachine.first(root, 1));
    Path directory = only.home.machine().paths().getFirst();
    assertThat(disk(only, new StringWriter(), "close", "d1", "--force")).isEmpty();
    assertThat(only.run(new RejoinDeviceCommand(), "--discard-stale", directory.toString()))
        .contains("last copy: 100", "--force");
    assertThat(directory.resolve("volumes")).exists();

    Files.move(directory, root.resolve("unmounted"));
    Files.createDirectory(directory);
    for (String command : List.of("replace", "add")) {
      assertThat(disk(only, new StringWriter(), command, "d1", "--no-mount-check"))
          .contains("last copy");
    }
    assertThat(directory).isEmptyDirectory();
    assertThat(disk(only, new StringWriter(), "replace", "d1", "--force", "--no-mount-check"))
        .isEmpty();
  }

  @Test
  void aDeadDiskWithLastReplicasLeavesOnlyByForce() throws Exception {
    TestMachine only = started(TestMachine.first(root, 2));
    only.run(new ApplyCommand(), "--replicas=1", "--yes");
    String dead = objects(only.copy()).primaries(new PartitionId(0)).getFirst().device();
    assertThat(disk(only, new StringWriter(), "close", dead, "--force")).isEmpty();

    assertThat(disk(only, new StringWriter(), "remove", dead, "--dead", "--yes"))
        .contains("--force");
    only.run(new RemoveCommand(), only.address(), "--disk", dead, "--dead", "--force");
    assertThat(only.run(new ApplyCommand(), "--yes")).contains("--force");
    assertThat(objects(only.copy()).devices()).hasSize(2);

    assertThat(disk(only, new StringWriter(), "remove", dead, "--dead", "--yes", "--force"))
        .isEmpty();
    assertThat(objects(only.copy()).devices()).hasSize(1);
  }

  private static ClusterChanges.Order seen(ConsoleChanges console, Optional<Wish> wish)
      throws Exception {
    ClusterChanges.Proposed shown = console.plan(wish, false);
    return new ClusterChanges.Order(wish, shown.revision(), shown.plan().changes());
  }

  @Test
  void aDiskLeavesOnlyWhenItHasHandedOverItsData() throws Exception {
    TestMachine only = started(TestMachine.first(root, 4));
    String[] d4 = {only.address(), "--disk", "d4"};
    assertThat(only.run(new ApplyCommand(), "--yes")).endsWith(DONE);
    assertThat(only.run(new RemoveCommand(), concat(d4, "--dead"))).contains("is not dead");

    StringWriter cancelling =
        new StringWriter() {
          @Override
          public void write(String text, int offset, int length) {
            if (text.contains("Machines afterwards")) {
              only.run(new RemoveCommand(), concat(d4, "--cancel"));
            }
          }
        };
    assertThat(disk(only, cancelling, "remove", "d4", "--yes")).contains("was cancelled");

    only.run(new RemoveCommand(), d4);
    assertThat(disk(only, new StringWriter(), "close", "d4")).isEmpty();
    Layout moving = only.store().change(ClusterChangesIT::step);
    StringWriter progress = new StringWriter();
    FutureTask<Boolean> rollout =
        new FutureTask<>(
            () -> only.rollout(progress).run(moving, Plan.of(moving, Map.of(), Instant.now())));
    Thread.ofPlatform().start(rollout);
    Waiting.await(
        "the rollout waits or ends",
        Duration.ofMinutes(2),
        () -> rollout.isDone() || progress.toString().contains("d4 of"));
    assertThat(rollout).isNotDone();
    assertThat(disk(only, new StringWriter(), "add", root.resolve("1/d4").toString())).isEmpty();
    assertThat(rollout.get()).isTrue();
  }

  /// Runs `martlet disk`.
  ///
  /// @return the user's mistake, if any
  private static String disk(TestMachine machine, Writer out, String... arguments) {
    StringBuilder mistake = new StringBuilder();
    new CommandLine(new DiskCommands())
        .setOut(new PrintWriter(out))
        .setExecutionExceptionHandler(
            (e, line, parsed) -> {
              mistake.append(e);
              return 1;
            })
        .execute(concat(arguments, "--home=" + machine.home.root()));
    return mistake.toString();
  }

  private static Layout step(Layout layout) {
    return Steps.next(layout, Instant.now()).orElseThrow();
  }

  private static Ring objects(Layout layout) {
    return layout.ring(Layout.OBJECT).orElseThrow().ring();
  }

  private TestMachine started(TestMachine machine) {
    machines.add(machine);
    return machine;
  }

  private void kill(TestMachine machine) {
    machines.remove(machine);
    machine.close();
  }

  private static List<String> addresses(Layout layout) {
    return layout.members().stream().map(Member::address).toList();
  }
}
