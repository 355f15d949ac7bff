package org.martlet.background;

import java.util.Optional;
import org.martlet.background.backend.EventNotes;
import org.martlet.background.backend.Majorities;
import org.martlet.background.backend.Place;
import org.martlet.clusterclient.object.JudgedRemovals;
import org.martlet.common.event.EventKind;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.mirror.Replica;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand.Delete;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.JudgedState;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Versioning;

/// Carries out expiries that keep their version. If that is the current one, it gets a delete
/// marker. Then it loses the expiry: so no later pass finds it, and it is back for good if a client
/// removes the marker.
///
/// - Invariant: both changes depend only on the agreed state, so that devices which repeat each
///   other's work make the same records.
/// - Races: see [JudgedRemovals] for the marker. A client's POST wins against the second change.
/// - Source: `docs/adr/0046-expiry-keeps-versions.md`.
final class ExpiredVersions {
  private final Majorities majorities;
  private final EventNotes events;

  /// Tells whether an import or a mirror may still bring a successor of a version.
  @FunctionalInterface
  interface Sources {
    boolean mayReplace(ObjectHead version) throws ReplicaFault;
  }

  ExpiredVersions(Majorities majorities, EventNotes events) {
    this.majorities = majorities;
    this.events = events;
  }

  /// @param place of one version
  /// @param due the latest expiry to carry out, in seconds since the epoch
  void hide(Place place, long due, Sources sources, ServiceProgress progress) throws ReplicaFault {
    Optional<ObjectHead> agreed = majorities.head(place);
    Optional<ObjectHead> expired =
        agreed.filter(ObjectHead::isLive).filter(head -> head.hideAt() > 0 && head.hideAt() <= due);
    if (agreed.isEmpty()) {
      progress.left();
    } else if (expired.isPresent() && !waitsForSource(expired.get(), sources)) {
      if (isHidden(place, expired.get()) && endExpiry(place, expired.get())) {
        progress.done();
      } else {
        progress.left();
      }
    }
  }

  /// The source of a replica may have extended the expiry. It sends that, or its delete marker.
  private static boolean waitsForSource(ObjectHead version, Sources sources) throws ReplicaFault {
    return (leavesRoomForCopy(version) || Replica.of(version).isPresent())
        && sources.mayReplace(version);
  }

  /// Whether a majority has a delete marker or another version in front of this one.
  private boolean isHidden(Place place, ObjectHead version) throws ReplicaFault {
    Optional<ObjectHead> current = majorities.head(place.current());
    if (current.isEmpty() || !current.get().version().equals(version.version())) {
      return current.isPresent();
    }
    DeviceChange marker =
        new Delete(Versioning.ON)
            .at(markerClock(version))
            .withEvent(events.of(EventKind.EXPIRED_AND_HIDDEN, place.path()));
    JudgedState judged = JudgedState.of(version, current.get(), 0);
    return majorities.remove(
            place, new JudgedRemovals.Removal(version, judged, marker, Optional.empty()))
        == JudgedRemovals.Result.REMOVED;
  }

  /// An expiry that came with a copy is no client's deletion: the source's later versions go above
  /// its marker.
  private static Timestamp markerClock(ObjectHead version) {
    Timestamp at = Expirer.tombstoneClock(version.data(), version.hideAt());
    if (hasCopiedExpiry(version)) {
      return ForeignClock.above(ForeignClock.of(at.ticks(), 0, 0, false), version.data());
    }
    // Mirrors must tell it from the marker of a lifecycle rule.
    return Days.isOfRule(at) ? new Timestamp(at.ticks(), 1) : at;
  }

  /// Whether a later version of the source could come below the marker. A name that was hidden
  /// there already expires with its version's next second.
  private static boolean leavesRoomForCopy(ObjectHead version) {
    return hasCopiedExpiry(version)
        && version.hideAt() > version.data().toInstant().getEpochSecond() + 1;
  }

  private static boolean hasCopiedExpiry(ObjectHead version) {
    return ForeignClock.is(version.data()) && !version.metadata().isAfter(version.data());
  }

  private boolean endExpiry(Place place, ObjectHead version) throws ReplicaFault {
    return majorities.tell(place, version.withoutHideAt().at(version.metadata().nextTick()));
  }
}
