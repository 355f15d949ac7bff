package org.martlet.cli.device;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.device.Database;
import org.martlet.common.device.DeviceRefused;
import org.martlet.common.device.LastPass;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskLock;

/// The directory of a device that was away for long, and that no server has open.
///
/// Each step can be repeated after a crash in its middle: the files because of which servers refuse
/// the device are removed last.
final class StaleDevice {
  private static final String QUARANTINE = "quarantine";

  /// The files of the services; all others stay.
  private static final List<String> DATA =
      List.of(
          "volumes",
          "summaries",
          "blobs",
          "index",
          "index.damaged",
          "listings",
          "listings.corrupt",
          Database.SETTINGS,
          Database.LOST_SETTINGS,
          Database.FORMER_PLACE,
          Database.INDEX.placeName(),
          Database.LISTINGS.placeName());

  private final Disk disk;
  private final Path root;

  StaleDevice(Disk disk, Path root) {
    this.disk = disk;
    this.root = root;
  }

  private interface Work<T> {
    T run() throws IOException;
  }

  /// Allows the device to take part again with its data.
  ///
  /// @return how many services' files were changed
  int trust(Instant now) throws IOException {
    return whileClosed(
        () -> {
          List<String> services =
              services().stream().filter(name -> !name.startsWith(LastPass.SCAN_PREFIX)).toList();
          for (String service : services) {
            new LastPass(disk, root, service).write(now);
          }
          return services.size();
        });
  }

  /// Moves the device's data aside, so that it begins empty.
  ///
  /// @return the new place of the data
  Path discard(Instant now) throws IOException {
    return whileClosed(
        () -> {
          Path quarantine = root.resolve(QUARANTINE);
          Path aside = quarantine.resolve("stale-" + now.toEpochMilli());
          disk.createDirectory(quarantine);
          disk.createDirectory(aside);
          for (String name : DATA) {
            if (disk.exists(root.resolve(name))) {
              disk.rename(root.resolve(name), aside.resolve(name));
            }
          }
          disk.syncDirectory(aside);
          disk.syncDirectory(quarantine);
          disk.syncDirectory(root);
          for (String service : services()) {
            disk.delete(root.resolve(service + LastPass.SUFFIX));
          }
          disk.syncDirectory(root);
          return aside;
        });
  }

  private List<String> services() throws IOException {
    return disk.list(root).stream()
        .filter(name -> name.endsWith(LastPass.SUFFIX))
        .map(name -> name.substring(0, name.length() - LastPass.SUFFIX.length()))
        .toList();
  }

  private <T> T whileClosed(Work<T> work) throws IOException {
    List<DiskLock> locks = new ArrayList<>();
    try {
      locks.add(lock(root.resolve("object.lock")));
      Path listings = Database.LISTINGS.place(disk, root).orElse(root).resolve("listings");
      if (disk.exists(listings)) {
        // The database's own lock, which is held while the database is open.
        locks.add(lock(listings.resolve("LOCK")));
      }
      return work.run();
    } finally {
      for (DiskLock lock : locks) {
        lock.close();
      }
    }
  }

  private DiskLock lock(Path file) throws IOException {
    Optional<DiskLock> lock = disk.tryLock(file);
    return lock.orElseThrow(
        () -> new DeviceRefused(root + " is in use: stop the servers of this machine first"));
  }
}
