package org.martlet.background.lifecycle;

import java.time.Duration;
import org.martlet.common.config.ConfigTable;

/// How to remove objects that are due by the rules of their containers.
///
/// @param interval between the starts of two passes
/// @param concurrency how many objects to handle at once; 0 to follow the number of servers
public record LifecycleConfig(Duration interval, int concurrency) {
  public static final LifecycleConfig DEFAULT = new LifecycleConfig(Duration.ofHours(1), 0);

  /// Removals at once share their requests to each server, and the syncs of its disks. One has
  /// up to seven steps, each of which sends a batch to every server.
  private static final int FOR_A_SERVER = 24;

  /// Far more than the threads of one take, so that all leave most of the heap to others.
  private static final int HEAP_FOR_ONE = 256 << 10;

  private static final int FEWEST = 500;
  private static final int MOST = 5000;

  public LifecycleConfig {
    if (!interval.isPositive() || concurrency < 0) {
      throw new IllegalArgumentException("an interval or a concurrency is too small");
    }
  }

  /// How many objects to handle at once, if they lie on so many servers.
  int atOnce(int servers) {
    long wanted =
        Math.min((long) FOR_A_SERVER * servers, Runtime.getRuntime().maxMemory() / HEAP_FOR_ONE);
    return concurrency > 0 ? concurrency : Math.clamp(wanted, FEWEST, MOST);
  }

  /// Reads the table of the service.
  public static LifecycleConfig read(ConfigTable table) {
    return new LifecycleConfig(
        table.duration("interval", DEFAULT.interval),
        table.integer("concurrency", DEFAULT.concurrency, 0, MOST));
  }
}
