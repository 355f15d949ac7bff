package org.martlet.control.device;

/// Starts the background work on a device that was opened.
@FunctionalInterface
public interface DeviceWork {
  Begun begin(String device);

  /// The work on one device.
  @FunctionalInterface
  interface Begun {
    /// Ends it, and waits for that; can be repeated.
    ///
    /// @return whether it has ended
    boolean stop();

    /// Called every second while the device is open, to follow changes of the cluster.
    default void keepUp() {}
  }
}
