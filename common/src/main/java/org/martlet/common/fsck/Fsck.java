package org.martlet.common.fsck;

import org.martlet.common.job.StoredJobs;
import org.martlet.common.model.ObjectPath;

/// The checks of a cluster: the last one of all buckets, and the last one of a single bucket.
///
/// - Errors: an [IllegalArgumentException] has a text for the operator.
/// - Threads: any; calls block.
public interface Fsck extends StoredJobs {
  String KIND = "fsck";

  /// Begins a check in place of the last one, unless the same is running.
  FsckReport start(FsckOrder order) throws InterruptedException;

  /// The last check with the scope of this order.
  FsckReport report(FsckOrder order) throws InterruptedException;

  /// Opens a bucket whose settings are lost.
  void reopen(ObjectPath bucket) throws InterruptedException;

  /// Deletes a lost object that no client can delete.
  ///
  /// @param path as the last check of the cluster has it: see [FsckFinding#path]
  void giveUp(String path) throws InterruptedException;
}
