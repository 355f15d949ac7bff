package org.martlet.background.lifecycle;

import java.util.Optional;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Deletion;
import org.martlet.background.backend.EventNotes;
import org.martlet.background.backend.ObjectReader;
import org.martlet.background.backend.ObjectView;
import org.martlet.background.backend.Place;
import org.martlet.common.event.EventKind;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.lifecycle.RuleFilter;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.work.AgedObjects.Aged;

/// Removes old versions for good, and delete markers that hide nothing any more.
///
/// A listing may be late. If it lacks that a newer version was removed, an old one is current
/// again; if it lacks an old version, a delete marker hides it. So all replicas of the listing that
/// answer must say that the version is due, and those of the object which one is current.
final class DueVersions {
  private final Backends backends;
  private final EventNotes events;
  private final ObjectReader reader;
  private final Deletion deletion;

  /// @param events that removals leave
  DueVersions(Backends backends, EventNotes events) {
    this.backends = backends;
    this.events = events;
    this.reader = new ObjectReader(backends);
    this.deletion = new Deletion(backends);
  }

  /// Makes the indexes by age of all replicas of a container that answer.
  void prepare(RuledContainer container) throws ReplicaFault {
    for (RingDevice device : container.answering()) {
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
    for (RingDevice device : container.answering()) {
      if (!HttpAgedSource.isDue(backends, device, container.path(), wanted, listed)) {
        return Outcome.STAYS;
      }
    }
    ObjectPath path = container.object(listed.name());
    VersionId version = VersionId.parse(listed.version());
    Place place = backends.place(path, container.policy());
    ObjectView view = reader.readAll(place.of(version)).view();
    ObjectView current = reader.readAll(place).view();
    if (view.known() < place.majority() || current.known() < place.majority()) {
      return Outcome.LEFT;
    }
    Optional<Timestamp> written = view.written();
    // What was written without versioning may have been written again since it was listed.
    if (written.isEmpty() || Days.of(written.get()) > wanted.last() || !filter.takes(view.tags())) {
      return Outcome.STAYS;
    }
    boolean isMarker = wanted.part() == AgedSource.Part.MARKERS;
    if (isMarker ? !current.isOnly(written.get()) : current.has(written.get())) {
      return Outcome.STAYS;
    }
    if (Days.of(view.merged().registerClock(Register.DISPLACED)) > wanted.last()) {
      return Outcome.STAYS;
    }
    if (isMarker && container.owesMarker(listed.name(), written.get())) {
      return Outcome.STAYS;
    }
    if (container.owes(listed.name(), view)) {
      return Outcome.LEFT;
    }
    // A client may make an old version current again in the meantime.
    DeleteVersion command = new DeleteVersion(version, !isMarker, false, false);
    Timestamp clock = Days.removal(written.get(), container.today());
    Deletion.Result result =
        deletion.send(place, command.at(clock).withEvent(events.of(EventKind.EXPIRED, path)));
    if (result.isLocked()) {
      return Outcome.STAYS;
    }
    return result.gone() >= place.majority() ? Outcome.DONE : Outcome.LEFT;
  }
}
