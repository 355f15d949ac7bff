package org.martlet.common.job;

import java.util.List;
import java.util.Optional;

/// The jobs of one kind whose records are in the cluster, so that all processes see the same.
///
/// - Threads: any; calls block.
public interface StoredJobs {
  /// No more jobs of one kind are listed, so that the list has a bounded cost.
  int MAX_LISTED = 100;

  /// Whether the second part of a job's name is an account.
  default boolean namesAccounts() {
    return true;
  }

  /// The jobs as they are now; [#MAX_LISTED] at most.
  List<ListedJob> list() throws InterruptedException;

  /// Also finds a job that is not listed.
  ///
  /// @param name see [JobStatus#name]; it may be that of another kind
  Optional<ListedJob> find(String name) throws InterruptedException;
}
