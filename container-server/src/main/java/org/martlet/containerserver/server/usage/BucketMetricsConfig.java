package org.martlet.containerserver.server.usage;

import java.time.Duration;
import org.martlet.common.config.ConfigTable;

/// The table `[bucket_metrics]`.
///
/// @param limit the most buckets with series in one process; 0 for none
/// @param batch the most containers that one device reads in an interval
public record BucketMetricsConfig(int limit, int batch, Duration interval) {
  public static final BucketMetricsConfig DEFAULT =
      new BucketMetricsConfig(500, 2000, Duration.ofSeconds(10));

  public static BucketMetricsConfig read(ConfigTable table) {
    Duration interval = table.duration("interval", DEFAULT.interval);
    if (interval.toMillis() < 100) {
      table.problem("interval", "must be at least 100 ms");
    }
    return new BucketMetricsConfig(
        table.integer("limit", DEFAULT.limit, 0, 10_000),
        table.integer("batch", DEFAULT.batch, 1, 20_000),
        interval);
  }
}
