package org.martlet.containerserver.listing;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.martlet.common.device.Database;
import org.martlet.common.disk.Disk;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueOpener;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.kv.LogUse;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens the directory `listings/` of a device.
///
/// If a database is corrupt, or was found corrupt before ([CorruptionMark]), the whole directory is
/// moved aside, to a name with the time, and an empty database replaces it. See [LossMark] for what
/// follows. The old directory is removed at the first start a month later, unless settings are
/// still missing.
final class ListingDatabase {
  static final String DIRECTORY = "listings";
  private static final String ASIDE = DIRECTORY + ".corrupt-";
  private static final Duration KEPT = Duration.ofDays(30);
  private static final Logger LOG = LoggerFactory.getLogger(ListingDatabase.class);

  private final Disk disk;
  private final KeyValueOpener opener;
  private final InstantSource clock;

  ListingDatabase(Disk disk, KeyValueOpener opener, InstantSource clock) {
    this.disk = disk;
    this.opener = opener;
    this.clock = clock;
  }

  /// @param device the device's directory, which must exist
  KeyValueStore open(Path device, ManifestSeal seal) throws IOException {
    Path base = Database.LISTINGS.base(disk, device);
    Path directory = base.resolve(DIRECTORY);

    CorruptionMark mark = new CorruptionMark(disk, device);
    if (mark.isSet()) {
      if (disk.exists(directory)) {
        moveAside(directory, "it was found corrupt while it was in use");
      }
      mark.clear();
    }
    if (seal.isBrokenIn(disk, directory)) {
      moveAside(directory, "its manifest is cut short or damaged");
    }
    try {
      return opener.open(directory, ListingKeys.FAMILIES, LogUse.ALWAYS);
    } catch (KeyValueFault e) {
      if (e.kind() != KeyValueFault.Kind.CORRUPT) {
        throw e;
      }
      moveAside(directory, String.valueOf(e.getMessage()));
      return opener.open(directory, ListingKeys.FAMILIES, LogUse.ALWAYS);
    }
  }

  /// Call this after [#open] has found no space.
  KeyValueStore openScratchCopy(Path device) throws IOException {
    return opener.openScratchCopy(
        Database.LISTINGS.directory(disk, device), ListingKeys.FAMILIES, LogUse.ALWAYS);
  }

  /// How many databases that were moved aside are still on a device.
  static int movedAside(Disk disk, Path device) throws IOException {
    return aside(disk, Database.LISTINGS.base(disk, device)).size();
  }

  private static List<String> aside(Disk disk, Path device) throws IOException {
    return disk.list(device).stream().filter(name -> name.matches(ASIDE + "[0-9]{1,15}")).toList();
  }

  /// Call this only if the device lacks nothing that they may have.
  void tidy(Path device) throws IOException {
    disk.delete(device.resolve(Database.FORMER_PLACE));
    removeOld(device);
    removeOld(Database.LISTINGS.base(disk, device));
  }

  private void removeOld(Path device) throws IOException {
    Instant old = WitnessedClock.proven(clock).minus(KEPT);
    for (String name : aside(disk, device)) {
      long moved = Long.parseLong(name.substring(ASIDE.length()));
      if (Instant.ofEpochMilli(moved).isBefore(old)) {
        Path directory = device.resolve(name);
        for (String file : disk.list(directory)) {
          disk.delete(directory.resolve(file));
        }
        disk.delete(directory);
        LOG.info("removing {}, which was moved aside {} days ago", directory, KEPT.toDays());
      }
    }
  }

  void moveAside(Path directory, String why) throws IOException {
    Path aside = directory.resolveSibling(ASIDE + clock.instant().toEpochMilli());
    LOG.error(
        "{} is corrupt: moved to {}, and replaced by an empty database: {}", directory, aside, why);
    disk.rename(directory, aside);
    Path device = directory.getParent();
    if (device != null) {
      disk.syncDirectory(device);
    }
  }
}
