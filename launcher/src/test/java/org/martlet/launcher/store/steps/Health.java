package org.martlet.launcher.store.steps;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.martlet.control.status.ClusterStatus;
import org.martlet.launcher.store.model.Name;
import org.martlet.launcher.store.model.Violation;
import org.martlet.launcher.store.world.Checked;
import org.martlet.launcher.store.world.Machine;
import org.martlet.launcher.store.world.World;

/// Steps that ask `martlet status`, and check what it claims.
record Health(Stage stage) {
  private static final int ROUNDS = 60;

  /// Warnings that tell of no lack of copies, and that no service ends.
  private static final Pattern LASTING =
      Pattern.compile(
          "CLOCK_OFF|.*IMPORT.*|.*MIRROR.*|QUARANTINE|OBJECTS_DAMAGED|SHARED_FILE_SYSTEM");

  void status(Step step) {
    Machine at = stage.requests.proxy(stage.site, step);
    if (at.status().healthy()) {
      Violation.unless(
          stage.site.machines.stream().limit(stage.site.shape.machines()).noneMatch(Machine::isAway)
              || stage.site.shape.machines() == 1,
          "a healthy cluster lacks no machine");
      stage.faults.healthy();
      stage.comparison.all(
          stage.services.isHeld()
                  || stage.faults.mayHaveRot()
                  || !stage.machines().stream().noneMatch(Machine::isAway)
              ? Comparison.Rigour.LENIENT
              : Comparison.Rigour.READABLE);
    }
  }

  /// Ends all faults, and runs the services until `status` has no complaint.
  void repair(Step step) throws IOException {
    stage.services.release();
    stage.world.network.heal();
    stage.faults.startAll();
    stage.buckets.all().forEach(bucket -> bucket.names().forEach(Name::converges));
    if (stage.faults.mayHaveRot()) {
      stage.services.live(Duration.ofDays(8), () -> false);
      stage.faults.scrubbed();
    }
    await(
        () -> {
          stage.services.round();
          if (stage.faults.isPending()) {
            stage.faults.apply();
          }
        },
        () -> !stage.faults.isPending());
    stage.faults.healthy();
    stage.comparison.all(Comparison.Rigour.READABLE);
  }

  /// No step leaves anything lost, so all damage that it reports is a fault.
  void fsck(Step step) {
    Skipped.unless(stage.site.isConnected() && !stage.services.isHeld());
    check(step.pick("with", "--json", "--bytes"));
  }

  void check(String option) {
    Checked checked = Checked.by(stage.world, stage.site, option);
    Violation.unless(checked.code() != 1, "fsck finds no damage", checked);
    if (checked.code() != 0) {
      throw new World.TimedOut("fsck: " + checked);
    }
  }

  /// Until no device waits for its listings.
  void awaitListings() {
    long begun = System.nanoTime();
    do {
      World.checkPatience("the rebuild of listings", begun);
      stage.services.run(Service.REBUILDER, stage.machines());
    } while (!stage.site.first().status().listingDevices().stream()
        .allMatch(device -> device.state().equals("online")));
  }

  /// A new disk votes after a pass that has reached all its peers.
  void awaitVotes() {
    Instant end = stage.clocks.now().plus(Duration.ofMinutes(2));
    await(
        () -> {
          stage.world.leap(Duration.ofSeconds(stage.clocks.now().isBefore(end) ? 3 : 0));
          stage.services.run(Service.REPLICATION, stage.machines());
        },
        () -> true);
  }

  private void await(Runnable work, BooleanSupplier isDone) {
    List<String> complaints = List.of();
    long begun = System.nanoTime();
    for (int round = 0; round < ROUNDS || !World.isOverdue(begun); round++) {
      work.run();
      complaints =
          stage.site.first().status().warnings().stream()
              .filter(Health::counts)
              .map(one -> one.kind() + " " + one.about() + ": " + one.problem())
              .toList();
      if (complaints.isEmpty() && isDone.getAsBoolean()) {
        return;
      }
      stage.world.log.note("  " + complaints);
      stage.world.awaitIdle();
    }
    throw new Violation("a cluster without faults gets healthy", complaints);
  }

  private static boolean counts(ClusterStatus.Warning warning) {
    return (warning.level() != ClusterStatus.Level.NOTE || warning.kind().name().contains("VOTE"))
        && !LASTING.matcher(warning.kind().name()).matches();
  }
}
