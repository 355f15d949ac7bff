package org.martlet.control.machine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.martlet.common.config.TextFile;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.runtime.Failures;
import org.martlet.control.machine.HomeChecksums.Entry;
import org.martlet.control.operator.UserMistake;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies of a home on the disks of its machine. Without the secrets in a home, nothing on the
/// disks can be found.
///
/// A copy is a whole home with the file `copy-of`, which names the original. Its [HomeChecksums]
/// tell its age, so that a disk that has been away does not bring an older home back.
///
/// Master keys must not lie beside what they encrypt, so they are copied only from a home that is
/// on a disk itself, and would be lost with it. An update removes none.
public final class HomeCopies {
  /// A signed POST to this path of the object server makes a machine go on with a copy.
  public static final String MOVE_PATH = "/home.move";

  private static final Logger LOG = LoggerFactory.getLogger(HomeCopies.class);
  private static final int MAX_SECRET_BYTES = 1 << 20;
  private static final String MARK = "copy-of";
  private static final String FORMER_HOMES = "etc/former-homes";

  private static final Comparator<Home> BY_FITNESS =
      Comparator.comparing(HomeCopies::isUsable)
          .thenComparingLong(HomeCopies::starts)
          .thenComparing(Home::isWritable)
          .thenComparing(home -> !isCopy(home))
          .thenComparingLong(home -> HomeChecksums.of(home).map(HomeChecksums::revision).orElse(0L))
          .thenComparing(Home::root, Comparator.reverseOrder());

  private HomeCopies() {}

  /// The place of a home, or of its copy, on a disk.
  public static Home on(Path disk) {
    return new Home(disk.resolve(DeviceIdentity.HOME));
  }

  /// The most recent home or copy on these disks; a damaged one only if there is no other.
  public static Optional<Home> newest(List<Path> disks) {
    return disks.stream().map(HomeCopies::on).filter(HomeCopies::isThere).max(BY_FITNESS);
  }

  /// The most recent home or copy on these disks that has a key file; one whose keys or settings
  /// differ from their checksums only if there is no other. Writes nothing.
  public static Optional<Home> withKeys(List<Path> disks) {
    return disks.stream()
        .map(HomeCopies::on)
        .flatMap(home -> Stream.of(home, home.spare()))
        .filter(home -> Files.exists(home.keyFile()))
        .max(Comparator.comparing(HomeRepair::hasSoundKeys).thenComparing(BY_FITNESS));
  }

  static boolean isThere(Home home) {
    return home.exists() || home.spare().exists();
  }

  /// Whether a server could start from it, perhaps after its spare copy has mended it.
  static boolean isUsable(Home home) {
    return home.isWhole() || home.spare().isWhole();
  }

  /// The home from which the machine runs, or would run: a change of another one would be lost.
  ///
  /// @param home that home, a copy, or an earlier home that a disk has brought back
  public static Home original(Home home) {
    List<Home> others = isOnDisk(home) ? others(home, List.of()) : List.of();
    Home fittest =
        others.isEmpty()
            ? home
            : Stream.concat(Stream.of(home), others.stream()).max(BY_FITNESS).orElseThrow();
    return marked(fittest)
        .filter(named -> isUsable(named) && machineId(named).equals(machineId(fittest)))
        .filter(named -> named.isWritable() || !fittest.isWritable())
        .orElse(fittest);
  }

  /// The other homes and copies of a home's machine, on its disks and on these.
  static List<Home> others(Home home, List<Path> disks) {
    Optional<String> machine = machineId(home);
    return Stream.concat(machines(home).flatMap(known -> known.paths().stream()), disks.stream())
        .map(disk -> on(disk).root())
        .distinct()
        .filter(root -> !root.equals(home.root()))
        .map(Home::new)
        .filter(other -> machine.isPresent() && machineId(other).equals(machine))
        .toList();
  }

  /// What `machine.json` says in a home and in its spare copy, as far as it can be read.
  static Stream<Machine> machines(Home home) {
    return Stream.of(home, home.spare())
        .mapMulti(
            (place, found) -> {
              try {
                found.accept(place.machine());
              } catch (UserMistake e) {
                LOG.trace("{} does not tell its machine", place.root(), e);
              }
            });
  }

  static Optional<String> machineId(Home home) {
    return HomeChecksums.of(home)
        .map(HomeChecksums::machine)
        .or(() -> machines(home).map(machine -> machine.id().toString()).findFirst());
  }

  static boolean isCopy(Home home) {
    return !new HomeFile(home, MARK).isMissing();
  }

  static boolean isCopyOf(Home copy, Home home) {
    return marked(copy).map(Home::root).equals(Optional.of(home.root()));
  }

  private static Optional<Home> marked(Home copy) {
    try {
      return Optional.of(new Home(Path.of(TextFile.read(copy.root().resolve(MARK), 8192).strip())));
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /// A home without checksums has the number in a file of its own.
  static long starts(Home home) {
    Optional<HomeChecksums> checksums = HomeChecksums.of(home);
    try {
      return checksums.isPresent()
          ? checksums.get().starts()
          : Long.parseLong(TextFile.read(home.root().resolve("starts"), 64).strip());
    } catch (IOException | NumberFormatException e) {
      return 0;
    }
  }

  /// Mends the damaged files of a home, and warns of those that stay damaged.
  ///
  /// @param disks on which copies may lie, beside those that the home knows
  public static Home mended(Home home, List<Path> disks) {
    if (home.isWritable()) {
      new HomeRepair(home, disks).mend().forEach(failure -> LOG.warn("{}", failure));
    }
    return home;
  }

  /// Mends a home for a command. It reads the other disks, of which one may hang, only if a file
  /// that the command may need differs from its checksum.
  public static Home mendedIfChanged(Home home) {
    Map<String, Entry> accepted = HomeChecksums.of(home).map(HomeChecksums::files).orElse(Map.of());
    boolean isChanged =
        accepted.entrySet().stream()
            .filter(file -> HomeFileChange.isRequired(file.getKey()))
            .anyMatch(
                file ->
                    new HomeFile(home, file.getKey())
                        .read()
                        .filter(found -> found.entry().sha256().equals(file.getValue().sha256()))
                        .isEmpty());
    return isChanged ? mended(home, List.of()) : home;
  }

  /// Counts a start of the server, which makes a copy the home. A full disk does not prevent it.
  ///
  /// @throws UserMistake if the machine has since run from a home on a disk, which would be lost
  public static void started(Home home) throws IOException {
    HomeRepair repair = new HomeRepair(home, List.of());
    for (Home other : others(home, List.of())) {
      if (isNewer(other, repair)) {
        throw new UserMistake(
            "%s is newer than %s: move the older one away, and start with the directories of the disks"
                .formatted(other.root(), home.root()));
      }
    }
    try {
      Optional<Home> former = marked(home);
      Files.deleteIfExists(home.root().resolve(MARK));
      repair.countStart();
      if (former.isPresent() && !hasMovedFrom(home, former.get())) {
        String lines = formerHomes(home) + former.get().root() + "\n";
        new HomeFile(home, FORMER_HOMES).replace(lines.getBytes(UTF_8));
      }
    } catch (IOException e) {
      LOG.warn("cannot count this start in {}: {}", home.root(), Failures.inWords(e));
    }
  }

  /// Whether the machine once ran from another home, whose disk it may have given up since.
  static boolean hasMovedFrom(Home home, Home former) {
    return formerHomes(home).lines().anyMatch(former.root().toString()::equals);
  }

  private static String formerHomes(Home home) {
    return new HomeFile(home, FORMER_HOMES)
        .read()
        .map(it -> new String(it.bytes(), UTF_8))
        .orElse("");
  }

  private static boolean isNewer(Home other, HomeRepair repair) {
    return starts(other) > repair.starts()
        && isUsable(other)
        && machineId(other).equals(machineId(repair.home()));
  }

  /// Makes a lost home again from a copy.
  static void restore(Home copy, Home lost) throws IOException {
    LOG.warn("{} is empty: restoring it from the copy in {}", lost.root(), copy.root());
    if (!mended(copy, List.of()).isWhole()) {
      throw new IOException(copy.root() + " is damaged");
    }
    HomeRepair repair = new HomeRepair(copy, List.of());
    repair.accept();
    lost.makeDirectories();
    repair.copyTo(lost, lost, name -> true);
  }

  /// Gives the copy on a disk the accepted files of a home.
  public static void update(HomeRepair repair, Path disk) throws IOException {
    Home home = repair.home();
    Home copy = on(disk);
    if (Files.exists(copy.root()) && Files.isSameFile(home.root(), copy.root())) {
      return;
    }
    if (isNewer(copy, repair)) {
      throw new IOException(copy.root() + " is newer than the home: restart the server");
    }
    checkMounted(disk);
    copy.makeDirectories();
    // If the disk leaves later, the writes find no directory.
    checkMounted(disk);
    if (!isCopyOf(copy, home)) {
      new HomeFile(copy, MARK).replace((home.root() + "\n").getBytes(UTF_8));
    }
    Predicate<String> isWanted = name -> isOnDisk(home) || !name.startsWith("keys/");
    repair.copyTo(copy, copy, isWanted);
    if (Files.exists(copy.spare().root())) {
      repair.copyTo(copy.spare(), copy, isWanted);
    }
    if (isOnDisk(home)) {
      copy.prepareToServe();
    }
  }

  /// Whether a machine keeps copies on its disks: the loss of its home would be the loss of the
  /// cluster or of other disks.
  public static boolean areKept(Home home) throws IOException {
    return isOnDisk(home) || !home.hasCompany(home.machine().network());
  }

  /// Erases the copy on a disk, if it has one. An audit log stays.
  ///
  /// @throws IOException also if it has master keys that the home lacks; nothing is removed then
  public static void remove(Home home, Path disk) throws IOException {
    if (Files.exists(on(disk).root().resolve(MARK))) {
      erase(home, on(disk));
    }
  }

  /// Erases the copy on a disk that leaves the machine, or the home that the machine once had there.
  public static void removeAll(Home home, Path disk) throws IOException {
    Home there = on(disk);
    if (there.root().equals(home.root())) {
      throw new IOException("it is the home directory");
    }
    // The disk of another machine may be mounted there by mistake.
    Optional<String> owner = machineId(there);
    if (owner.isPresent() ? owner.equals(machineId(home)) : isCopy(there)) {
      erase(home, there);
    }
  }

  private static void erase(Home home, Home copy) throws IOException {
    List<Path> all;
    try (Stream<Path> paths = Files.walk(copy.root())) {
      all = paths.filter(path -> !path.startsWith(copy.audit())).toList();
    }
    for (Path file : all) {
      if (Files.isRegularFile(file) && isKeyFile(file) && hasLastKey(file, home)) {
        throw new IOException(
            "%s has a master key that %s lacks, and may be its last copy: move it away first"
                .formatted(file, home.keyFile()));
      }
    }
    Files.deleteIfExists(copy.spare().machineFile());
    Files.deleteIfExists(copy.machineFile());
    for (Path path : all.reversed()) {
      if (!path.equals(copy.root()) && !path.endsWith(MARK)) {
        if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
          // A deleted file's bytes would stay on the disk.
          Files.write(
              path, new byte[(int) Math.min(Files.size(path), MAX_SECRET_BYTES)], WRITE, SYNC);
        }
        Files.deleteIfExists(path);
      }
    }
    Files.deleteIfExists(copy.root().resolve(MARK));
    if (Files.notExists(copy.audit())) {
      Files.delete(copy.root());
    }
  }

  private static boolean isKeyFile(Path file) {
    return file.resolveSibling("").endsWith("keys")
        || String.valueOf(file.getFileName()).startsWith("master-keys");
  }

  private static boolean hasLastKey(Path file, Home home) throws IOException {
    byte[] kept = Files.exists(home.keyFile()) ? Files.readAllBytes(home.keyFile()) : new byte[0];
    return HomeFileChange.of(Home.KEY_FILE, Files.readAllBytes(file), kept).losesSecret();
  }

  /// Whether a home lies on one of its machine's disks.
  public static boolean isOnDisk(Home home) {
    return home.root().endsWith(DeviceIdentity.HOME);
  }

  /// The cluster's secrets must not go to a bare mount point.
  private static void checkMounted(Path disk) throws IOException {
    if (!Disks.isDevice(disk)) {
      throw new IOException(disk + " is not mounted");
    }
  }
}
