package org.martlet.objectserver.store.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.UUID;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.Disk;

/// The format in which an open device is written. The format can be raised while the device serves.
///
/// - Threads: any.
final class DeviceFormat {
  private final Disk disk;
  private final Path root;
  private volatile DeviceIdentity identity;

  DeviceFormat(Disk disk, Path root, DeviceIdentity identity) {
    this.disk = disk;
    this.root = root;
    this.identity = identity;
  }

  UUID device() {
    return identity.device();
  }

  int version() {
    return identity.formatVersion();
  }

  /// The version of new volumes. Those of formats 3 to 5 are the same as those of format 2.
  int volumeVersion() {
    return Math.min(version(), 2);
  }

  /// When it was last written.
  Instant since() throws IOException {
    return disk.entry(root.resolve(DeviceIdentity.FILE)).changed();
  }

  /// See [StartNotes].
  boolean keepsStartNotes() {
    return version() >= DeviceIdentity.SCALE_FORMAT;
  }

  /// See [GroupLog#moveGone].
  boolean countsClearVolumes() {
    return version() >= DeviceIdentity.SCALE_FORMAT;
  }

  /// Whether a damaged version leaves a loss record.
  boolean keepsLosses() {
    return version() >= DeviceIdentity.SCALE_FORMAT;
  }

  boolean keepsVersions() {
    return version() >= 2;
  }

  /// Raises it to a version, durably, before anything is written in that version.
  synchronized void raise(int to) throws IOException {
    if (version() < to) {
      identity = identity.upgrade(disk, root, to);
    }
  }
}
