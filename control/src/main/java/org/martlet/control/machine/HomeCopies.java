package org.martlet.control.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.config.TextFile;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.ring.AtomicFile;
import org.martlet.control.operator.UserMistake;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies of a home on the disks of its machine. Without the secrets in a home, nothing on the
/// disks can be found.
///
/// A copy is a whole home with the file `copy-of`, which names the original. The file `starts`
/// counts the starts of the server, so that a disk that has been away does not bring an older home
/// back.
///
/// Master keys must not lie beside what they encrypt, so they are copied only from a home that is
/// on a disk itself, and would be lost with it. An update removes none.
public final class HomeCopies {
  private static final Logger LOG = LoggerFactory.getLogger(HomeCopies.class);
  private static final String MARK = "copy-of";

  private HomeCopies() {}

  /// The place of a home, or of its copy, on a disk.
  public static Home on(Path disk) {
    return new Home(disk.resolve(DeviceIdentity.HOME));
  }

  /// The most recent home or copy on these disks; a damaged one only if there is no other.
  public static Optional<Home> newest(List<Path> disks) {
    return disks.stream()
        .map(HomeCopies::on)
        .filter(Home::exists)
        .max(
            Comparator.comparing(Home::isWhole)
                .thenComparingLong(HomeCopies::starts)
                .thenComparing(home -> !isCopy(home)));
  }

  /// The home of which this is a copy, as long as that exists: a change of a copy would be lost.
  public static Home original(Home home) {
    try {
      Home original = new Home(Path.of(TextFile.read(home.root().resolve(MARK), 8192).strip()));
      return original.isWhole() && original.machine().id().equals(home.machine().id())
          ? original
          : home;
    } catch (IOException | InvalidPathException e) {
      return home;
    }
  }

  static boolean isCopy(Home home) {
    return Files.exists(home.root().resolve(MARK));
  }

  private static long starts(Home home) {
    try {
      return Long.parseLong(TextFile.read(home.starts(), 64).strip());
    } catch (IOException | NumberFormatException e) {
      return 0;
    }
  }

  /// Counts a start of the server, which makes a copy the home.
  ///
  /// @throws UserMistake if the machine has since run from a home on a disk, which would be lost
  public static void started(Home home) throws IOException {
    Machine machine = home.machine();
    Optional<Home> newer =
        newest(machine.paths())
            .filter(other -> starts(other) > starts(home) && other.isWhole())
            .filter(other -> other.machine().id().equals(machine.id()));
    if (newer.isPresent()) {
      throw new UserMistake(
          "%s is newer than %s: move the older one away, and start with the directories of the disks"
              .formatted(newer.get().root(), home.root()));
    }
    home.write(home.starts(), starts(home) + 1 + "\n");
    Files.deleteIfExists(home.root().resolve(MARK));
  }

  /// Makes a lost home again from a copy.
  static void restore(Home copy, Home lost) throws IOException {
    LOG.warn("{} is empty: restoring it from the copy in {}", lost.root(), copy.root());
    lost.makeDirectories();
    copyFiles(copy, lost, Optional.empty());
  }

  /// Brings the copy on a disk up to date.
  public static void update(Home home, Path disk) throws IOException {
    Home copy = on(disk);
    if (isSame(home, copy)) {
      return;
    }
    checkMounted(Optional.of(disk));
    copy.makeDirectories();
    copy.write(copy.root().resolve(MARK), home.root() + "\n");
    List<Path> files = copyFiles(home, copy, Optional.of(disk));
    for (Path file : files(copy)) {
      boolean mayBeLastKey = copy.root().resolve(file).startsWith(copy.keys());
      if (!files.contains(file) && !mayBeLastKey) {
        Files.delete(copy.root().resolve(file));
      }
    }
  }

  /// Removes the copy from a disk, if it has one.
  ///
  /// @throws IOException also if it has master keys that the home lacks; nothing is removed then
  public static void remove(Home home, Path disk) throws IOException {
    Home copy = on(disk);
    if (!isCopy(copy)) {
      return;
    }
    for (Path file : copy.contents()) {
      if (file.startsWith(copy.keys()) && !KeyCopy.isContinued(file, home.keyFile())) {
        throw new IOException(
            "%s has a master key that %s lacks, and may be its last copy: move it away first"
                .formatted(file, home.keyFile()));
      }
    }
    Files.deleteIfExists(copy.machineFile());
    for (Path file : files(copy)) {
      Files.delete(copy.root().resolve(file));
    }
    try (Stream<Path> rest = Files.walk(copy.root())) {
      for (Path path : rest.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }

  /// Whether a home lies on one of its machine's disks.
  public static boolean isOnDisk(Home home) {
    return home.root().endsWith(DeviceIdentity.HOME);
  }

  private static boolean isSame(Home one, Home other) throws IOException {
    return Files.exists(other.root()) && Files.isSameFile(one.root(), other.root());
  }

  /// `machine.json` comes last: a part of a home is not taken for one.
  ///
  /// @param disk on which the target lies, if that can be unmounted meanwhile
  private static List<Path> copyFiles(Home from, Home to, Optional<Path> disk) throws IOException {
    List<Path> files = files(from);
    // After the list is made: files may be vanishing, and their copies must then stay.
    if (!from.isWhole()) {
      throw new IOException(from.root() + " is damaged");
    }
    for (Path file : files) {
      Path source = from.root().resolve(file);
      Path target = to.root().resolve(file);
      if (!Files.exists(target) || Files.mismatch(source, target) >= 0) {
        checkMounted(disk);
        to.own(Files.createDirectories(target.resolveSibling("")));
        // Again after the directory is made: if the disk leaves later, the write finds none.
        checkMounted(disk);
        if (!target.equals(to.keyFile()) || new KeyCopy(to).makeWayFor(source)) {
          AtomicFile.writeSecret(target, out -> Files.copy(source, out));
          to.own(target);
        }
      }
    }
    return files;
  }

  /// The cluster's secrets must not go to a bare mount point.
  private static void checkMounted(Optional<Path> disk) throws IOException {
    if (disk.isPresent() && !Disks.isDevice(disk.get())) {
      throw new IOException(disk.get() + " is not mounted");
    }
  }

  /// Relative to the home; without links, locks and unfinished files.
  private static List<Path> files(Home home) throws IOException {
    return home.contents().stream()
        .filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS))
        .filter(path -> !path.getFileName().toString().endsWith(".lock"))
        .filter(path -> isOnDisk(home) || !path.startsWith(home.keys()))
        .map(home.root()::relativize)
        .toList();
  }
}
