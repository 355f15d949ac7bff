package org.martlet.control.machine;

import com.sun.security.auth.module.UnixSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.martlet.common.device.Database;
import org.martlet.common.device.DeviceRefused;
import org.martlet.common.device.FastName;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.RealDisk;
import org.martlet.control.operator.UserMistake;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The directories of a machine on its fast drives. Only an operator's word makes one: without it,
/// the mount point of a missing drive would be taken for a new drive.
public final class FastDirectories {
  private static final Logger LOG = LoggerFactory.getLogger(FastDirectories.class);
  private static final Disk FILES = new RealDisk();
  private static final Duration KEPT = Duration.ofDays(30);

  private FastDirectories() {}

  /// Checks the directories that an operator names, before anything is written.
  ///
  /// @return their absolute paths
  /// @throws UserMistake if one cannot be used
  public static List<Path> check(List<Path> named, List<Path> disks) throws IOException {
    List<Path> paths = named.stream().map(FastDirectories::absolute).distinct().toList();
    for (Path path : paths) {
      if (!Files.isDirectory(path)) {
        throw new UserMistake(path + " is not a directory: mount the fast drive there first");
      }
      if (!Files.isWritable(path)) {
        throw new UserMistake(
            "cannot write to %s: give it to the user of this process (chown %s %s)"
                .formatted(path, new UnixSystem().getUid(), path));
      }
      for (Path disk : disks) {
        if (path.toRealPath().startsWith(Files.exists(disk) ? disk.toRealPath() : absolute(disk))) {
          throw new UserMistake(
              "%s is on the disk %s, and would fail with it: name a drive of its own"
                  .formatted(path, disk));
        }
      }
    }
    return paths;
  }

  private static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }

  /// Applies the option of a start, which may be the same each time: only a directory that the
  /// machine does not know yet is taken into use.
  public static void follow(Home home, List<Path> named) throws IOException {
    Machine machine = home.machine();
    List<Path> paths = named.stream().map(FastDirectories::absolute).distinct().toList();
    if (!paths.equals(machine.fast())) {
      List<Path> fresh = paths.stream().filter(path -> !machine.fast().contains(path)).toList();
      make(home, machine, check(fresh, machine.paths()));
      home.change(known -> known.withFast(paths));
    }
  }

  /// Makes these the machine's fast drives, also a new drive in the place of a lost one.
  public static void set(Home home, List<Path> named) throws IOException {
    List<Path> paths = check(named, home.machine().paths());
    make(home, home.machine(), paths);
    home.change(known -> known.withFast(paths));
  }

  private static void make(Home home, Machine machine, List<Path> drives) throws IOException {
    for (Path own : machine.withFast(drives).fastDirectories()) {
      FILES.createDirectory(own);
      home.own(own);
      FILES.syncDirectory(own.resolveSibling("."));
    }
  }

  /// Where a database of a disk lies.
  ///
  /// @param drive the directory that the operator has named; empty for the disk itself
  /// @param isMissing whether it is not there
  public record Lying(
      MachineDisk disk, Database database, Optional<Path> drive, boolean isMissing) {}

  /// The databases of all disks that are there.
  public static List<Lying> survey(Machine machine) throws IOException {
    List<Lying> all = new ArrayList<>();
    for (MachineDisk disk : machine.disks()) {
      if (Disks.whyMissing(machine, disk).isEmpty()) {
        for (Database database : Database.values()) {
          all.add(look(disk, database));
        }
      }
    }
    return all;
  }

  private static Lying look(MachineDisk disk, Database database) throws IOException {
    Optional<Path> place;
    try {
      place = database.place(FILES, disk.path());
    } catch (DeviceRefused e) {
      return new Lying(disk, database, Optional.empty(), true);
    }
    return new Lying(
        disk,
        database,
        place.map(Path::getParent).map(Path::getParent),
        place.isPresent() && !Files.isDirectory(place.get()));
  }

  /// Lets a disk begin a database anew whose fast drive is lost.
  public static void giveUp(Lying lost) throws IOException {
    lost.database().giveUp(FILES, lost.disk().path());
  }

  /// Removes the databases that no disk of the machine uses, and that have not changed for a month:
  /// those of replaced disks, and copies that were given up. Call it while the server opens none.
  public static void tidy(Machine machine, Instant now) {
    for (Path own : machine.fastDirectories()) {
      try {
        if (Files.isDirectory(own)) {
          tidy(own, machine, now.minus(KEPT));
        }
      } catch (IOException e) {
        LOG.warn("cannot look for unused databases in {}", own, e);
      }
    }
  }

  private static void tidy(Path own, Machine machine, Instant before) throws IOException {
    Set<UUID> absent = new HashSet<>();
    Set<Path> used = new HashSet<>();
    for (MachineDisk disk : machine.disks()) {
      if (Disks.whyMissing(machine, disk).isPresent()) {
        absent.add(disk.device());
      } else {
        Database.formerListings(FILES, disk.path()).map(Path::getFileName).ifPresent(used::add);
        for (Database database : Database.values()) {
          database.place(FILES, disk.path()).map(Path::getFileName).ifPresent(used::add);
        }
      }
    }
    for (String entry : FILES.list(own)) {
      Optional<FastName> name = FastName.parse(entry);
      if (name.isPresent()
          && !absent.contains(name.get().device())
          && !used.contains(Path.of(entry))
          && lastChange(own.resolve(entry)).isBefore(before)) {
        LOG.info("removing {}, which no disk uses", own.resolve(entry));
        Database.removeTree(FILES, own.resolve(entry));
      }
    }
  }

  private static Instant lastChange(Path base) throws IOException {
    Instant last = FILES.entry(base).changed();
    for (String name : FILES.list(base)) {
      Instant changed = FILES.entry(base.resolve(name)).changed();
      last = changed.isAfter(last) ? changed : last;
    }
    return last;
  }
}
