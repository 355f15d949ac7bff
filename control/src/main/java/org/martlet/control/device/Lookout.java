package org.martlet.control.device;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.device.DeviceRefused;
import org.martlet.common.device.ServedDevices;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskLock;
import org.martlet.common.disk.DiskOutOfHandles;
import org.martlet.common.runtime.Failures;

/// Looks at one entry below the root of a server's devices; changes nothing.
///
/// The root may lie on a disk that dies. A link that cannot be read any more still leads where it
/// did, so that the other disks go on.
///
/// - Threads: one at a time; blocks on the disk.
final class Lookout implements DeviceSlot.Eyes {
  private final ServedDevices devices;
  private final Path entry;
  private final Disk disk;
  private final String cluster;
  private Path directory;

  /// @param cluster its id
  Lookout(ServedDevices devices, String name, Disk disk, String cluster) {
    this.devices = devices;
    this.entry = devices.root().resolve(name);
    this.disk = disk;
    this.cluster = cluster;
    this.directory = entry;
  }

  @Override
  public Sight look() throws DiskOutOfHandles {
    if (!locate() || Files.isRegularFile(directory)) {
      return new Sight.Nothing();
    }
    try {
      return devices.mountCheck() && !DeviceDirectories.isMountPoint(directory)
          ? new Sight.NoDevice("no disk is mounted on " + directory)
          : new Sight.Device(DeviceIdentity.read(disk, directory, cluster).device(), directory);
    } catch (DiskOutOfHandles e) {
      throw e;
    } catch (DeviceRefused e) {
      return new Sight.NoDevice(String.valueOf(e.getMessage()));
    } catch (NoSuchFileException e) {
      return new Sight.NoDevice(Failures.inWords(e));
    } catch (IOException e) {
      return new Sight.Unreadable(Failures.inWords(e));
    }
  }

  @Override
  public boolean isFree(Path lock) {
    try (DiskLock taken = disk.tryLock(lock).orElse(null)) {
      return taken != null;
    } catch (IOException e) {
      return false;
    }
  }

  /// @return false if the entry was removed
  private boolean locate() {
    try {
      boolean isLink =
          Files.readAttributes(entry, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
              .isSymbolicLink();
      directory = isLink ? entry.resolveSibling(Files.readSymbolicLink(entry)) : entry;
      return true;
    } catch (NoSuchFileException e) {
      return !Files.isDirectory(devices.root());
    } catch (IOException e) {
      return true;
    }
  }
}
