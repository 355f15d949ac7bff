package org.martlet.containerserver.listing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.martlet.common.device.Database;
import org.martlet.common.disk.Disk;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueOpener;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.kv.WriteMode;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A device's listing database, with all that its opening has found out.
///
/// @param ofKey whether its digests were made with the cluster's key
/// @param lostFrom see [ListingStore#lostFrom]
/// @param isScratch whether it is a temporary copy, because the disk had no space to open it
record OpenDatabase(
    Path device,
    KeyValueStore store,
    boolean ofKey,
    Filling filling,
    OptionalLong lostFrom,
    CorruptionMark corruption,
    LossMark loss,
    Chain chain,
    SettingsCopy copy,
    boolean isScratch) {
  private static final Logger LOG = LoggerFactory.getLogger(OpenDatabase.class);
  private static final byte FORMAT = 2;

  static OpenDatabase of(
      Path device, Disk disk, KeyValueOpener opener, ListingEnvironment environment)
      throws IOException {
    try {
      return ofDisk(device, disk, opener, environment);
    } catch (KeyValueFault e) {
      if (e.kind() != KeyValueFault.Kind.NO_SPACE) {
        throw e;
      }
      LOG.warn(
          "the listings of {} only serve reads until it has space: {}", device, e.getMessage());
      return attempt(device, disk, opener, environment, true);
    }
  }

  private static OpenDatabase ofDisk(
      Path device, Disk disk, KeyValueOpener opener, ListingEnvironment environment)
      throws IOException {
    try {
      return attempt(device, disk, opener, environment, false);
    } catch (KeyValueFault e) {
      if (e.kind() != KeyValueFault.Kind.CORRUPT) {
        throw e;
      }
      new ListingDatabase(disk, opener, environment.clock())
          .moveAside(Database.LISTINGS.directory(disk, device), String.valueOf(e.getMessage()));
      return attempt(device, disk, opener, environment, false);
    }
  }

  private static OpenDatabase attempt(
      Path device,
      Disk disk,
      KeyValueOpener opener,
      ListingEnvironment environment,
      boolean isScratch)
      throws IOException {
    SettingsLog log = new SettingsLog(disk, device.resolve(Database.SETTINGS));
    ListingDatabase files = new ListingDatabase(disk, opener, environment.clock());
    KeyValueStore store =
        isScratch
            ? files.openScratchCopy(device)
            : files.open(
                device, log.header().map(SettingsLog.Header::manifest).orElse(ManifestSeal.NONE));
    SettingsCopy copy = new SettingsCopy(log, store);
    try {
      LossMark loss = new LossMark(disk, device);
      Chain chain = new Chain(store);
      loss.check(store, log);
      checkFormat(store);
      boolean ofKey = isOfKey(store, environment.digestKey());
      new OutdatedMark(disk, device).moveInto(store, isScratch);
      copy.open(isScratch);
      Filling filling = Filling.read(store);
      if (!loss.isSet() && copy.closed().isEmpty()) {
        files.tidy(device);
      }
      return new OpenDatabase(
          device,
          store,
          ofKey,
          filling,
          UnsyncedRows.lostIn(store),
          new CorruptionMark(disk, device),
          loss,
          chain,
          copy,
          isScratch);
    } catch (IOException e) {
      copy.close();
      store.close();
      throw e;
    }
  }

  /// Whether the digests were made with this key. A database without a stored key was written with
  /// the present one.
  private static boolean isOfKey(KeyValueStore store, DigestKey key) throws KeyValueFault {
    byte @Nullable [] check = store.get(ListingKeys.LISTINGS, ListingKeys.digestKey());
    if (check != null) {
      return Arrays.equals(check, key.check());
    }
    KeyValueBatch batch = store.newBatch();
    batch.put(ListingKeys.LISTINGS, ListingKeys.digestKey(), key.check());
    store.write(batch, WriteMode.SYNCED);
    return true;
  }

  private static void checkFormat(KeyValueStore store) throws IOException {
    byte @Nullable [] format = store.get(ListingKeys.LISTINGS, ListingKeys.format());
    if (format == null) {
      KeyValueBatch batch = store.newBatch();
      batch.put(ListingKeys.LISTINGS, ListingKeys.format(), new byte[] {FORMAT});
      Filling.begin(batch);
      store.write(batch, WriteMode.SYNCED);
    } else if (format.length != 1 || format[0] != FORMAT) {
      throw new IOException(
          "the listing database has format "
              + HexFormat.of().formatHex(format)
              + ", this program knows format 0"
              + FORMAT
              + "; nothing was changed: start the version that wrote it, or move listings/ away,"
              + " and the other replicas fill it again");
    }
  }
}
