package org.martlet.launcher.store.steps;

import com.google.common.collect.Comparators;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.martlet.cli.segments.SegmentsCommand;
import org.martlet.launcher.store.world.Loop;
import org.martlet.launcher.store.world.Machine;
import org.martlet.launcher.store.world.Network;
import org.martlet.launcher.store.world.Trap;
import org.martlet.launcher.store.world.World;
import picocli.CommandLine;

/// Steps that run background work, whole or up to its nth request, and that let time pass.
final class Services {
  /// Replication runs within twice this time. No machine is off for longer while others run,
  /// and no work parked: the manual says that its disks would be refused.
  private static final Duration STRIDE = Duration.ofDays(3);

  private static final Duration GRACE = Duration.ofSeconds(100);

  /// After so long, a job that waits for something goes on beside the next steps.
  private static final Duration JOB_TURN = Duration.ofSeconds(40);

  private final Stage stage;
  private final Set<Loop> running = new HashSet<>();
  private final Set<Loop> ageing = new HashSet<>();
  private CompletableFuture<?> command = CompletableFuture.completedFuture(null);
  private Instant replicated = Instant.EPOCH;
  private long faultsBefore;
  private long removalsBefore;
  private Feature rivals = Feature.ALWAYS;

  Services(Stage stage) {
    this.stage = stage;
  }

  /// Sets the trap that a step asks for, unless one is set.
  ///
  /// @param rivals the feature whose steps meet this work most
  boolean trap(Step step, int ofTen, Trap.Sender sender, String host, Feature rivals) {
    Optional<String> kind =
        stage.world.network.trap().isPresent()
            ? Optional.empty()
            : step.maybe(
                Feature.TRAPS,
                ofTen,
                "trap",
                "stall",
                "stall",
                "stall",
                "delay",
                "delay",
                "fail",
                "lose");
    if (kind.isPresent()) {
      Trap.Start start =
          sender == Trap.Sender.COMMAND
              ? Trap.Start.FIRST
              : Step.constant(
                  Trap.Start.class,
                  step.pick("counted-from", "first", "write", "write", "object", "change"));
      boolean isAimed = start != Trap.Start.FIRST;
      int free =
          isAimed
              ? step.number("after", 0, 0, 0, 1, 1, 2, 3, 3, 4, 6, 9)
              : step.number("after", 0, 1, 2, 3, 4, 5, 6, 8, 10, 12, 15, 20);
      List<String> hosts =
          isAimed && sender == Trap.Sender.SERVICE
              ? stage.site.machines.stream().map(one -> one.host).toList()
              : List.of(host);
      stage.world.network.set(
          new Trap(Step.constant(Trap.Kind.class, kind.get()), sender, hosts, start, free));
      this.rivals = rivals;
    }
    return kind.isPresent();
  }

  /// Empty unless the trap holds some work.
  Optional<Feature> rivals() {
    return Optional.of(rivals).filter(any -> isHeld());
  }

  boolean isHeld() {
    return stage.world.network.trap().filter(Trap::isHolding).isPresent();
  }

  void run(Step step) throws IOException {
    List<String> offered =
        Stream.of(Service.values())
            .filter(one -> step.has(one.feature))
            .flatMap(
                one ->
                    Collections.nCopies(
                        one.ages() ? 6 : one.waitsForGrace() ? 3 : 1, Step.word(one))
                        .stream())
            .toList();
    Service service = Step.constant(Service.class, step.draw("service", "replication", offered));
    Machine machine = step.oneOf("on", stage.site.machines);
    boolean isAlone = step.flag(Feature.ALWAYS, 3, "alone");
    String usual =
        switch (service) {
          case EXPIRER, SWEEPER -> "7m";
          case LIFECYCLE, TRANSITIONS, SEGMENT_REMOVER -> "2d";
          default -> "100s";
        };
    leap(Step.duration(step.pick("in", usual, usual, usual, "3s")));
    trap(step, 7, service.sender, machine.host, service.rivals());
    run(service, List.of(machine));
    if (!isAlone && !isHeld()) {
      run(service, stage.site.machines.stream().filter(one -> one != machine).toList());
    }
    if (service.waitsForGrace() && !isHeld() && step.flag(Feature.ALWAYS, 6, "again")) {
      stage.world.leap(GRACE);
      run(service, stage.site.machines);
    }
    if (service == Service.MIRROR || service == Service.IMPORT_JOB) {
      stage.world.awaitIdle();
    }
    stage.comparison.touchRecent();
  }

  void run(Service service, List<Machine> machines) {
    List<Loop> loops = service.on(machines);
    if (service.ages()) {
      stage.world.await(service, () -> loops.stream().allMatch(Loop::hasBegun));
      if (ageing.isEmpty()) {
        faultsBefore = stage.world.network.faults();
        removalsBefore = stage.world.network.removals();
      }
      ageing.addAll(loops);
      if (service == Service.LIFECYCLE && !loops.isEmpty()) {
        stage.buckets.existing().forEach(bucket -> stage.refusals.addAll(bucket.sparedByRule()));
      }
    }
    loops.stream().filter(loop -> !loop.isBusy()).forEach(Loop::wake);
    if (service.sender == Trap.Sender.JOB) {
      awaitJobs(loops);
      return;
    }
    // The loop of a stopped server would keep that server and its buffers in memory.
    running.removeIf(Loop::hasEnded);
    running.addAll(loops);
    stage.world.awaitOrTrap(service, () -> loops.stream().noneMatch(Loop::isBusy));
    license();
  }

  private void awaitJobs(List<Loop> loops) {
    Instant end = stage.clocks.now().plus(JOB_TURN);
    long realEnd = System.nanoTime() + Duration.ofSeconds(1).toNanos();
    stage.world.awaitOrTrap(
        "a job",
        () ->
            loops.stream().noneMatch(Loop::isBusy)
                || stage.clocks.now().isAfter(end)
                || System.nanoTime() - realEnd > 0);
  }

  boolean isAgeing() {
    return !ageing.isEmpty();
  }

  /// Tells the model if a service that removes objects is under way, or has just been.
  void license() {
    if (!ageing.isEmpty()) {
      ageing.removeIf(loop -> !loop.isBusy());
      stage.world.awaitQuiet();
      boolean isDisturbed =
          stage.world.network.faults() != faultsBefore
              && stage.world.network.removals() != removalsBefore;
      stage.buckets.all().forEach(bucket -> bucket.servicesRun(isDisturbed));
    }
  }

  void scanParts(Step step) {
    Skipped.unless(stage.uploads.hasBegun());
    segments(step, "--parts");
  }

  void scanSegments(Step step) {
    segments(step, "/AUTH_main" + Writes.SEGMENTS);
  }

  /// `martlet segments --delete`.
  void segments(Step step, String what) {
    Skipped.unless(command.isDone() && stage.site.isConnected());
    boolean isTrapped = trap(step, 8, Trap.Sender.COMMAND, Network.OPERATOR, Feature.COPIES);
    stage.names.attend(
        name ->
            Copies.takesRenames(name.bucket)
                && name.mayShow().stream()
                    .anyMatch(one -> one.content.isLinked() || stage.uploads.hasMade(one.content)));
    command =
        World.begin(
            () -> {
              StringWriter text = new StringWriter();
              int code =
                  new CommandLine(new SegmentsCommand(stage.world.ofOperator()))
                      .setOut(new PrintWriter(text))
                      .setErr(new PrintWriter(text))
                      .execute(
                          what,
                          "--delete",
                          "--cluster",
                          stage.site.first().home.clusterFile().toString());
              stage.world.log.note("  " + text);
              return code;
            });
    if (isTrapped) {
      stage.world.awaitOrTrap("segments", command::isDone);
    } else {
      stage.world.await("segments", command::isDone);
    }
    stage.world.log.listen();
    stage.comparison.touchRecent();
  }

  /// What the trap holds goes on: for some requests, or to its end.
  void goOn(Step step) {
    Skipped.unless(isHeld());
    Trap trap = stage.world.network.trap().orElseThrow();
    String requests = step.pick("requests", "all", "all", "all", "all", "0", "1", "3");
    if (requests.equals("all")) {
      release();
    } else {
      trap.release(Integer.parseInt(requests));
      stage.world.awaitOrTrap("trapped work", this::isIdle);
      if (trap.sender == Trap.Sender.JOB) {
        stage.world.awaitIdle();
      }
    }
    stage.comparison.touchRecent();
    if (trap.sender != Trap.Sender.CLIENT && isIdle()) {
      stage.comparison.glance();
    }
  }

  private boolean isIdle() {
    return command.isDone() && !stage.requests.isBusy() && running.stream().noneMatch(Loop::isBusy);
  }

  /// Takes the trap away, and waits for what it has held.
  void release() {
    stage.world.network.removeTrap();
    stage.world.await("trapped work", this::isIdle);
    stage.world.awaitQuiet();
    running.clear();
    license();
    stage.requests.collect();
  }

  /// After each step. A client's request that has ended leaves nothing on its way.
  void tidy() {
    stage
        .world
        .network
        .trap()
        .filter(trap -> trap.sender != Trap.Sender.COMMAND)
        .flatMap(Trap::subject)
        .ifPresent(path -> stage.names.attend(name -> name.path().equals("/" + path)));
    boolean isOver =
        stage
                .world
                .network
                .trap()
                .filter(trap -> trap.sender == Trap.Sender.CLIENT || trap.kind == Trap.Kind.STALL)
                .isPresent()
            && isIdle()
            && stage.world.network.trap().get().sender != Trap.Sender.JOB;
    if (!isHeld() || isOver) {
      release();
    }
    license();
    stage.requests.collect();
  }

  /// Time passes, and no service runs.
  void leap(Step step) throws IOException {
    boolean countsDays =
        step.has(Feature.RULES) || step.has(Feature.SEGMENTS) || step.has(Feature.LOCKS);
    leap(Step.duration(step.pick("for", "7m", "1m", "2h", countsDays ? "1d" : "7m", "2d")));
  }

  void leap(Duration time) throws IOException {
    if (replicated.plus(STRIDE).isBefore(stage.clocks.now())) {
      release();
      stage.faults.startAll();
      replicate();
    }
    stage.world.leap(time);
  }

  /// Days pass, and all services run.
  void live(Step step) throws IOException {
    release();
    stage.faults.startAll();
    live(Step.duration(step.pick("for", "12d", "12d", "12d", "3d", "30d")), () -> false);
    stage.comparison.touchRecent();
  }

  void live(Duration time, BooleanSupplier isEnough) {
    round();
    for (Instant end = stage.clocks.now().plus(time);
        stage.clocks.now().isBefore(end) && !isEnough.getAsBoolean(); ) {
      awaitPasses();
      stage.world.leap(Comparators.min(time, STRIDE.multipliedBy(2)));
      round();
    }
  }

  /// Disks are opened again in real time, and one may miss a round. No week passes meanwhile.
  private void awaitPasses() {
    Instant lately = stage.clocks.now().minus(Duration.ofDays(1));
    long begun = System.nanoTime();
    while (stage.machines().stream().anyMatch(machine -> machine.lacksPassSince(lately))
        && !World.isOverdue(begun)) {
      stage.world.awaitIdle();
      replicate();
    }
  }

  /// Every service has a turn, and those that wait for a grace a second one.
  void round() {
    stage.world.leap(GRACE);
    Stream.of(Service.values()).forEach(service -> run(service, stage.machines()));
    noteReplication();
    stage.world.leap(GRACE);
    Stream.of(Service.values())
        .filter(Service::waitsForGrace)
        .forEach(service -> run(service, stage.machines()));
  }

  void replicate() {
    stage.world.leap(Duration.ofSeconds(31));
    Stream.of(Service.HINTS, Service.REPLICATION, Service.PREVIOUS_RINGS)
        .forEach(service -> run(service, stage.machines()));
    noteReplication();
  }

  private void noteReplication() {
    if (stage.machines().stream().allMatch(Machine::runs)) {
      replicated = stage.clocks.now();
    }
  }
}
