package org.martlet.background;

import java.util.List;
import java.util.Optional;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Deletion;
import org.martlet.background.backend.EventNotes;
import org.martlet.background.backend.ObjectReader;
import org.martlet.background.backend.ObjectView;
import org.martlet.background.backend.Place;
import org.martlet.background.backend.ReplicaState;
import org.martlet.common.event.EventKind;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.mirror.Replica;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand.Delete;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Versioning;

/// Carries out expiries that keep their version. If that is the current one, it gets a delete
/// marker. Then it loses the expiry: so no later pass finds it, and it is back for good if a client
/// removes the marker.
///
/// - Invariant: both changes depend only on the merged state, so that devices which repeat each
///   other's work make the same records.
/// - Races: every later change by a client has a later clock, and wins.
/// - Source: `docs/adr/0046-expiry-keeps-versions.md`.
final class ExpiredVersions {
  private final Backends backends;
  private final EventNotes events;
  private final ObjectReader reader;
  private final Deletion deletion;

  /// Tells whether an import or a mirror may still bring a successor of a version.
  @FunctionalInterface
  interface Sources {
    boolean mayReplace(ObjectHead version) throws ReplicaFault;
  }

  ExpiredVersions(Backends backends, EventNotes events) {
    this.backends = backends;
    this.events = events;
    this.reader = new ObjectReader(backends);
    this.deletion = new Deletion(backends);
  }

  /// @param place of one version
  /// @param due the latest expiry to carry out, in seconds since the epoch
  void hide(Place place, long due, Sources sources, ServiceProgress progress) throws ReplicaFault {
    ObjectView view = reader.readAll(place).view();
    Optional<ObjectHead> expired =
        view.live().filter(head -> head.hideAt() > 0 && head.hideAt() <= due);
    if (view.known() < place.majority()) {
      progress.left();
    } else if (expired.isPresent() && !waitsForSource(expired.get(), sources)) {
      if (isHidden(place, expired.get()) && endExpiry(place, view, expired.get())) {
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

  /// Whether a majority has a delete marker or another version in front of this one. The marker
  /// would hide a newer version, too, so it waits until the replicas agree on the current one.
  private boolean isHidden(Place place, ObjectHead version) throws ReplicaFault {
    Place name = backends.place(place.path(), place.policy());
    Timestamp at = markerClock(version);
    List<ObjectHead> known =
        reader.readAll(name).view().heads().filter(ObjectHead::isKnown).toList();
    long others = known.stream().filter(head -> !isVersionOrMarker(head, version, at)).count();
    if (known.size() < place.majority() || others > 0) {
      return others >= place.majority() && others == known.size();
    }
    Optional<String> event = events.of(EventKind.EXPIRED_AND_HIDDEN, place.path());
    Deletion.Result result = deletion.send(name, new Delete(Versioning.ON).at(at).withEvent(event));
    // A device refuses a marker that it has, or that a client has removed.
    return result.gone() + result.conflicts() >= place.majority();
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

  private static boolean isVersionOrMarker(ObjectHead current, ObjectHead version, Timestamp at) {
    return current.isMarker()
        ? current.data().equals(at)
        : current.version().equals(version.version());
  }

  /// Replication brings the change to the primaries that miss it.
  private boolean endExpiry(Place place, ObjectView view, ObjectHead version) throws ReplicaFault {
    DeviceChange change = version.withoutHideAt().at(version.metadata().nextTick());
    boolean isTaken = false;
    for (ReplicaState state : view.states()) {
      if (state.head().isLive() && place.primaries().contains(state.device())) {
        isTaken |= backends.change(state.device(), place, change).isSuccess();
      }
    }
    return isTaken;
  }
}
