package org.martlet.replicator.run;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.martlet.common.budget.DiskBudget;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.http.Timeouts;
import org.martlet.common.model.ByteSize;

/// The settings for a node's replication.
///
/// @param interval between the starts of two passes over the same device
/// @param reclaimAge how long to keep a tombstone at least; the same in the whole cluster
/// @param bytesPerSecond the most bytes that all replication of the node may send, 0 for no limit
/// @param bytesBetweenRegions the same for what it sends to other regions and fetches from them
/// @param requestsPerSecond the most requests that all replication of the node may send, 0 for no
///     limit
/// @param shareBesideClients how much of both, and of each disk's time, remains while clients keep
///     the processors or the disk busy: over 0, at most 1
/// @param concurrency how many steps of each kind (single repairs, devices that are back, handoffs,
///     comparisons) run at once on the node, each with about 24 MiB in memory
/// @param timeouts of one request
public record ReplicatorConfig(
    Duration interval,
    Duration reclaimAge,
    ByteSize bytesPerSecond,
    ByteSize bytesBetweenRegions,
    long requestsPerSecond,
    double shareBesideClients,
    int concurrency,
    Timeouts timeouts) {
  private static final double PERCENT = 100;
  private static final int PASSES_PER_NOTE = 10;
  private static final int NOTES_PER_AGE = 100;
  private static final Duration NOTE_PAUSE_MAX = Duration.ofMinutes(5);
  public static final ReplicatorConfig DEFAULT =
      new ReplicatorConfig(
          Duration.ofSeconds(30),
          Duration.ofDays(7),
          new ByteSize(0),
          new ByteSize(0),
          0,
          DiskBudget.Shares.DEFAULT.least(),
          4,
          new Timeouts(Duration.ofSeconds(1), Duration.ofSeconds(10), Duration.ofSeconds(10)));

  public ReplicatorConfig {
    if (!interval.isPositive() || reclaimAge.compareTo(interval) < 0) {
      throw new IllegalArgumentException(
          "the interval is not positive, or the reclaim age is shorter");
    }
    if (!(shareBesideClients > 0 && shareBesideClients <= 1)) {
      throw new IllegalArgumentException("no share beside clients, or more than the whole");
    }
    if (requestsPerSecond < 0 || concurrency < 1) {
      throw new IllegalArgumentException("the budget of requests or the concurrency is too small");
    }
  }

  /// How often routine passes tell a device that it is in touch.
  Duration notePause() {
    return Collections.min(
        List.of(
            interval.multipliedBy(PASSES_PER_NOTE),
            reclaimAge.dividedBy(NOTES_PER_AGE),
            NOTE_PAUSE_MAX));
  }

  private static int percent(double share) {
    return Math.toIntExact(Math.round(share * PERCENT));
  }

  /// Reads the table of replication.
  public static ReplicatorConfig read(ConfigTable table) {
    return new ReplicatorConfig(
        table.duration("interval", DEFAULT.interval),
        table.duration("reclaim_age", DEFAULT.reclaimAge),
        table.size("bytes_per_second", DEFAULT.bytesPerSecond),
        table.size("bytes_per_second_between_regions", DEFAULT.bytesBetweenRegions),
        table.integer("requests_per_second", DEFAULT.requestsPerSecond, 0, 1_000_000),
        table.integer("percent_beside_clients", percent(DEFAULT.shareBesideClients), 1, 100)
            / PERCENT,
        table.integer("concurrency", DEFAULT.concurrency, 1, 64),
        new Timeouts(
            table.duration("connect_timeout", DEFAULT.timeouts.connect()),
            table.duration("response_timeout", DEFAULT.timeouts.response()),
            table.duration("idle_timeout", DEFAULT.timeouts.idle())));
  }

  /// How often to look for tombstones past their time.
  public Duration reclaimPause() {
    return Comparators.min(reclaimAge.dividedBy(100), Duration.ofHours(1));
  }
}
