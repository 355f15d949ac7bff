package org.martlet.containerserver.server.report;

import java.time.Duration;
import org.martlet.common.config.ConfigTable;

/// How to report the statistics of containers to accounts.
///
/// @param interval between two passes over due reports; a container is reported at most this
///     often, unless the sender of its creation or deletion does not tell the account
/// @param answerWait how long the answer to a creation or deletion waits for its report, and a pass
///     for account devices that may be back
/// @param timeout of one request
/// @param batch containers in one request
/// @param reclaimAge a report that no account accepts is given up after this time
public record AccountReporterConfig(
    Duration interval, Duration answerWait, Duration timeout, int batch, Duration reclaimAge) {
  public static final AccountReporterConfig DEFAULT =
      new AccountReporterConfig(
          Duration.ofSeconds(5),
          Duration.ofSeconds(1),
          Duration.ofSeconds(3),
          500,
          Duration.ofDays(7));

  public AccountReporterConfig {
    if (!interval.isPositive() || !answerWait.isPositive() || !timeout.isPositive()) {
      throw new IllegalArgumentException("a time for account reports is not positive");
    }
    if (batch < 1 || batch > 10_000) {
      throw new IllegalArgumentException("a batch of reports has 1 to 10000, not " + batch);
    }
    if (reclaimAge.isNegative()) {
      throw new IllegalArgumentException("the reclaim age is negative");
    }
  }

  public static AccountReporterConfig read(ConfigTable table) {
    return new AccountReporterConfig(
        table.duration("interval", DEFAULT.interval),
        table.duration("answer_wait", DEFAULT.answerWait),
        table.duration("timeout", DEFAULT.timeout),
        table.integer("batch", DEFAULT.batch, 1, 10_000),
        table.duration("reclaim_age", DEFAULT.reclaimAge));
  }
}
