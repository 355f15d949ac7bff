package org.martlet.common.device;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFile;

/// A database of a device, and where it lies. Its *base* is the device's directory, unless a file
/// `<name>.place` there names a directory on a fast drive. While that file exists, what the device
/// itself has of the database is left over from a move, and means nothing.
///
/// - Shape: `docs/internals/disk-format.md`, "Databases on a fast drive".
/// - Threads: any; blocks on the device and on the fast drive.
public enum Database {
  INDEX("index", List.of()),
  /// Its stamps move with it, so an old image of a fast drive is noticed.
  LISTINGS("listings", List.of("container.stamps-0", "container.stamps-1"));

  /// The file on a device that names the base of listings that were given up.
  public static final String FORMER_PLACE = "listings.former-place";

  /// The file on a device with a copy of its listings' settings.
  public static final String SETTINGS = "settings.log";

  /// That file from before the listings were lost. It exists until they are rebuilt.
  public static final String LOST_SETTINGS = "settings.lost";

  private static final int MAX_PATH_BYTES = 4096;

  private final String directoryName;

  @SuppressWarnings("ImmutableEnumChecker") // List.of
  private final List<String> companions;

  Database(String directoryName, List<String> companions) {
    this.directoryName = directoryName;
    this.companions = companions;
  }

  /// The name of its directory in the base.
  public String directoryName() {
    return directoryName;
  }

  /// The names of the files in the base that move with it.
  public List<String> companions() {
    return companions;
  }

  /// The name of the file on the device that says where it lies.
  public String placeName() {
    return directoryName + ".place";
  }

  /// Its base, if that is on a fast drive. It may be missing.
  ///
  /// @throws DeviceRefused if the file that says so is damaged
  public Optional<Path> place(Disk disk, Path device) throws IOException {
    return baseIn(disk, device.resolve(placeName()));
  }

  /// The base of listings that were given up, while the device may still need their settings.
  public static Optional<Path> formerListings(Disk disk, Path device) throws IOException {
    try {
      return LISTINGS.baseIn(disk, device.resolve(FORMER_PLACE));
    } catch (DeviceRefused damaged) {
      return Optional.empty();
    }
  }

  private Optional<Path> baseIn(Disk disk, Path file) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(MAX_PATH_BYTES);
    try (DiskFile open = disk.openForRead(file)) {
      open.read(bytes, 0);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
    String text = StandardCharsets.UTF_8.decode(bytes.flip()).toString().strip();
    if (!isBase(text)) {
      throw new DeviceRefused(
          "%s does not name the directory of a database: restore it, or give that up with martlet disk fast --lost"
              .formatted(file));
    }
    return Optional.of(Path.of(text));
  }

  /// Bases are deleted, so a damaged file must not lead to any other directory.
  private boolean isBase(String text) {
    try {
      Path path = Path.of(text);
      return path.isAbsolute()
          && FastName.parse(String.valueOf(path.getFileName()))
              .filter(name -> name.database() == this)
              .isPresent();
    } catch (InvalidPathException e) {
      return false;
    }
  }

  /// The directory that has the database's directory.
  ///
  /// @throws DeviceRefused if that is on a fast drive which is missing
  public Path base(Disk disk, Path device) throws IOException {
    Optional<Path> place = place(disk, device);
    if (place.isPresent() && !disk.exists(place.get())) {
      throw new DeviceRefused(
          "its fast drive is missing, which has %s in %s: mount it. If it is lost, run martlet disk fast --lost; the disk itself need not be replaced"
              .formatted(this == INDEX ? "its index" : "its listings", place.get().getParent()));
    }
    return place.orElse(device);
  }

  /// The database's own directory, which need not exist yet.
  ///
  /// @throws DeviceRefused as [#base]
  public Path directory(Disk disk, Path device) throws IOException {
    return base(disk, device).resolve(directoryName);
  }

  /// Makes a directory the base: the device's own, or one on a fast drive.
  ///
  /// - Durability: on stable storage on return; after an earlier crash, the old or the new base
  ///   counts.
  public void setBase(Disk disk, Path device, Path base) throws IOException {
    Path file = device.resolve(placeName());
    if (base.equals(device)) {
      disk.delete(file);
    } else {
      Path fresh = device.resolve(placeName() + ".new");
      disk.delete(fresh);
      try (DiskFile open = disk.create(fresh)) {
        open.write(ByteBuffer.wrap((base + "\n").getBytes(StandardCharsets.UTF_8)), 0);
        open.force(true);
      }
      disk.rename(fresh, file);
    }
    disk.syncDirectory(device);
  }

  /// Removes the database and its companions from a directory, durably.
  public void removeFrom(Disk disk, Path base) throws IOException {
    boolean found = removeTree(disk, base.resolve(directoryName));
    for (String name : companions) {
      found |= disk.delete(base.resolve(name));
    }
    if (found) {
      disk.syncDirectory(base);
    }
  }

  /// Lets a device begin this database anew, whatever a fast drive has of it. The device must not
  /// be open. Nothing happens if the database lies on the device itself.
  public void giveUp(Disk disk, Path device) throws IOException {
    if (disk.exists(device.resolve(placeName()))) {
      removeFrom(disk, device);
      if (this == LISTINGS) {
        disk.rename(device.resolve(placeName()), device.resolve(FORMER_PLACE));
      }
      setBase(disk, device, device);
    }
  }

  /// Removes a file, or a directory with all that it has; follows no link.
  ///
  /// @return whether it existed
  public static boolean removeTree(Disk disk, Path path) throws IOException {
    if (disk.exists(path) && disk.entry(path).directory()) {
      for (String name : disk.list(path)) {
        removeTree(disk, path.resolve(name));
      }
    }
    return disk.delete(path);
  }
}
