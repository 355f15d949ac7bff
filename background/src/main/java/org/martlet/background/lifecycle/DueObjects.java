package org.martlet.background.lifecycle;

import java.util.Optional;
import java.util.function.BiPredicate;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Deletion;
import org.martlet.background.backend.EventNotes;
import org.martlet.background.backend.ObjectReader;
import org.martlet.background.backend.ObjectView;
import org.martlet.background.backend.Place;
import org.martlet.common.event.EventKind;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.lifecycle.Rules;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.DeviceCommand.Delete;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.work.AgedObjects.Aged;

/// Removes single objects, if they have not changed since they were listed, and a rule still
/// selects them.
///
/// - Races: a removal chooses its own clock: the midnight before the last one, or the next moment
///   after the body. All writes of clients in the meantime are newer, and stay. If two devices
///   remove the same object on the same day, both make the same tombstone.
final class DueObjects {
  private final Backends backends;
  private final EventNotes events;
  private final ObjectReader reader;
  private final Deletion deletion;

  /// @param events makes the events of removals
  DueObjects(Backends backends, EventNotes events) {
    this.backends = backends;
    this.events = events;
    this.reader = new ObjectReader(backends);
    this.deletion = new Deletion(backends);
  }

  /// Removes an object that a rule selects, if it is still the listed one.
  Outcome remove(RuledContainer container, Rules rules, Aged listed) throws ReplicaFault {
    return remove(
        container,
        listed.name(),
        (view, data) ->
            Days.of(data) == listed.day()
                && rules
                    .end(listed.name(), listed.size(), view.tags(), data)
                    .filter(end -> end.day() <= container.today())
                    .isPresent());
  }

  /// Removes the current version of an object.
  ///
  /// @param isDue decides from the merged state of the replicas and the clock of the body
  Outcome remove(RuledContainer container, String name, BiPredicate<ObjectView, Timestamp> isDue)
      throws ReplicaFault {
    ObjectPath path = container.object(name);
    Place place = backends.place(path, container.policy());
    ObjectView view = reader.readAll(place).view();
    if (view.known() < place.majority()) {
      return Outcome.LEFT;
    }
    Optional<Timestamp> data = view.live().map(ObjectHead::data);
    if (data.isEmpty() || !isDue.test(view, data.get())) {
      return Outcome.STAYS;
    }
    Timestamp clock = Days.removal(data.get(), container.today());
    if (!clock.isAfter(view.merged().madeCurrent())) {
      // A delete marker with this clock would hide nothing. Within two days the clock is later.
      return Outcome.STAYS;
    }
    if (container.owes(name, view)) {
      return Outcome.LEFT;
    }
    Versioning versioning = container.versioning();
    EventKind kind =
        versioning == Versioning.NEVER ? EventKind.EXPIRED : EventKind.EXPIRED_AND_HIDDEN;
    Deletion.Result result =
        deletion.send(place, new Delete(versioning).at(clock).withEvent(events.of(kind, path)));
    return result.gone() >= place.majority() ? Outcome.DONE : Outcome.LEFT;
  }
}
