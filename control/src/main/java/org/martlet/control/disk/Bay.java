package org.martlet.control.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.martlet.common.http.Endpoint;
import org.martlet.common.ring.RingDevice;

/// The place of a disk in this machine, whatever is in it now.
///
/// @param name of the device in the rings
/// @param directory where the disk is mounted
/// @param servers the storage services that serve it
public record Bay(String name, Path directory, List<Endpoint> servers) {
  public Bay {
    servers = List.copyOf(servers);
  }

  /// Whether an operator means this one by a name or a directory.
  public boolean isCalled(String disk) {
    return name.equals(disk) || isAt(Path.of(disk));
  }

  public boolean is(RingDevice device) {
    return device.device().equals(name)
        && servers.contains(new Endpoint(device.ip(), device.port()));
  }

  public boolean isAt(Path other) {
    try {
      return directory.equals(other.toAbsolutePath().normalize())
          || Files.isSameFile(directory, other);
    } catch (IOException e) {
      return false;
    }
  }
}
