package org.martlet.launcher.up;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.RealDisk;

/// The storage devices of an embedded cluster: plain directories.
///
/// If one is missing, an empty one replaces it, and the user gets a message. The missing one cannot
/// be the mount point of an absent disk, because the data directory exists as a whole or not at
/// all.
final class EmbeddedDevices {
  private final DataDirectory directory;
  private final String clusterId;
  private final Disk disk = new RealDisk();

  EmbeddedDevices(DataDirectory directory, String clusterId) {
    this.directory = directory;
    this.clusterId = clusterId;
  }

  /// Creates missing devices; they are on stable storage on return.
  ///
  /// @return the devices that had to be created although the cluster is not new
  List<String> initialise() throws IOException {
    List<String> made = new ArrayList<>();
    for (String name : directory.deviceNames()) {
      Path device = Files.createDirectories(directory.devices().resolve(name));
      if (!DeviceIdentity.isPresent(disk, device)) {
        DeviceIdentity.create(disk, device, clusterId, UUID.randomUUID());
        made.add(name);
      }
    }
    disk.syncDirectory(directory.devices());
    return directory.created() ? List.of() : made;
  }
}
