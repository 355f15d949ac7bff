package org.martlet.objectserver.store;

/// Steers the scrubbing of one device, until the device is closed.
///
/// - Threads: any; never blocks.
public interface Scrubber {
  /// A paused pass ends at once, and later goes on behind the last volume or blob that it finished.
  void setPaused(boolean paused);

  boolean isRunning();

  /// @param bytesPerSecond 0 for no limit
  void limit(long bytesPerSecond);

  long bytesPerSecond();
}
