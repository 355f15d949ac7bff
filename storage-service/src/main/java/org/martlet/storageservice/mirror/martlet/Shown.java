package org.martlet.storageservice.mirror.martlet;

import java.util.Optional;
import org.martlet.common.model.Timestamp;
import org.martlet.storageservice.mirror.VersionState;

/// What is current at the destination.
///
/// @param current empty if the name has no version
/// @param chosenAt when a version was last made current there; otherwise zero
/// @param offered what it has of the offered version
/// @param from the id of the bucket that the current version has come from, if it is a replica with
///     a body
record Shown(
    Optional<Identity> current,
    boolean isLive,
    Timestamp chosenAt,
    VersionState.Kind offered,
    Optional<String> from) {
  /// When it became current.
  Timestamp since() {
    return Timestamp.max(chosenAt, current.map(Identity::place).orElse(Timestamp.ZERO));
  }

  boolean lacksOffered() {
    return offered == VersionState.Kind.NONE || offered == VersionState.Kind.REMOVED;
  }
}
