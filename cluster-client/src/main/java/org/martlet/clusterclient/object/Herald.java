package org.martlet.clusterclient.object;

import org.martlet.common.model.Timestamp;

/// Must know each clock of a write before any device gets it.
@FunctionalInterface
public interface Herald {
  /// May block, and may hear of one clock several times. It throws to keep the write from being
  /// sent with this clock.
  void announce(Timestamp at) throws InterruptedException;
}
