package org.martlet.background.mirror;

import java.time.Duration;
import java.time.Instant;
import org.martlet.background.LocalDevice;
import org.martlet.common.work.MirrorEntry;

/// An entry on a device of this node.
record Waiting(LocalDevice<DeviceQueues> device, MirrorEntry entry) {
  /// One from the future counts as old: the clock was set back.
  boolean isYoungerThan(Duration age, Instant now) {
    return Duration.between(entry.position().toInstant(), now).abs().compareTo(age) < 0;
  }
}
