package org.martlet.cli.disk;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.http.Endpoint;
import org.martlet.common.runtime.Failures;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.device.DeviceDirectories;
import org.martlet.control.disk.Bay;
import org.martlet.control.machine.Disks;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.HomeCopies;
import org.martlet.control.machine.Machine;
import org.martlet.control.machine.MachineDisk;
import org.martlet.control.machine.RingKind;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.rotation.ExposedSecret;

/// The disks of a machine that runs `martlet serve`.
public record HomeBays(Home home) implements Bays {
  @Override
  public List<Bay> all() {
    Machine machine = home.machine();
    return machine.disks().stream().map(disk -> bay(machine, disk)).toList();
  }

  private static Bay bay(Machine machine, MachineDisk disk) {
    return new Bay(
        disk.name(),
        disk.path(),
        Stream.of(RingKind.OBJECT, RingKind.CONTAINER).map(machine.network()::storage).toList());
  }

  @Override
  public Endpoint machine() {
    return home.machine().network().storage(RingKind.OBJECT);
  }

  /// Unless the disks that are there are plain directories.
  @Override
  public boolean expectsMounts() throws IOException {
    Machine machine = home.machine();
    boolean plain = false;
    for (MachineDisk disk : machine.disks()) {
      if (Disks.whyMissing(machine, disk).isEmpty()) {
        if (DeviceDirectories.isMountPoint(disk.path())) {
          return true;
        }
        plain = true;
      }
    }
    return !plain;
  }

  @Override
  public Bay take(Path directory, Optional<Bay> instead) throws IOException {
    Machine before = home.machine();
    Optional<Bay> there = all().stream().filter(bay -> bay.isAt(directory)).findFirst();
    Path path = there.map(Bay::directory).orElse(directory);
    Optional<String> wanted = instead.or(() -> there).map(Bay::name);
    if (there.isPresent() && !wanted.equals(there.map(Bay::name))) {
      throw new UserMistake(path + " is the place of the disk " + there.get().name());
    }
    checkSeparate(before, path);
    Disks.checkNew(List.of(path));
    Optional<String> known =
        Disks.isDevice(path) ? recognized(before, path, wanted, there.isPresent()) : wanted;
    UUID device = Disks.make(home, before, path);
    Optional<MachineDisk> old =
        known.flatMap(before::disk).filter(disk -> !disk.device().equals(device));
    if (old.isPresent()) {
      noteDead();
    }
    Machine after =
        home.change(
            machine -> {
              String name =
                  known
                      .or(() -> Disks.at(machine, path).map(MachineDisk::name))
                      .orElseGet(() -> machine.nameFor(path));
              return machine.with(new MachineDisk(name, path, device));
            });
    old.filter(disk -> !disk.path().equals(path) && Disks.whyMissing(before, disk).isEmpty())
        .ifPresent(disk -> erase(disk.path()));
    return bay(after, Disks.at(after, path).orElseThrow());
  }

  private static void checkSeparate(Machine machine, Path path) throws IOException {
    for (Path place : List.of(path, path.toRealPath())) {
      for (MachineDisk other : machine.disks()) {
        if (!place.equals(other.path()) && place.startsWith(other.path())) {
          throw new UserMistake(path + " lies in the disk " + other.name());
        }
      }
    }
  }

  /// The name of a device that is there already. One with data from another time or place would
  /// vote as if it had all that its name has acknowledged.
  private static Optional<String> recognized(
      Machine machine, Path path, Optional<String> wanted, boolean isInItsPlace)
      throws IOException {
    UUID id = DeviceIdentity.read(new RealDisk(), path, machine.cluster()).device();
    MachineDisk own =
        machine.disks().stream().filter(disk -> disk.device().equals(id)).findFirst().orElse(null);
    if (own == null) {
      if (!isInItsPlace && DeviceIdentity.isUsed(new RealDisk(), path)) {
        throw new UserMistake(
            path
                + " holds data of a disk that the cluster does not have, or has no more. Nothing"
                + " was changed. Keep it until martlet status is healthy without it. To use it as a"
                + " new disk after that, format it first");
      }
      return wanted;
    }
    boolean isCopy = !own.path().equals(path) && Disks.whyMissing(machine, own).isEmpty();
    if (isCopy || !wanted.orElse(own.name()).equals(own.name())) {
      throw new UserMistake(
          "%s holds the disk %s, whose place is %s. Nothing was changed"
              .formatted(path, own.name(), own.path()));
    }
    return Optional.of(own.name());
  }

  @Override
  public void vacate(Bay bay, Workshop here) throws IOException {
    if (!home.root().startsWith(bay.directory()) || !home.isServed()) {
      return;
    }
    NodeClient.Answer moved =
        NodeClient.await(here.client().send(machine(), "POST", HomeCopies.MOVE_PATH));
    if (moved.fault() != null) {
      throw new UserMistake(
          "the running server has its home on %s, in %s, and cannot go on with a copy (%s). To move the home, start the server again with the directories of all disks and --home NEW_DIRECTORY"
              .formatted(bay.name(), home.root(), moved.fault()));
    }
    home.moveTo(HomeCopies.original(home));
    here.out().println("The home directory is now " + home.root() + ".");
  }

  @Override
  public String forget(Bay bay, boolean isDead) throws IOException {
    Machine before = home.machine();
    if (isDead || before.disk(bay.name()).flatMap(d -> Disks.whyMissing(before, d)).isPresent()) {
      noteDead();
    }
    home.change(machine -> machine.withoutDisk(bay.name()));
    Optional<String> failure = erase(bay.directory());
    if (failure.isEmpty()) {
      return "You can unmount " + bay.directory() + ".";
    }
    new ExposedSecret(home).note();
    return "You can unmount %s. It may still hold the cluster's secrets, in %s: %s"
        .formatted(bay.directory(), DeviceIdentity.HOME, failure.get());
  }

  /// Erases the home's copy on a disk that leaves, and returns the reason if it cannot.
  Optional<String> erase(Path disk) {
    try {
      HomeCopies.removeAll(home, disk);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(Failures.inWords(e));
    }
  }

  private void noteDead() throws IOException {
    if (HomeCopies.areKept(home)) {
      new ExposedSecret(home).note();
    }
  }

  /// Changes the cluster's secret if a disk has left with it.
  void changeExposedSecret(PrintWriter out) {
    try {
      new ExposedSecret(home)
          .change(out::println)
          .ifPresent(
              end ->
                  out.printf(
                      "The old disk may hold the cluster's old secret, which ends at %s. Next: martlet cluster backup NEW_FILE%n",
                      end));
    } catch (IOException | UserMistake e) {
      out.println(
          "The old disk may hold the cluster's secret. This machine's server changes it as soon as it can, which is not now: "
              + Failures.inWords(e));
    }
  }
}
