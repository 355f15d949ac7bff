package org.martlet.common.peer;

import java.util.OptionalLong;

/// The queues of a device that the background work of its own process reads.
public enum PolledQueue {
  REPAIRS,
  FRAGMENT_HINTS,
  /// Events, and the notes of replaced objects and bodies.
  NOTES,
  MIRRORS;

  /// Tells without a request whether the queues of one open device have changed.
  public interface Changes {
    /// Knows nothing.
    Changes UNKNOWN = queue -> OptionalLong.empty();

    /// A number that grows after each change of the queue; empty if the device does not answer.
    /// Never blocks.
    OptionalLong of(PolledQueue queue);
  }
}
