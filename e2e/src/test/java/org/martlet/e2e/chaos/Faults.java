package org.martlet.e2e.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.Ext4Image;
import org.martlet.e2e.FakeClock;
import org.martlet.e2e.chaos.FaultKind.Need;

/// Breaks a cluster and mends it again, by the steps of the manual.
///
/// Threads: one at a time.
final class Faults {
  private static final int SKEW_SECONDS = 120;

  /// Of a disk, in percent: less than `reserve_percent`, and more than `reserve_hard_percent`.
  private static final double FREE_WHEN_FULL = 0.8;

  private final MachineCluster cluster;
  private final Stage stage;
  private final ChaosOptions options;
  private final RingChanges rings;

  Faults(MachineCluster cluster, Stage stage, ChaosOptions options) {
    this.cluster = cluster;
    this.stage = stage;
    this.options = options;
    this.rings = new RingChanges(cluster, options.work());
  }

  /// What this host has.
  static Set<Need> present(boolean namespaces) {
    Set<Need> present = EnumSet.noneOf(Need.class);
    if (namespaces) {
      present.add(Need.NAMESPACES);
    }
    if (Ext4Image.missing().isEmpty()) {
      present.add(Need.IMAGE);
    }
    if (Ext4Image.isInstalled("strace")) {
      present.add(Need.STRACE);
    }
    if (FakeClock.isPossible()) {
      present.add(Need.FAKETIME);
    }
    return present;
  }

  /// Returns when the cluster is well again.
  void play(Step step) throws IOException {
    Duration length = options.stretched(step.length());
    List<Stage.Action> mends = new ArrayList<>();
    stage.awaitRequests();
    for (Fault fault : step.faults()) {
      mends.add(begin(fault, length));
    }
    Waiting.pause(length);
    for (Stage.Action mend : mends) {
      stage.quietly(mend);
    }
    stage.recover();
    Waiting.pause(options.stretched(step.rest()));
  }

  /// Also after the last step of a round: waits for the data that new rings move.
  void settle() throws IOException {
    if (rings.isMoving()) {
      stage.quietly(rings::settle);
      stage.ringsChanged();
    }
  }

  /// @return what undoes it; that waits for no server that it starts
  private Stage.Action begin(Fault fault, Duration length) throws IOException {
    ChaosMachine machine = cluster.machine(fault.machine());
    return switch (fault.kind()) {
      case KILL -> down(fault, machine.server()::kill, machine::revive);
      case RESTART -> down(fault, machine.server()::stop, machine::revive);
      case FREEZE -> down(fault, machine.server()::freeze, machine.server()::thaw);
      case ISOLATE -> down(fault, () -> isolate(machine), cluster.network()::heal);
      case DEAF -> down(fault, () -> cutAll(machine, false), cluster.network()::heal);
      case MUTE -> down(fault, () -> cutAll(machine, true), cluster.network()::heal);
      case ESTRANGE, HIDE -> estrange(fault);
      case POWER -> down(fault, () -> cutPower(machine), machine::revive);
      case SKEW -> down(fault, () -> skew(fault, 30, SKEW_SECONDS), () -> restart(machine));
      case LASTING_SKEW -> down(fault, machine.server()::kill, () -> skew(fault, 1, lastingSkew()));
      case FULL -> fill(fault);
      case READ_ONLY -> breakFileSystem(fault);
      case EIO -> failSyncs(fault);
      case ROT -> rot(fault);
      case WIPE -> wipe(fault);
      case OLD_DISK -> bringBack(fault, replaced(fault), length);
      case OLD_IMAGE -> bringBack(fault, copied(fault), length);
      case HOME_LOST -> down(fault, machine::loseHome, () -> joinAgain(machine));
      case ADDRESS -> move(fault, List.of(machine));
      case ALL_ADDRESSES -> move(fault, cluster.machines());
      case ALL_HOMES_LOST -> loseAllHomes(fault);
      case ALL_FULL -> fillAll(fault);
      case RING -> changeRings(fault);
    };
  }

  private Stage.Action down(Fault fault, Stage.Action harm, Stage.Action mend) throws IOException {
    stage.strike(fault, Damage.machine(fault.machine()), harm);
    return mend;
  }

  private static void restart(ChaosMachine machine) {
    machine.server().kill();
    machine.revive();
  }

  private void isolate(ChaosMachine machine) {
    cutAll(machine, true);
    cutAll(machine, false);
  }

  private void cutAll(ChaosMachine machine, boolean outwards) {
    for (int places = 1; places < cluster.size(); places++) {
      int other = cluster.after(machine.number(), places).number();
      cluster
          .network()
          .cut(outwards ? machine.number() : other, outwards ? other : machine.number());
    }
  }

  private Stage.Action estrange(Fault fault) throws IOException {
    int places = 1 + Math.floorMod(fault.seed(), cluster.size() - 1);
    int peer = cluster.after(fault.machine(), places).number();
    stage.strike(
        fault,
        Damage.link(fault.machine(), peer),
        () -> {
          cluster.network().cut(fault.machine(), peer);
          if (fault.kind() == FaultKind.HIDE) {
            cluster.network().cut(peer, fault.machine());
          }
        });
    return cluster.network()::heal;
  }

  private static void cutPower(ChaosMachine machine) {
    machine.server().kill();
    machine.media().forEach(Medium::fail);
    machine.media().forEach(Medium::remount);
  }

  /// A proxy that lags by the commit window can store no coded body.
  private int lastingSkew() {
    long window = options.stretched(MachineSettings.WINDOW_MILLIS).toSeconds();
    return options.erasure().isPresent() ? (int) window / 4 : SKEW_SECONDS;
  }

  /// Two servers may be five minutes apart, so each may be two away from the right time.
  private void skew(Fault fault, int leastSeconds, int mostSeconds) {
    Random random = new Random(fault.seed());
    // Small errors are as likely as large ones.
    double spread = Math.pow((double) mostSeconds / leastSeconds, random.nextDouble());
    String sign = fault.seed() % 2 == 0 ? "+" : "-";
    ChaosMachine machine = cluster.machine(fault.machine());
    machine.server().kill();
    machine.begin(FakeClock.environment(sign + (int) (leastSeconds * spread) + "s"), "serve");
  }

  private Stage.Action fill(Fault fault) throws IOException {
    Medium disk = cluster.disk(fault.slot());
    stage.strike(fault, Damage.disk(fault.slot()), disk::fill);
    return disk::release;
  }

  private Stage.Action fillAll(Fault fault) throws IOException {
    List<Medium> disks = cluster.machines().stream().flatMap(m -> m.media().stream()).toList();
    stage.strike(fault, Damage.SPACE, () -> disks.forEach(disk -> disk.fillUpTo(FREE_WHEN_FULL)));
    return () -> disks.forEach(Medium::release);
  }

  private Stage.Action breakFileSystem(Fault fault) throws IOException {
    ChaosMachine machine = cluster.machine(fault.machine());
    Medium disk = cluster.disk(fault.slot());
    stage.strike(fault, Damage.disk(fault.slot()), disk::breakFileSystem);
    return () -> {
      stage.strike(fault, Damage.machine(fault.machine()), machine.server()::kill);
      disk.remount();
      machine.revive();
    };
  }

  /// The whole machine counts as away: `strace` stops it at every system call.
  private Stage.Action failSyncs(Fault fault) throws IOException {
    ChaosMachine machine = cluster.machine(fault.machine());
    List<String> command = new ArrayList<>(List.of("strace", "-f", "-q", "-o", "/dev/null"));
    command.addAll(List.of("-p", Long.toString(machine.server().pid())));
    try (Stream<Path> all = Files.list(cluster.disk(fault.slot()).path().resolve("volumes"))) {
      all.sorted().toList().forEach(file -> command.addAll(List.of("-P", file.toString())));
    }
    command.addAll(List.of("-e", "trace=fdatasync", "-e", "inject=fdatasync:error=EIO"));
    ProcessBuilder strace =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    List<Process> started = new ArrayList<>();
    return down(
        fault,
        () -> started.add(strace.start()),
        () -> {
          started.forEach(Process::destroy);
          restart(machine);
        });
  }

  /// Half of the time the device is not open meanwhile.
  private Stage.Action rot(Fault fault) throws IOException {
    ChaosMachine machine = cluster.machine(fault.machine());
    Random random = new Random(fault.seed());
    if (random.nextBoolean()) {
      stage.strike(fault, Damage.machine(fault.machine()), machine.server()::kill);
    }
    Path disk = cluster.disk(fault.slot()).path();
    stage.strike(fault, Damage.copies(fault.slot()), () -> Rot.turnOver(disk, random));
    return machine::revive;
  }

  private Stage.Action wipe(Fault fault) throws IOException {
    Medium disk = cluster.disk(fault.slot());
    stage.strike(fault, Damage.copies(fault.slot()), disk::fail);
    return () -> replace(fault.slot());
  }

  private void replace(Slot slot) throws IOException {
    ChaosMachine machine = cluster.machine(slot.machine());
    machine.must("disk", "close", "--force", slot.disk());
    cluster.disk(slot).replace();
    machine.must("disk", "replace", slot.disk());
  }

  /// Replaces a disk that works.
  ///
  /// @return the image of the old one
  private Path replaced(Fault fault) throws IOException {
    Slot slot = fault.slot();
    ChaosMachine machine = cluster.machine(slot.machine());
    Path old = options.work().resolve("old.img");
    stage.strike(
        fault, Damage.copies(slot), () -> machine.must("disk", "close", "--force", slot.disk()));
    cluster.disk(slot).takeOut(old);
    machine.must("disk", "replace", slot.disk());
    stage.recover();
    return old;
  }

  /// Takes a snapshot of a disk that is in use.
  private Path copied(Fault fault) throws IOException {
    Path old = options.work().resolve("old.img");
    stage.strike(fault, Damage.disk(fault.slot()), () -> cluster.disk(fault.slot()).snapshot(old));
    stage.recover();
    return old;
  }

  /// Lets one machine miss writes, which then only the victim's disk and a third machine have. The
  /// victim starts with an image that lacks them, while that third one is cut off. If the image had
  /// a vote, reads would be stale.
  private Stage.Action bringBack(Fault fault, Path image, Duration length) throws IOException {
    ChaosMachine victim = cluster.machine(fault.machine());
    ChaosMachine behind = cluster.after(fault.machine(), 1);
    ChaosMachine witness = cluster.after(fault.machine(), 2);
    stage.strike(fault, Damage.machine(behind.number()), () -> isolate(behind));
    Waiting.pause(length);
    stage.strike(fault, Damage.machine(victim.number()), victim.server()::kill);
    stage.strike(fault, Damage.copies(fault.slot()), () -> cluster.disk(fault.slot()).putIn(image));
    stage.strike(
        fault,
        Damage.machine(witness.number()),
        () -> {
          isolate(witness);
          cluster.network().healAllBut(witness.number());
        });
    victim.revive();
    stage.expect(victim, behind);
    return cluster.network()::heal;
  }

  private void joinAgain(ChaosMachine machine) throws IOException {
    machine.must(cluster.after(machine.number(), 1).invitation() + machine.options());
    machine.revive();
  }

  private Stage.Action loseAllHomes(Fault fault) throws IOException {
    for (ChaosMachine machine : cluster.machines()) {
      stage.strike(fault, Damage.machine(machine.number()), machine::loseHome);
    }
    return () -> {
      for (ChaosMachine machine : cluster.machines()) {
        machine.must("cluster restore " + cluster.backup() + machine.options());
        machine.revive();
      }
    };
  }

  /// The data of new rings must be in its place before addresses change.
  private Stage.Action move(Fault fault, List<ChaosMachine> machines) throws IOException {
    settle();
    for (ChaosMachine machine : machines) {
      stage.strike(fault, Damage.machine(machine.number()), machine.server()::stop);
    }
    return () -> {
      List<String> command = new ArrayList<>(List.of("cluster", "readdress"));
      for (ChaosMachine machine : machines) {
        String old = machine.address();
        cluster.network().move(machine.number());
        stage.moved(machine);
        command.add(old + "=" + machine.address());
      }
      for (ChaosMachine machine : machines) {
        machine.must(command.toArray(String[]::new));
        machine.revive();
      }
    };
  }

  private Stage.Action changeRings(Fault fault) throws IOException {
    stage.strike(fault, Damage.NONE, () -> stage.quietly(() -> rings.change(fault.seed())));
    stage.ringsChanged();
    return () -> {};
  }
}
