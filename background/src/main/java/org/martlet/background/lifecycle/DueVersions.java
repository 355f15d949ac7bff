package org.martlet.background.lifecycle;

import java.util.Optional;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.EventNotes;
import org.martlet.background.backend.Majorities;
import org.martlet.background.backend.Place;
import org.martlet.common.event.EventKind;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.lifecycle.RuleFilter;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.JudgedState;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.work.AgedObjects.Aged;

/// Removes old versions for good, and delete markers that hide nothing any more.
///
/// A listing may be late. If it lacks that a newer version was removed, an old one is current
/// again; if it lacks an old version, a delete marker hides it. So all replicas of the listing that
/// answer must say that the version is due, after a majority of the object has shown which one is
/// current.
final class DueVersions {
  private final Backends backends;
  private final EventNotes events;
  private final Majorities majorities;

  /// @param events that removals leave
  DueVersions(Backends backends, Majorities majorities, EventNotes events) {
    this.backends = backends;
    this.events = events;
    this.majorities = majorities;
  }

  /// Makes the indexes by age of all replicas of a container that answer.
  void prepare(RuledContainer container) throws ReplicaFault {
    for (RingDevice device : container.present().holders()) {
      while (!HttpAgedSource.index(backends, device, container.path())) {
        // It goes on where it was.
      }
    }
  }

  /// Removes what a device listed, if it is still due.
  ///
  /// @param filter of the rule
  /// @param wanted what the device was asked for
  Outcome remove(RuledContainer container, RuleFilter filter, AgedSource.Wanted wanted, Aged listed)
      throws ReplicaFault {
    ObjectPath path = container.object(listed.name());
    VersionId version = VersionId.parse(listed.version());
    Place place = backends.place(path, container.policy());
    Optional<ObjectHead> agreed = majorities.head(place.of(version));
    Optional<ObjectHead> current = majorities.head(place);
    if (agreed.isEmpty() || current.isEmpty()) {
      return Outcome.LEFT;
    }
    ObjectHead head = agreed.get();
    // What was written without versioning may have been written again since it was listed.
    if (!(head.isLive() || head.isMarker())
        || Days.of(head.data()) > wanted.last()
        || !filter.takes(listed.name(), head.sizeForRules(listed.size()))
        || !filter.takes(head.tags())) {
      return Outcome.STAYS;
    }
    boolean isMarker = wanted.part() == AgedSource.Part.MARKERS;
    if (isMarker != current.get().data().equals(head.data()) || (isMarker && head.isLive())) {
      return Outcome.STAYS;
    }
    if (Days.of(head.registerClock(Register.DISPLACED)) > wanted.last()) {
      return Outcome.STAYS;
    }
    if (head.isMarker() && container.owesMarker(listed.name(), head.data())) {
      return Outcome.STAYS;
    }
    for (RingDevice device : container.present().holders()) {
      if (!HttpAgedSource.isDue(backends, device, container.path(), wanted, listed)) {
        return Outcome.STAYS;
      }
    }
    if (container.owes(listed.name(), head)) {
      return Outcome.LEFT;
    }
    // Devices check the judged state before the commit, and during it that the version is older.
    DeviceChange deletion =
        new DeleteVersion(version, !isMarker, false, false)
            .at(Days.removal(head.data(), container.today()))
            .withEvent(events.of(EventKind.EXPIRED, path));
    JudgedState judged = JudgedState.of(head, current.get(), wanted.newer());
    return Outcome.of(majorities.remove(place, container.removal(head, judged, deletion)));
  }
}
