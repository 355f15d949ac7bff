package org.martlet.control.cluster;

import com.google.common.collect.Comparators;
import java.time.Duration;
import org.martlet.common.config.ConfigTable;

/// The table `[dead_disks]` of `cluster.toml`.
///
/// @param spread whether a machine has the data of its dead disks copied to other disks
/// @param after how long a disk must have been dead
public record DeadDiskConfig(boolean spread, Duration after) {

  public static final DeadDiskConfig DEFAULT = new DeadDiskConfig(true, Duration.ofHours(1));

  public DeadDiskConfig {
    if (after.compareTo(Duration.ofSeconds(1)) < 0) {
      throw new IllegalArgumentException(
          "after is less than a second; to turn it off, set spread = false");
    }
  }

  public static DeadDiskConfig read(ConfigTable table) {
    return new DeadDiskConfig(
        table.bool("spread", DEFAULT.spread), table.duration("after", DEFAULT.after));
  }

  /// The time between two looks at the disks.
  public Duration interval() {
    return Comparators.min(Duration.ofMinutes(1), after.dividedBy(4));
  }
}
