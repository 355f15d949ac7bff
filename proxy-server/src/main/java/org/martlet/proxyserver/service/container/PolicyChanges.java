package org.martlet.proxyserver.service.container;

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

  /// Starts the work, or starts it over. Call it after the new policy is stored, also if that was
  /// the same before: a request that has failed in between can then be repeated. Blocks.
  void begin(ObjectPath bucket) throws InterruptedException;

  /// Notes that a body was stored with its record, because devices for its fragments were away.
  /// Call it after the write. Neither blocks nor fails.
  ///
  /// @param object an object or a part
  void leftWithRecord(ObjectPath object);

  /// Empty if nothing is left to do. Blocks for one small read.
  Optional<Status> progress(ObjectPath bucket) throws InterruptedException;
}
