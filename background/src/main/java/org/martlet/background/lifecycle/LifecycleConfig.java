package org.martlet.background.lifecycle;

import java.time.Duration;
import org.martlet.common.config.ConfigTable;

/// How to remove objects that are due by the rules of their containers.
///
/// @param interval between the starts of two passes
/// @param concurrency how many objects to handle at once
public record LifecycleConfig(Duration interval, int concurrency) {
  /// Removals at once share their requests to each server, and the syncs of its disks.
  public static final LifecycleConfig DEFAULT = new LifecycleConfig(Duration.ofHours(1), 500);

  public LifecycleConfig {
    if (!interval.isPositive() || concurrency < 1) {
      throw new IllegalArgumentException("an interval or a concurrency is too small");
    }
  }

  /// Reads the table of the service.
  public static LifecycleConfig read(ConfigTable table) {
    return new LifecycleConfig(
        table.duration("interval", DEFAULT.interval),
        table.integer("concurrency", DEFAULT.concurrency, 1, 4000));
  }
}
