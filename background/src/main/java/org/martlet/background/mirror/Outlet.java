package org.martlet.background.mirror;

import java.util.Optional;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.QueueId;
import org.martlet.jobs.mirror.MirrorPace;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Subject;

/// What the queues need of the storage service.
///
/// - Errors: a `Failure`.
/// - Threads: any; blocks.
interface Outlet {
  /// Empty if it has ended, or is broken.
  Optional<Mirror> find(ObjectPath bucket, QueueId queue);

  /// This node's share of what an operator has set for a mirror.
  MirrorPace pace(ObjectPath bucket, Mirror mirror) throws InterruptedException;

  /// A lasting refusal is on record when this returns.
  Sent send(Subject subject) throws SourceFault, InterruptedException;

  /// Asks, durably, for a walk over the mirror's bucket.
  void reportGap(QueueId queue) throws InterruptedException;
}
