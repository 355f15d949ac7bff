package org.martlet.containerserver.listing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.martlet.common.device.Database;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.disk.DiskFull;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueFigure;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.kv.WriteMode;
import org.martlet.common.model.ObjectPath;
import org.martlet.containerserver.listing.row.ListingInfo;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a [SettingsLog] on the data disk in step with the listing database.
///
/// - Errors: none. If the file cannot be written, it is removed, lest old settings come back. It
///   then [#isMissing] until [#retry] or a change of any settings writes it anew.
/// - Threads: any; all but [#closed] and [#isMissing] block on the device.
final class SettingsCopy {
  private static final Logger LOG = LoggerFactory.getLogger(SettingsCopy.class);
  private static final long SLACK_BYTES = 256 << 10;

  private final SettingsLog log;
  private final KeyValueStore store;
  private final Set<ObjectPath> closed = ConcurrentHashMap.newKeySet();
  private @Nullable DiskFile file;
  private volatile boolean isMissing;
  private long length;
  private long rewriteFrom;
  private long sequence;
  private boolean isDetached;

  SettingsCopy(SettingsLog log, KeyValueStore store) {
    this.log = log;
    this.store = store;
  }

  /// Writes the file anew unless it is sound, and the database has not changed without it.
  ///
  /// @param isScratch whether the database is a temporary copy: then the file stays as it is
  void open(boolean isScratch) throws KeyValueFault {
    isDetached = isScratch;
    sequence = store.figure(KeyValueFigure.SEQUENCE);
    long live = 0;
    try (KeyValueCursor states = store.cursor(ListingKeys.LISTINGS, KeyRange.all())) {
      for (boolean more = states.first(); more; more = states.next()) {
        if (ListingKeys.isInfo(states.key())) {
          follow(new SettingsLog.Entry(ListingInfo.decode(states.value()), false));
          live += states.value().length;
        }
      }
    }
    rewriteFrom = 2 * live + SLACK_BYTES;
    if (isDetached) {
      return;
    }
    try {
      Optional<SettingsLog.Header> header = log.header();
      if (header.isPresent()) {
        file = log.disk().openForWrite(log.path());
        if (sequence > 0 && header.get().sequence() == sequence && log.read((at, entry) -> {})) {
          length = header.get().length();
          return;
        }
      }
      rewrite();
    } catch (IOException e) {
      failed(e);
    }
  }

  boolean isMissing() {
    return isMissing;
  }

  synchronized void retry() {
    try {
      if (isMissing) {
        rewrite();
      }
    } catch (IOException e) {
      failed(e);
    }
  }

  /// The containers whose settings are lost.
  Set<ObjectPath> closed() {
    return closed;
  }

  private void follow(SettingsLog.Entry entry) {
    if (entry.info().incarnation().isClosed() && !entry.isDropped()) {
      closed.add(entry.info().path());
    } else {
      closed.remove(entry.info().path());
    }
  }

  /// Follows a write of the database. The entries are durable on return.
  synchronized void written(List<SettingsLog.Entry> entries, WriteMode mode) {
    entries.forEach(this::follow);
    if (isDetached) {
      return;
    }
    try {
      if (mode == WriteMode.SYNCED) {
        sequence = store.figure(KeyValueFigure.SEQUENCE);
      }
      if (!entries.isEmpty()) {
        append(entries);
      }
      if (mode == WriteMode.SYNCED || !entries.isEmpty()) {
        note(ManifestSeal.NONE);
      }
      if (file != null && !entries.isEmpty()) {
        // Else a database without these settings could pass after a power cut, and replace them.
        file.force(false);
      }
    } catch (IOException e) {
      failed(e);
    }
  }

  private void append(List<SettingsLog.Entry> entries) throws IOException {
    if (file == null) {
      rewrite();
      return;
    }
    for (SettingsLog.Entry entry : entries) {
      length = SettingsLog.write(file, length, entry);
    }
    file.force(false);
    if (length > rewriteFrom) {
      try {
        rewrite();
      } catch (DiskFull | KeyValueFault e) {
        rewriteFrom += SLACK_BYTES;
      }
    }
  }

  /// An older header only claims less.
  private void note(ManifestSeal manifest) throws IOException {
    if (file != null) {
      SettingsLog.write(file, new SettingsLog.Header(length, sequence, manifest));
    }
  }

  private void rewrite() throws IOException {
    Disk disk = log.disk();
    Path fresh = log.path().resolveSibling(Database.SETTINGS + ".new");
    disk.delete(fresh);
    long end = SettingsLog.HEADER_BYTES;
    try (DiskFile to = disk.create(fresh);
        KeyValueCursor states = store.cursor(ListingKeys.LISTINGS, KeyRange.all())) {
      for (boolean more = states.first(); more; more = states.next()) {
        if (ListingKeys.isInfo(states.key())) {
          end =
              SettingsLog.write(
                  to, end, new SettingsLog.Entry(ListingInfo.decode(states.value()), false));
        }
      }
      SettingsLog.write(to, new SettingsLog.Header(end, sequence, ManifestSeal.NONE));
      to.force(false);
    } catch (IOException e) {
      disk.delete(fresh);
      throw e;
    }
    disk.rename(fresh, log.path());
    close();
    file = disk.openForWrite(log.path());
    length = end;
    isMissing = false;
    rewriteFrom = 2 * end + SLACK_BYTES;
    disk.syncDirectory(Objects.requireNonNull(fresh.getParent()));
  }

  private void failed(IOException cause) {
    close();
    try {
      log.disk().delete(log.path());
      log.disk().syncDirectory(Objects.requireNonNull(log.path().getParent()));
    } catch (IOException e) {
      cause.addSuppressed(e);
    }
    if (!isMissing) {
      LOG.warn("the buckets' settings have no copy in {} now", log.path(), cause);
    }
    isMissing = true;
  }

  /// Call this when the database is closed.
  synchronized void seal(Path device) {
    try {
      note(ManifestSeal.of(log.disk(), Database.LISTINGS.directory(log.disk(), device)));
    } catch (IOException e) {
      LOG.debug("{} cannot be sealed", log.path(), e);
    }
  }

  synchronized void close() {
    try {
      if (file != null) {
        file.close();
      }
    } catch (IOException e) {
      LOG.debug("{} cannot be closed", log.path(), e);
    }
    file = null;
  }
}
