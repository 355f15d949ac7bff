package org.martlet.storageservice.copy;

import java.util.Optional;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.SourceFault;

/// One name of a bucket that is being imported. A majority answers each question.
///
/// - Errors: a [Failure]; a change that has failed may still happen.
interface LocalName {
  /// A record of the name.
  ///
  /// @param isTouched whether a client has changed its metadata, tags, ACL or locks
  /// @param origin of a body that is a copy: its [SourceClocks#origin]; otherwise empty
  /// @param chosenAt when a version of the name was last made current; or zero
  record Held(Kind kind, Timestamp clock, boolean isTouched, String origin, Timestamp chosenAt) {
    static final Held NOTHING = new Held(Kind.NOTHING, Timestamp.ZERO, false, "", Timestamp.ZERO);

    enum Kind {
      /// Also the tombstone of a removed leftover, or of an earlier bucket; then it has a clock.
      NOTHING,
      BODY,
      MARKER,
      TOMBSTONE
    }

    /// Whether a client has written or changed it.
    boolean isOfClient() {
      return kind != Kind.NOTHING
          && (kind == Kind.TOMBSTONE || isTouched || !ForeignClock.is(clock));
    }

    boolean isChosenByClient() {
      return chosenAt.ticks() > 0 && !ForeignClock.is(chosenAt);
    }

    /// Whether it is a body from the source, whatever a client has set on it.
    boolean isCopy() {
      return kind == Kind.BODY && ForeignClock.is(clock);
    }

    /// Whether it is a body or a delete marker that a client has written.
    boolean isVersionOfClient() {
      return (kind == Kind.BODY || kind == Kind.MARKER) && !ForeignClock.is(clock);
    }
  }

  Held current() throws InterruptedException;

  Held look(VersionId version) throws InterruptedException;

  /// The oldest listed version, other than `null`, that is no copy.
  Optional<Timestamp> oldestOfClients() throws InterruptedException;

  /// See [org.martlet.storageservice.object.ForeignWrites#barrier].
  Timestamp barrier(Timestamp above) throws InterruptedException;

  Optional<Timestamp> pinned(String id) throws InterruptedException;

  /// @return this clock, unless the version has a pin already
  Timestamp pin(String id, Timestamp clock) throws InterruptedException;

  /// Fetches a version or delete marker from the source, and stores it.
  ///
  /// @param replaces whether it takes the place of an earlier copy
  Copied store(ListedVersion version, Timestamp clock, boolean replaces)
      throws SourceFault, InterruptedException;

  /// Makes the version `null` a delete marker.
  void hide(Timestamp clock) throws InterruptedException;

  void choose(VersionId version, Timestamp clock) throws InterruptedException;
}
