package org.martlet.jobs.restore;

import java.util.List;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.RowClocks;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.ListingPart;

/// What a restore needs of a bucket. It checks no user's rights.
///
/// - Errors: a `Failure`.
/// - Threads: any; blocks.
interface VersionedBucket {

  ObjectPath path();

  ContainerInfo info();

  /// See `Containers.allRows`.
  List<RowClocks> rows(ListingPart part, String afterVersion) throws InterruptedException;

  /// Takes a step, unless a write has a later clock. A repetition changes nothing.
  void change(RestoreOrder order, RestoreStep step, Timestamp clock) throws InterruptedException;

  void setLifecyclePaused(boolean isPaused) throws InterruptedException;
}
