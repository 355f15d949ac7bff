package org.martlet.storageservice.object;

import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.Budget;
import org.martlet.common.protocol.VersionId;

/// Moves stored bodies between policies, in place and without keys. An object from a multipart
/// upload moves with its parts.
///
/// - Errors: a [org.martlet.storageservice.container.Failure]; `RIVAL` if the version has
///   changed meanwhile. The object stays readable, and the call may be repeated.
/// - Threads: any; blocks.
public interface Mover {
  /// What was found.
  enum Result {
    MOVED,
    IN_PLACE,
    /// Too few devices can take fragments now. What has not moved yet stays where it is.
    DEVICES_AWAY,
    /// The version is gone, or has another body than the one that was meant.
    MISSING
  }

  /// Brings a version to where its class and its bucket want it now.
  ///
  /// @param budget pays for the bytes of the body
  Result settle(ObjectPath path, VersionId version, Budget budget) throws InterruptedException;

  /// Gives a version another class, and brings it there.
  ///
  /// @param written the data timestamp of the body that is meant
  /// @param storageClass empty for `STANDARD`
  Result transition(
      ObjectPath path,
      VersionId version,
      Timestamp written,
      Optional<String> storageClass,
      Budget budget)
      throws InterruptedException;
}
