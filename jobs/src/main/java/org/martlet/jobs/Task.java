package org.martlet.jobs;

import org.martlet.common.peer.Budget;

/// What a kind of job does to each version.
///
/// - Errors: a `Failure`. Every call may be repeated.
/// - Threads: any; blocks.
interface Task {
  /// For logs, and as the transaction id of requests.
  String name();

  /// @param pass 1 or more
  /// @param budget pays for the bytes
  /// @return what it has rewritten
  Progress.Amount rewrite(Catalog.Entry entry, Job.Order order, int pass, Budget budget)
      throws InterruptedException;

  /// Whether the row alone shows that there is nothing to do.
  default boolean skips(Catalog.Entry entry, Job.Order order, int pass) {
    return false;
  }

  /// Whether a job that has ended with failures starts again by itself.
  default boolean retries() {
    return false;
  }
}
