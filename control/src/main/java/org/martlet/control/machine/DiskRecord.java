package org.martlet.control.machine;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.http.Endpoint;
import org.martlet.common.ring.AtomicFile;
import org.martlet.common.ring.RingFile;
import org.martlet.common.ring.RingFileException;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.layout.LayoutFormat;
import org.martlet.control.layout.LayoutRing;
import org.martlet.control.operator.UserMistake;

/// What a disk knows of its machine and its cluster: a copy of `machine.json` and `rings/`, which
/// have no secrets. With the secrets, it is enough to make the home again.
///
/// - Shape: `docs/internals/disk-format.md`, "A machine's home".
///
/// @param disk with its name in that machine, and the directory in which it is now
/// @param layout the cluster's record, as the machine last had it
public record DiskRecord(MachineDisk disk, Machine machine, Layout layout) {
  public static final Comparator<DiskRecord> BY_REVISION =
      Comparator.comparingLong(record -> record.layout().revision());

  private static Home on(Path disk) {
    return new Home(disk.resolve(DeviceIdentity.RECORD));
  }

  /// Empty unless the directory is a device of this cluster, with a record that can be read.
  public static Optional<DiskRecord> read(Path directory, String cluster) {
    Path path = directory.toAbsolutePath().normalize();
    try {
      UUID id = DeviceIdentity.read(new RealDisk(), path, cluster).device();
      Machine machine = on(path).machine();
      Optional<Layout> layout = new LayoutFile(on(path).rings()).read();
      return machine.disks().stream()
          .filter(disk -> disk.device().equals(id))
          .findFirst()
          .map(disk -> new MachineDisk(disk.name(), path, id))
          .flatMap(disk -> layout.map(known -> new DiskRecord(disk, machine, known)));
    } catch (IOException | UserMistake e) {
      return Optional.empty();
    }
  }

  /// Whether a directory has a record that is the home's own, byte for byte. That takes far less
  /// time than to read it.
  static boolean isThatOf(Home home, Path directory) {
    Home copy = on(directory);
    try {
      return Files.mismatch(home.machineFile(), copy.machineFile()) < 0
          && Files.mismatch(
                  new LayoutFile(home.rings()).path(), new LayoutFile(copy.rings()).path())
              < 0;
    } catch (IOException e) {
      return false;
    }
  }

  /// Those that can be read, the newest first.
  public static List<DiskRecord> readAll(List<Path> directories, String cluster) {
    // A record can take many megabytes, and most disks have the same.
    Map<Long, Layout> byRevision = new HashMap<>();
    return directories.stream()
        .flatMap(directory -> read(directory, cluster).stream())
        .map(
            record ->
                record.sharing(
                    byRevision.computeIfAbsent(record.layout.revision(), first -> record.layout)))
        .sorted(BY_REVISION.reversed())
        .toList();
  }

  @SuppressWarnings("ReferenceEquality") // it only saves the comparison
  private DiskRecord sharing(Layout other) {
    return layout != other && LayoutFormat.same(layout, other)
        ? new DiskRecord(disk, machine, other)
        : this;
  }

  /// The object server of its machine.
  public Endpoint server() {
    return machine.network().storage(RingKind.OBJECT);
  }

  /// Those of its machine.
  public OwnDevices devices() throws IOException {
    return OwnDevices.of(on(disk.path()));
  }

  /// For messages.
  public String inWords() {
    return "the disk %s of %s".formatted(disk.name(), server());
  }

  /// Whether disks may get the record of a home. It reads all of it, so ask once for all disks.
  public static boolean isSound(Home home) {
    try {
      return home.isWhole() && new LayoutFile(home.rings()).read().isPresent();
    } catch (IOException e) {
      return false;
    }
  }

  /// Brings the record on a disk up to date.
  ///
  /// @param isSound see [#isSound]
  public static void update(Home home, Path disk, Supplier<Boolean> isSound) throws IOException {
    Home copy = on(disk);
    if (isThatOf(home, disk) && areSame(home.rings(), copy.rings())) {
      return;
    }
    if (!isSound.get()) {
      throw new IOException(home.root() + " is damaged");
    }
    checkMounted(disk);
    home.own(Files.createDirectories(copy.root()));
    home.own(Files.createDirectories(copy.rings()));
    // If the disk leaves later, the writes find no directory.
    checkMounted(disk);
    copy(home.machineFile(), copy.machineFile(), home);
    mirror(home.rings(), copy.rings(), home);
  }

  private static boolean areSame(Path directory, Path other) throws IOException {
    List<String> names = files(directory);
    boolean isSame = names.equals(files(other));
    for (String name : names) {
      isSame = isSame && Files.mismatch(directory.resolve(name), other.resolve(name)) < 0;
    }
    return isSame;
  }

  private static void checkMounted(Path disk) throws IOException {
    if (!Disks.isDevice(disk)) {
      throw new IOException(disk + " is not mounted");
    }
  }

  /// Gives a home these rings, with the previous ones whose data is still moving. Its server must
  /// not run. It can be repeated.
  public void giveRingsTo(Home home) throws IOException {
    home.makeDirectories();
    mirror(on(disk.path()).rings(), home.rings(), home);
    try {
      for (LayoutRing ring : layout.rings()) {
        RingFile.read(home.rings().resolve(ring.name() + ".ring.gz"));
      }
    } catch (RingFileException e) {
      new LayoutFile(home.rings()).install(layout);
    }
  }

  /// A ring comes after those before it, and the record last: its revision speaks for all.
  private static void mirror(Path from, Path to, Home owner) throws IOException {
    String last = new LayoutFile(from).path().getFileName().toString();
    List<String> names = files(from);
    for (String name : names.reversed()) {
      if (!name.equals(last)) {
        copy(from.resolve(name), to.resolve(name), owner);
      }
    }
    for (String name : files(to)) {
      if (!names.contains(name)) {
        Files.delete(to.resolve(name));
      }
    }
    copy(from.resolve(last), to.resolve(last), owner);
  }

  private static List<String> files(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      // A file that cannot be read stays in the list, so that its copy is not deleted.
      return entries
          .filter(file -> !Files.isSymbolicLink(file) && !Files.isDirectory(file))
          .map(file -> file.getFileName().toString())
          .filter(name -> !name.startsWith(".") && !name.endsWith(".lock"))
          .sorted()
          .toList();
    }
  }

  /// Follows no link: root may run this, and the user of the service owns both ends.
  private static void copy(Path source, Path target, Home owner) throws IOException {
    if (!Files.exists(target) || Files.mismatch(source, target) >= 0) {
      if (HomeFileChange.isRing(String.valueOf(source.getFileName()))) {
        // A damaged ring must not replace a sound one.
        RingFile.read(source);
      }
      try (InputStream in = Files.newInputStream(source, LinkOption.NOFOLLOW_LINKS)) {
        AtomicFile.write(target, in::transferTo);
      }
      owner.own(target);
    }
  }
}
