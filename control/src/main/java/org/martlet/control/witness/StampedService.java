package org.martlet.control.witness;

import java.io.IOException;
import java.nio.file.Path;
import org.martlet.common.disk.Disk;

/// A storage service. Each has stamps of its own, since each may run in a process of its own.
///
/// @param name as in the names of its files
public record StampedService(String name, Vote vote, Place place) {
  /// With its stamps in the device's directory.
  public StampedService(String name, Vote vote) {
    this(name, vote, (disk, device) -> device);
  }

  /// Where its stamps lie.
  public interface Place {
    Path of(Disk disk, Path device) throws IOException;
  }

  /// The vote of the service's data on a device that is closed.
  public interface Vote {
    /// Takes it away durably, until the device has had all that the others have.
    void withdraw(Disk disk, Path device) throws IOException;
  }
}
