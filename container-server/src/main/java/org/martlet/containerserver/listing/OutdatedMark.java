package org.martlet.containerserver.listing;

import java.io.IOException;
import java.nio.file.Path;
import org.martlet.common.disk.Disk;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.kv.WriteMode;

/// The empty file `listings.outdated` on a device: its listings lack what was acknowledged in its
/// place, so they are [Filling] when they are opened next.
public record OutdatedMark(Disk disk, Path device) {
  private Path file() {
    return device.resolve("listings.outdated");
  }

  /// Returns when the mark is on stable storage.
  public void set() throws IOException {
    if (!disk.exists(file())) {
      disk.create(file()).close();
    }
    disk.syncDirectory(device);
  }

  /// @param isScratch whether the database is a temporary copy: then the file stays
  void moveInto(KeyValueStore store, boolean isScratch) throws IOException {
    if (disk.exists(file())) {
      KeyValueBatch batch = store.newBatch();
      Filling.begin(batch);
      store.write(batch, WriteMode.SYNCED);
      if (!isScratch) {
        disk.delete(file());
        disk.syncDirectory(device);
      }
    }
  }
}
