package org.martlet.storageservice.container;

import java.util.Optional;
import org.martlet.common.model.ObjectPath;

/// The background work that brings the bodies of a bucket to the storage policies where they
/// belong. It has no target of its own: it follows the bucket's settings and each object's class.
///
/// - Errors: a [Failure] if too few servers answer.
/// - Threads: any.
public interface PolicyChanges {
  /// How far the work is, in versions and parts.
  ///
  /// @param left 0 while they are still being counted
  /// @param waiting why it cannot go on now; empty if it can
  record Status(long done, long left, long failed, String waiting) {}

  /// Stores the work before the new policy is stored. If no [#begin] follows, a proxy takes it
  /// over, as from a worker that has died. Blocks.
  void reserve(ObjectPath bucket) throws InterruptedException;

  /// Starts the work over. Call it after the new policy is stored, also if that was the same
  /// before. Blocks.
  void begin(ObjectPath bucket) throws InterruptedException;

  /// Empty if nothing is left to do. Blocks for one small read.
  Optional<Status> progress(ObjectPath bucket) throws InterruptedException;
}
