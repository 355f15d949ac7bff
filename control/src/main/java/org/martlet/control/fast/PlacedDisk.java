package org.martlet.control.fast;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.device.Database;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.device.DeviceRefused;
import org.martlet.common.device.FastName;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskLock;
import org.martlet.common.model.ByteSize;
import org.martlet.common.runtime.Failures;
import org.martlet.control.witness.Continuity;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Moves the database of the disk under one name to where [FastDrives] wants it, before the disk is
/// opened. A move that fails leaves it where it is, until a restart. Listings that must leave their
/// drive try again every hour.
final class PlacedDisk implements Continuity {
  private static final Logger LOG = LoggerFactory.getLogger(PlacedDisk.class);

  /// Seconds between two looks at the rings.
  static final int LOOKS = 5;

  private static final int RETRY_SECONDS = 3600;

  /// An open device is closed for speed alone only if the move is over in a moment.
  private static final long BRIEF_BYTES = ByteSize.ofMiB(64).bytes();

  private final String name;
  private final String cluster;
  private final FastDrives drives;
  private final Database database;
  private final Disk disk;
  private final Continuity stamps;

  private @Nullable Path device;

  /// Its base when it was last admitted; null if that was missing.
  private @Nullable Path base;

  private boolean mayMove;
  private boolean hasFailed;

  /// Whether the last move was one of listings from a fast drive, which may have another replica.
  private boolean mustLeave;

  private int looks;

  PlacedDisk(String name, String cluster, FastDrives drives, Disk disk, Continuity stamps) {
    this.name = name;
    this.cluster = cluster;
    this.drives = drives;
    this.database = drives.database();
    this.disk = disk;
    this.stamps = stamps;
  }

  @Override
  public void recall(Path directory) {
    try {
      findAgain(directory);
      drives.lies(name, present(directory));
    } catch (IOException e) {
      LOG.debug("the place of {} in {} is not known", database.directoryName(), directory, e);
    }
    stamps.recall(directory);
  }

  @Override
  public void admit(Path directory) throws IOException {
    device = directory;
    base = null;
    looks = 0;
    try {
      findAgain(directory);
      drives.lies(name, present(directory));
    } catch (IOException e) {
      drives.lies(name, Optional.empty());
      throw e;
    }
    try {
      if (!drives.directories().isEmpty() || present(directory).isPresent()) {
        settle(directory);
      }
      stamps.admit(directory);
    } finally {
      base = database.base(disk, directory);
      drives.lies(name, present(directory));
    }
  }

  /// The directory on a fast drive that has the base.
  private Optional<Path> present(Path directory) throws IOException {
    Path now = database.base(disk, directory);
    return now.equals(directory) ? Optional.empty() : Optional.ofNullable(now.getParent());
  }

  /// The fast drive may be mounted elsewhere now.
  private void findAgain(Path directory) throws IOException {
    Optional<Path> place = database.place(disk, directory);
    if (place.isPresent() && !disk.exists(place.get())) {
      for (Path fast : drives.directories()) {
        Path other = fast.resolve(String.valueOf(place.get().getFileName()));
        if (disk.exists(other)) {
          database.setBase(disk, directory, other);
          return;
        }
      }
    }
  }

  private void settle(Path directory) throws IOException {
    DeviceIdentity identity = DeviceIdentity.read(disk, directory, cluster);
    mayMove = true;
    Path lockFile = lockFile(directory);
    boolean wasOpened = disk.exists(lockFile);
    try (DiskLock lock = wasOpened ? disk.tryLock(lockFile).orElse(null) : null) {
      if (wasOpened && lock == null) {
        return; // opening it says that another process has it
      }
      if (present(directory).isPresent()) {
        database.removeFrom(disk, directory);
      }
      if (!hasFailed) {
        move(directory, identity);
      }
    }
  }

  private Path lockFile(Path directory) throws IOException {
    return database == Database.INDEX
        ? directory.resolve("object.lock")
        : database.directory(disk, directory).resolve(DatabaseMove.LOCK);
  }

  private void move(Path directory, DeviceIdentity identity) {
    DatabaseMove move = new DatabaseMove(disk, database, directory);
    try {
      Optional<Path> present = present(directory);
      mustLeave = database == Database.LISTINGS && present.isPresent();
      long bytes = move.bytes();
      Optional<Path> wanted = drives.reserve(name, present, bytes);
      if (wanted.equals(present)) {
        return;
      }
      LOG.info(
          "device {}: moving {} ({} bytes) to {}",
          name,
          database.directoryName(),
          bytes,
          wanted.orElse(directory));
      if (wanted.isPresent()) {
        // A release of an older format would begin a new database on the device itself.
        identity.raise(disk, directory, database);
        move.to(
            wanted.get(), new FastName(identity.device(), database, new SecureRandom().nextLong()));
      } else {
        move.toDevice();
      }
    } catch (IOException e) {
      hasFailed = true;
      LOG.error(
          "device {}: the move of {} has failed, and is tried again {}: {}",
          name,
          database.directoryName(),
          mustLeave ? "in an hour" : "after a restart",
          Failures.inWords(e));
    }
  }

  @Override
  public void stamp() {
    stamps.stamp();
  }

  @Override
  public Optional<String> keep(long changes) {
    Path directory = device;
    Optional<String> why = Optional.empty();
    if (directory != null && mayMove && ++looks % LOOKS == 0) {
      drives.endTurn(name);
      if (mustLeave && looks >= RETRY_SECONDS) {
        hasFailed = false;
      }
      why = whyReopened(directory);
    }
    return why.or(() -> stamps.keep(changes));
  }

  private Optional<String> whyReopened(Path directory) {
    try {
      if (!database.base(disk, directory).equals(base)) {
        return Optional.of("its fast drive was given up");
      }
      Optional<Path> present = present(directory);
      if (database == Database.INDEX || hasFailed) {
        return Optional.empty();
      }
      // Any size but 0: an open database is not new, and measuring it can wait.
      if (drives.choose(name, present, 1).equals(present)) {
        return Optional.empty();
      }
      long bytes = new DatabaseMove(disk, database, directory).bytes();
      boolean isDue =
          (present.isPresent() || bytes <= BRIEF_BYTES)
              && !drives.choose(name, present, bytes).equals(present);
      return isDue && drives.takeTurn(name)
          ? Optional.of("its listings move to another drive")
          : Optional.empty();
    } catch (DeviceRefused e) {
      return Optional.of("its fast drive is gone");
    } catch (IOException e) {
      LOG.debug("cannot look at the fast drive of {} now", name, e);
      return Optional.empty();
    }
  }

  /// Also when its fast drive is back, or was given up.
  @Override
  public boolean deservesAnotherTry() {
    drives.endTurn(name);
    return stamps.deservesAnotherTry() || hasAnotherBase();
  }

  private boolean hasAnotherBase() {
    Path directory = device;
    try {
      if (directory == null || !DeviceIdentity.isPresent(disk, directory)) {
        return false;
      }
      findAgain(directory);
      Path before = base;
      base = database.base(disk, directory);
      return !base.equals(before);
    } catch (DeviceRefused e) {
      base = null;
      return false;
    } catch (IOException e) {
      return false;
    }
  }
}
