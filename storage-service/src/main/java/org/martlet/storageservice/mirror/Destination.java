package org.martlet.storageservice.mirror;

import java.util.Optional;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.Upstream;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.Caller;

/// Sends to one kind of store.
///
/// - Errors: a [SourceFault] if the destination takes nothing of this mirror now; a `Failure` if
///   this subject, or this cluster, needs another attempt.
/// - Threads: any; blocks.
public interface Destination {
  /// Checks and prepares the destination, before a mirror is stored, changed or resynced.
  ///
  /// @return its [Mirror#targetId]
  /// @throws org.martlet.storageservice.container.Failure `INVALID` if the destination does not fit
  default String open(Caller caller, ObjectPath bucket, Mirror mirror)
      throws SourceFault, InterruptedException {
    return "";
  }

  /// Asks the destination to keep its tombstones from this clock on.
  default void hold(
      Caller caller, ObjectPath bucket, Mirror mirror, Timestamp since, Optional<Upstream> upstream)
      throws SourceFault, InterruptedException {}

  /// Tells the destination that the mirror has ended, or is broken.
  default void release(Caller caller, ObjectPath bucket, Mirror mirror)
      throws SourceFault, InterruptedException {}

  /// Gives the destination the state that a majority shows now.
  Sent send(Caller caller, Subject subject) throws SourceFault, InterruptedException;

  /// Changes nothing that clients have written.
  Compared compare(Caller caller, Subject subject) throws SourceFault, InterruptedException;

  /// Goes through one page of what the destination lists.
  ///
  /// @param after empty, or the [Surplus#next] of the previous page
  default Surplus surplus(Caller caller, ObjectPath bucket, Mirror mirror, String after)
      throws SourceFault, InterruptedException {
    return Surplus.unasked("This kind of destination is not listed.");
  }
}
