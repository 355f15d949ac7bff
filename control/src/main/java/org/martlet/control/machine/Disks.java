package org.martlet.control.machine;

import com.sun.security.auth.module.UnixSystem;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.device.DeviceRefused;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.runtime.Failures;
import org.martlet.control.operator.UserMistake;

/// Makes disks from directories, and recognizes them again.
public final class Disks {
  private static final Disk FILES = new RealDisk();

  private Disks() {}

  /// Checks the directories of a new machine before anything is written.
  ///
  /// @throws UserMistake if one is named twice, lies in another, holds other files, or waits for
  ///     its mount
  public static void checkNew(List<Path> directories) throws IOException {
    MountTables.SYSTEM.checkMounted(directories);
    List<Path> seen = new ArrayList<>();
    for (Path directory : directories) {
      if (DeviceIdentity.isOfVolume(String.valueOf(directory.getFileName()))) {
        throw new UserMistake(directory + " belongs to the file system: leave it out");
      }
      Path real = Files.exists(directory) ? directory.toRealPath() : absolute(directory);
      for (Path other : seen) {
        if (real.startsWith(other) || other.startsWith(real)) {
          throw new UserMistake(
              other + " and " + directory + " are not separate directories: name each disk once");
        }
      }
      seen.add(real);
      if (Files.exists(directory) && !isDevice(directory)) {
        checkEmpty(directory);
      }
    }
  }

  private static void checkEmpty(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      throw new UserMistake(directory + " is not a directory");
    }
    if (!Files.isWritable(directory)) {
      throw new UserMistake(
          "cannot write to %s: give it to the user of this process (chown %s %s)"
              .formatted(directory, new UnixSystem().getUid(), directory));
    }
    try {
      DeviceIdentity.checkEmpty(FILES, directory);
    } catch (DeviceRefused e) {
      throw new UserMistake(
          e.getMessage()
              + ". Martlet keeps objects in a format of its own, and needs an empty directory: name another one."
              + " If this was a disk of Martlet that has lost its device.json, keep its files",
          e);
    }
  }

  /// Whether a directory is a device of any cluster.
  public static boolean isDevice(Path directory) throws IOException {
    return Files.isDirectory(directory) && DeviceIdentity.isPresent(FILES, directory);
  }

  /// Makes a directory a device of the machine's cluster, unless it is one, and gives it to the
  /// owner of the home.
  ///
  /// @return the machine with it; not saved
  public static Machine add(Home home, Machine machine, Path directory) throws IOException {
    Path path = create(absolute(directory));
    UUID device = make(home, machine, path);
    String name = known(machine, path, device).map(MachineDisk::name).orElse(machine.nameFor(path));
    return machine.with(new MachineDisk(name, path, device));
  }

  private static Path create(Path directory) throws IOException {
    try {
      return Files.createDirectories(directory);
    } catch (FileSystemException e) {
      if (Files.exists(directory)) {
        throw e;
      }
      throw new UserMistake(
          "there is no directory %s, and it cannot be created (%s): mount the disk there, or leave it out"
              .formatted(directory, Failures.reason(e)),
          e);
    }
  }

  /// The same as [#add] for a directory that exists, without a name.
  ///
  /// @return the device's identity
  public static UUID make(Home home, Machine machine, Path path) throws IOException {
    if (!isDevice(path)) {
      DeviceIdentity.create(FILES, path, machine.cluster(), UUID.randomUUID());
    }
    UUID device = DeviceIdentity.read(FILES, path, machine.cluster()).device();
    home.ownDisk(path);
    home.own(path.resolve("device.json"));
    home.own(path.toRealPath());
    return device;
  }

  /// The machine after a look into these directories: its disks may be mounted elsewhere now, or
  /// have been made anew. Changes no directory.
  public static Machine recognize(Machine machine, List<Path> directories) {
    Machine now = machine;
    List<MachineDisk> unknown = new ArrayList<>();
    for (Path path : directories.stream().map(Disks::absolute).toList()) {
      Optional<UUID> device = deviceIn(path, machine);
      Optional<MachineDisk> known = device.flatMap(id -> withId(machine, id));
      if (known.isPresent()) {
        now = now.moving(new MachineDisk(known.get().name(), path, device.get()));
      } else if (stranger(machine, path).isEmpty()) {
        device.ifPresent(id -> unknown.add(new MachineDisk("new", path, id)));
      }
    }
    for (MachineDisk found : unknown) {
      Optional<MachineDisk> before = at(now, found.path());
      if (before.isPresent()) {
        now = now.with(new MachineDisk(before.get().name(), found.path(), found.device()));
      }
    }
    return now;
  }

  /// The machine whose disks may have changed places with each other.
  ///
  /// @throws UserMistake if two directories hold the same disk
  public static Machine sortOut(Machine machine) {
    Machine now = recognize(machine, machine.paths());
    for (MachineDisk disk : now.disks()) {
      Optional<MachineDisk> other =
          deviceIn(disk.path(), now).flatMap(id -> instead(now, disk, id));
      if (other.isPresent()) {
        throw new UserMistake(
            "%s and %s both hold the disk %s, and one of them is a copy: unmount that"
                .formatted(disk.path(), other.get().path(), other.get().name()));
      }
    }
    return now;
  }

  /// The record on a disk that has last served another machine.
  public static Optional<DiskRecord> stranger(Machine machine, Path directory) {
    return deviceIn(directory, machine)
        .filter(id -> withId(machine, id).isEmpty())
        .flatMap(id -> DiskRecord.read(directory, machine.cluster()))
        .filter(record -> !record.machine().id().equals(machine.id()))
        .filter(record -> !record.server().equals(machine.network().storage(RingKind.OBJECT)));
  }

  /// What to do about a disk that cannot be used.
  ///
  /// @param why from [#whyMissing]
  public static String missing(MachineDisk disk, String why) {
    return "disk %s is missing: %s %s. Mount it; if it is lost, mount a new one there and run: martlet disk replace %s"
        .formatted(disk.name(), disk.path(), why, disk.path());
  }

  /// The disk of a machine in a directory.
  public static Optional<MachineDisk> at(Machine machine, Path directory) {
    Path path = absolute(directory);
    return machine.disks().stream().filter(disk -> disk.path().equals(path)).findFirst();
  }

  /// Why a disk cannot be used; empty if its directory holds a device of the cluster.
  public static Optional<String> whyMissing(Machine machine, MachineDisk disk) {
    try {
      if (!isDevice(disk.path())) {
        return Optional.of(Files.exists(disk.path()) ? "is empty" : "does not exist");
      }
      UUID device = DeviceIdentity.read(FILES, disk.path(), machine.cluster()).device();
      return instead(machine, disk, device)
          .map(other -> "holds the disk " + other.name())
          .or(() -> stranger(machine, disk.path()).map(record -> "holds " + record.inWords()));
    } catch (IOException e) {
      return Optional.of("cannot be used: " + Failures.inWords(e));
    }
  }

  /// The other disk of the machine that a device in the place of a disk is.
  private static Optional<MachineDisk> instead(Machine machine, MachineDisk disk, UUID device) {
    return withId(machine, device).filter(other -> !other.name().equals(disk.name()));
  }

  private static Optional<MachineDisk> known(Machine machine, Path path, UUID device) {
    return withId(machine, device).or(() -> at(machine, path));
  }

  private static Optional<MachineDisk> withId(Machine machine, UUID device) {
    return machine.disks().stream().filter(disk -> disk.device().equals(device)).findFirst();
  }

  private static Optional<UUID> deviceIn(Path directory, Machine machine) {
    try {
      return Optional.of(DeviceIdentity.read(FILES, directory, machine.cluster()).device());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static Path absolute(Path directory) {
    return directory.toAbsolutePath().normalize();
  }
}
