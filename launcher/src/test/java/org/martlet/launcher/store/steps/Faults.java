package org.martlet.launcher.store.steps;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.martlet.control.change.Plan;
import org.martlet.control.change.Removal;
import org.martlet.control.change.Rollout;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Presence;
import org.martlet.control.layout.Steps;
import org.martlet.control.operator.UserMistake;
import org.martlet.launcher.store.model.Content;
import org.martlet.launcher.store.model.Name;
import org.martlet.launcher.store.model.Violation;
import org.martlet.launcher.store.world.ListingDamage;
import org.martlet.launcher.store.world.Machine;

/// Steps that break something, or change the rings.
final class Faults {
  /// How far a clock may be from the true time, but during [#wrongClock].
  static final Duration SKEW = Duration.ofSeconds(10);

  private final Stage stage;

  /// The one disk that may lack something, until `status` is healthy.
  private Optional<Path> damaged = Optional.empty();

  private boolean mayHaveRot;

  Faults(Stage stage) {
    this.stage = stage;
  }

  /// Cuts a machine off, mostly in the very moment in which the others are back.
  void cut(Step step) {
    Skipped.unless(stage.site.machines.size() > 1);
    if (!step.flag(Feature.CUTS, 1, "too")) {
      heal(step);
    }
    stage.world.network.cut(step.oneOf("machine", stage.site.machines).host);
  }

  void heal(Step step) {
    stage.world.network.heal();
    stage.comparison.touchRecent();
  }

  /// What a machine has done alone reaches the others.
  void recover(Step step) {
    heal(step);
    stage.services.replicate();
    stage.comparison.read(step);
  }

  void stop(Step step) throws IOException {
    Machine machine = step.oneOf("machine", stage.machines());
    startAll();
    stop(machine);
    if (stage.site.machines.size() == 1 && machine == stage.site.first()) {
      machine.start();
    }
  }

  /// What its trapped work has not sent yet is lost.
  void stop(Machine machine) {
    stage.world.network.whileDead(
        machine.host,
        () -> {
          stage.services.release();
          machine.stop();
        });
    stage.comparison.touchRecent();
  }

  void start(Step step) throws IOException {
    Skipped.unless(!stage.machines().stream().allMatch(Machine::runs));
    startAll();
  }

  void startAll() throws IOException {
    for (Machine machine : stage.machines()) {
      machine.start();
    }
  }

  void wipe(Step step) throws IOException {
    Machine machine = step.oneOf("machine", stage.site.machines);
    Path disk = damage(step, machine);
    stop(machine);
    machine.replace(disk);
    stage.buckets.all().forEach(bucket -> bucket.names().forEach(Name::diskIsLost));
    boolean isCut = step.flag(Feature.CUTS, 7, "then-cut");
    if (isCut) {
      heal(step);
      stage.world.network.cut(step.oneOf("other", stage.site.machines).host);
    }
    machine.start();
    if (isCut) {
      stage.comparison.read(step);
    }
  }

  /// Deletes or damages the listing databases of all disks, or of some.
  void loseListings(Step step) throws IOException {
    ListingDamage how =
        Step.constant(ListingDamage.class, step.pick("how", "deleted", "table", "log", "manifest"));
    int spared = step.number("spared", 0, 0, 1, 2);
    heal(step);
    stage.site.machines.forEach(this::stop);
    for (Path disk :
        stage.site.machines.stream()
            .flatMap(machine -> machine.disks.stream())
            .skip(spared)
            .toList()) {
      how.hit(disk);
    }
    startAll();
    stage.health.awaitListings();
  }

  /// Flips a bit in one of the last bodies of a disk.
  void flip(Step step) throws IOException {
    Path disk = damage(step, step.oneOf("machine", stage.site.machines));
    mayHaveRot = true;
    try (Stream<Path> all = Files.walk(disk.resolve(step.pick("in", "volumes", "blobs")))) {
      List<Path> files =
          all.filter(Files::isRegularFile).sorted(Comparator.reverseOrder()).toList();
      Skipped.unless(!files.isEmpty());
      Path file = files.get(Math.min(step.number("file", 1, 1, 2), files.size()) - 1);
      int at = Files.readString(file, StandardCharsets.ISO_8859_1).lastIndexOf(Content.MARK);
      Skipped.unless(at >= 0);
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        channel.write(ByteBuffer.wrap(new byte[] {'<' ^ 1}), at);
      }
    } catch (NoSuchFileException | UncheckedIOException removedMeanwhile) {
      Skipped.unless(false);
    }
  }

  private Path damage(Step step, Machine machine) {
    Path disk = step.oneOf("disk", machine.disks);
    boolean hasOtherCopies =
        stage.site.shape.machines() * stage.site.shape.disks() >= 3
            && damaged.orElse(disk).equals(disk);
    // To lose all disks of a name is an inherent limit. [Losses] damages the last replicas.
    Skipped.unless(hasOtherCopies);
    damaged = Optional.of(disk);
    return disk;
  }

  boolean mayHaveRot() {
    return mayHaveRot;
  }

  void scrubbed() {
    mayHaveRot = false;
  }

  /// "Healthy" is taken at its word: any other disk may go now.
  void healthy() {
    damaged = damaged.filter(any -> mayHaveRot);
  }

  void skew(Step step) {
    Skipped.unless(stage.clocks.skew().isPositive());
    step.oneOf("machine", stage.site.machines).skew(SKEW.multipliedBy(step.number("by", 0, 1, -1)));
  }

  /// One clock is far off while all services have a turn, or all clocks of the site are.
  void wrongClock(Step step) throws IOException {
    Duration by = Duration.ofDays(step.number("days", 30, 30, 3, -90));
    List<Machine> wrong =
        step.flag(Feature.WEEKS, 5, "one")
            ? List.of(step.oneOf("machine", stage.site.machines))
            : stage.site.machines;
    settle(step);
    wrong.forEach(machine -> machine.skew(by));
    Violation.unless(
        stage.site.first().status().warnings().stream()
            .anyMatch(one -> one.kind().name().startsWith("CLOCK_")),
        "status tells of a wrong clock");
    stage.services.round();
    stage.world.awaitIdle();
    wrong.forEach(machine -> machine.skew(Duration.ZERO));
    stage.comparison.touchRecent();
  }

  /// All machines are off for a month. Then an operator confirms the time, or it lasts for a day.
  void allOff(Step step) throws IOException {
    boolean isConfirmed = step.flag(Feature.WEEKS, 5, "confirmed");
    settle(step);
    stage.machines().forEach(this::stop);
    stage.world.leap(Duration.ofDays(30));
    startTogether();
    stage.world.await(
        "the opening of all disks",
        () ->
            stage.site.first().status().warnings().stream()
                .noneMatch(one -> one.problem().contains("was last in touch")));
    stage.comparison.read(step);
    if (isConfirmed) {
      stage.sites().forEach(site -> site.first().confirmClocks());
    } else {
      stage.services.replicate();
      stage.world.leap(Duration.ofDays(1));
    }
    awaitClocks();
    stage.services.replicate();
  }

  void settle(Step step) throws IOException {
    stage.services.release();
    heal(step);
    startAll();
    stage.services.replicate();
  }

  /// No machine is ready before it has heard the others.
  void startTogether() throws IOException {
    for (Machine machine : stage.machines()) {
      machine.launch();
    }
    stage.machines().forEach(Machine::awaitReady);
  }

  private void awaitClocks() {
    stage.world.await(
        "the end of the doubt", () -> stage.machines().stream().noneMatch(Machine::doubtsItsClock));
  }

  /// Takes one step of `martlet cluster apply`. If nothing is pending, a machine joins before, or a
  /// disk is removed.
  void changeRing(Step step) throws IOException {
    Skipped.unless(stage.site.isConnected() && !stage.services.isHeld() && damaged.isEmpty());
    try {
      if (!isPending() && stage.site.machines.size() < 4 && step.flag(Feature.RINGS, 5, "join")) {
        stage.site.join();
      } else if (!isPending()) {
        Removal removal =
            new Removal(
                List.of(step.oneOf("machine", stage.site.machines).host),
                Optional.of("d2"),
                Presence.DRAINING);
        Skipped.unless(stage.site.shape.machines() > 1);
        stage.world.call(
            "a removal",
            () ->
                stage
                    .site
                    .layouts()
                    .change(layout -> removal.marked(layout, stage.site.first().nodes(), false)));
      }
    } catch (CompletionException refused) {
      noteRefusal(refused);
    }
    stage.services.replicate();
    apply();
    stage.comparison.touchRecent();
  }

  boolean isPending() {
    return Steps.next(stage.site.first().cluster().layout().orElseThrow(), stage.clocks.now())
        .isPresent();
  }

  /// With a timeout that has passed: it takes the next step if the data is in its place.
  void apply() {
    Machine machine = stage.site.first();
    try {
      stage.world.call(
          "apply",
          () -> {
            Layout layout = stage.site.layouts().read();
            return new Rollout(
                    machine.cluster(),
                    machine.nodes(),
                    stage.site.layouts(),
                    new PrintWriter(Writer.nullWriter()),
                    Optional.of(Instant.EPOCH))
                .run(layout, Plan.of(layout, Map.of(), stage.clocks.now()));
          });
    } catch (CompletionException stopped) {
      noteRefusal(stopped);
    }
  }

  private void noteRefusal(CompletionException e) {
    if (!(e.getCause() instanceof UserMistake
        || e.getCause() instanceof IllegalArgumentException)) {
      throw e;
    }
    stage.world.log.note("  " + e.getCause().getMessage());
  }
}
