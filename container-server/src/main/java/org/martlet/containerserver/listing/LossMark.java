package org.martlet.containerserver.listing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.martlet.common.device.Database;
import org.martlet.common.device.LastPass;
import org.martlet.common.disk.Disk;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueFigure;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.ListingKind;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Says that a device's listing database has lost what it had, and is not rebuilt yet. The mark is
/// the [SettingsLog] from before, under another name.
///
/// - Source: `docs/adr/0074-listings-are-rebuilt.md`.
/// - Threads: any; all but [#id] block on the device.
public final class LossMark {
  private static final Logger LOG = LoggerFactory.getLogger(LossMark.class);

  private final Disk disk;
  private final Path device;
  private final SettingsLog settings;
  private volatile String id = "";

  LossMark(Disk disk, Path device) {
    this.disk = disk;
    this.device = device;
    this.settings = new SettingsLog(disk, device.resolve(Database.LOST_SETTINGS));
  }

  /// Compares a database that has just been opened with what its device knows of it.
  ///
  /// @throws KeyValueFault of kind CORRUPT if it has lost its last changes. Rows that it has kept
  ///     may be deleted since.
  void check(KeyValueStore store, SettingsLog copy) throws IOException {
    boolean isNew = store.get(ListingKeys.LISTINGS, ListingKeys.format()) == null;
    if (!isNew
        && store.figure(KeyValueFigure.SEQUENCE)
            < copy.header().map(SettingsLog.Header::sequence).orElse(0L)) {
      throw new KeyValueFault(KeyValueFault.Kind.CORRUPT, "it lacks changes that it had synced");
    }
    if (!disk.exists(settings.path())) {
      if (!isNew || !hasHadListings(copy)) {
        return;
      }
      if (disk.exists(copy.path())) {
        disk.rename(copy.path(), settings.path());
      } else {
        disk.create(settings.path()).close();
      }
    }
    new OutdatedMark(disk, device).set();
    id = UUID.randomUUID().toString();
    LOG.warn(
        "{} has lost listings: they are restored from other replicas, or else rebuilt from the objects",
        device);
  }

  private boolean hasHadListings(SettingsLog copy) throws IOException {
    return disk.exists(copy.path())
        || disk.exists(device.resolve(ListingKind.CONTAINER.service() + LastPass.SUFFIX))
        || disk.exists(device.resolve(Database.FORMER_PLACE))
        || ListingDatabase.movedAside(disk, device) > 0;
  }

  /// Empty without a loss. It is new with each opening, which may have found another one.
  public String id() {
    return id;
  }

  public boolean isSet() {
    return !id.isEmpty();
  }

  public SettingsLog settings() {
    return settings;
  }

  public void clear() throws IOException {
    disk.delete(settings.path());
    disk.syncDirectory(device);
    id = "";
  }
}
