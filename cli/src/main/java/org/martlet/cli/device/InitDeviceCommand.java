package org.martlet.cli.device;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.device.DeviceRefused;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.RealDisk;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.device.DeviceDirectories;
import org.martlet.control.log.Logging;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `martlet init-device`: the only way to make a storage device from a directory.
///
/// Servers never do this by themselves: if a disk is not mounted, they would begin a new device in
/// its empty mount point.
@Command(
    name = "init-device",
    mixinStandardHelpOptions = true,
    description = {
      "Turn empty, mounted disks into storage devices. Each disk needs this once.",
      "A directory that is already a device of this cluster stays as it is."
    })
public final class InitDeviceCommand extends DirectoriesCommand {
  @Option(
      names = "--no-mount-check",
      description = "Also accept plain directories on which no disk is mounted.")
  private boolean anyDirectory;

  private final Disk disk = new RealDisk();

  @Override
  public Integer call() {
    Logging.quiet();
    String cluster = ServerFiles.clusterId(clusterFile());
    return forEach(directory -> initialise(directory, cluster));
  }

  private String initialise(Path directory, String cluster) throws IOException {
    if (!Files.isDirectory(directory)) {
      throw new DeviceRefused(directory + " is not a directory");
    }
    String name = String.valueOf(directory.toAbsolutePath().normalize().getFileName());
    if (!DeviceDirectories.isDeviceName(name)) {
      return " stays as it is: servers do not accept a device with this name";
    }
    if (!anyDirectory && !DeviceDirectories.isMountPoint(directory)) {
      throw new DeviceRefused(
          "no disk is mounted on " + directory + "; --no-mount-check accepts it nevertheless");
    }
    if (DeviceIdentity.isPresent(disk, directory)) {
      DeviceIdentity known = DeviceIdentity.read(disk, directory, cluster);
      return " is already device " + known.device();
    }
    DeviceIdentity made = DeviceIdentity.create(disk, directory, cluster, UUID.randomUUID());
    return " is now device " + made.device();
  }
}
