package org.martlet.storageservice.mirror.martlet;

import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.mirror.VersionState;

/// What tells one site which of its records a version of the other site is. The two differ if an
/// import has copied the version, or if it has come back after its removal.
///
/// @param place zero for a tombstone
/// @param foreignId see [VersionState#foreignId]
record Identity(Timestamp moment, Timestamp place, String foreignId) {
  /// The id of a version `null` that has come back. In its own record, it would lose its date.
  private static final String FORMER_NULL = "former-null";

  /// A record of one site.
  record Twin(VersionId version, ObjectHead head) {
    boolean exists() {
      return head.isLive() || head.isMarker();
    }
  }

  /// Reads the record of a version.
  @FunctionalInterface
  interface Look {
    ObjectHead at(VersionId version) throws InterruptedException;
  }

  static Identity of(VersionState state) {
    return new Identity(
        state.moment(), state.exists() ? state.place() : Timestamp.ZERO, state.foreignId());
  }

  /// The id by which clients find it at both sites.
  String id() {
    if (!foreignId.isEmpty()) {
      return foreignId;
    }
    return new VersionId(moment).isNull() ? FORMER_NULL : moment.internal();
  }

  /// The record that has the version, has had it, or would get it.
  Twin find(Look look, NamePast past) throws InterruptedException {
    var version = new VersionId(moment);
    var own = new Twin(version, look.at(version));
    if (own.exists()) {
      return own;
    }
    VersionId other =
        past.named(id()).orElse(foreignId.equals(FORMER_NULL) ? VersionId.NULL : version);
    if (other.equals(version)) {
      return own;
    }
    var twin = new Twin(other, look.at(other));
    boolean isPinned = !other.isNull() && !other.toString().equals(id());
    return (isPinned || twin.head.isKnown()) && !isAnotherNull(twin) ? twin : own;
  }

  /// Of all versions, only `null` can be written again.
  private boolean isAnotherNull(Twin twin) {
    Timestamp written = twin.version.isNull() ? twin.head.data() : twin.version.moment();
    return id().equals(FORMER_NULL) && place.ticks() > 0 && place.ticks() != written.ticks();
  }
}
