package org.martlet.common.device;

import java.nio.file.Path;

/// Another process has the device open. That may be a command that ends in a moment.
public final class DeviceLocked extends DeviceRefused {
  private final Path lock;

  /// @param lock the file that the other process has locked
  public DeviceLocked(Path device, Path lock) {
    super(device + " is in use by another process");
    this.lock = lock;
  }

  public Path lock() {
    return lock;
  }
}
