package org.martlet.background.lifecycle;

import java.util.Optional;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.EventNotes;
import org.martlet.background.backend.Majorities;
import org.martlet.background.backend.Place;
import org.martlet.clusterclient.object.JudgedRemovals;
import org.martlet.common.event.EventKind;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.lifecycle.Rules;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand.Delete;
import org.martlet.common.protocol.JudgedState;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.work.AgedObjects.Aged;
import org.martlet.storageservice.container.ListingPart;

/// Removes single objects, if they have not changed since they were listed, and a rule still
/// selects them.
///
/// - Clocks: a removal has the midnight before the last one, or the next moment after the body. If
///   two devices remove the same object on the same day, both make the same tombstone.
final class DueObjects {
  private final Backends backends;
  private final EventNotes events;
  private final Majorities majorities;

  /// @param events makes the events of removals
  DueObjects(Backends backends, Majorities majorities, EventNotes events) {
    this.backends = backends;
    this.events = events;
    this.majorities = majorities;
  }

  /// Removes an object that a rule selects, if it is still the listed one.
  Outcome remove(RuledContainer container, Rules rules, Aged listed) throws ReplicaFault {
    return remove(
        container,
        listed.name(),
        head ->
            Days.of(head.data()) == listed.day()
                && rules
                    .end(listed.name(), head.sizeForRules(listed.size()), head.tags(), head.data())
                    .filter(end -> end.day() <= container.today())
                    .isPresent()
                && hasListedSize(container, rules, listed));
  }

  /// The row may have been that of an earlier body of the same day, and only rows have the size.
  private boolean hasListedSize(RuledContainer container, Rules rules, Aged listed)
      throws ReplicaFault {
    return rules.all().stream()
            .allMatch(
                rule -> rule.filter().greaterThan().isEmpty() && rule.filter().lessThan().isEmpty())
        || majorities
            .page(container.path(), ListingPart.first(1).withPrefix(listed.name()).query())
            .stream()
            .anyMatch(row -> row.name().equals(listed.name()) && row.size() == listed.size());
  }

  /// Decides by the state that a majority has shown.
  interface Judge {
    boolean isDue(ObjectHead current) throws ReplicaFault;
  }

  /// Removes the current version of an object.
  Outcome remove(RuledContainer container, String name, Judge judge) throws ReplicaFault {
    ObjectPath path = container.object(name);
    Place place = backends.place(path, container.policy());
    Optional<ObjectHead> agreed = majorities.head(place, container.versioning());
    if (agreed.isEmpty()) {
      return Outcome.LEFT;
    }
    ObjectHead head = agreed.get();
    if (!head.isLive() || !judge.isDue(head)) {
      return Outcome.STAYS;
    }
    Timestamp clock = Days.removal(head.data(), container.today());
    if (!clock.isAfter(head.madeCurrent())) {
      // A delete marker with this clock would hide nothing. Within two days the clock is later.
      return Outcome.STAYS;
    }
    if (container.owes(name, head)) {
      return Outcome.LEFT;
    }
    Versioning versioning = container.versioning();
    EventKind kind =
        versioning == Versioning.NEVER ? EventKind.EXPIRED : EventKind.EXPIRED_AND_HIDDEN;
    DeviceChange deletion = new Delete(versioning).at(clock).withEvent(events.of(kind, path));
    JudgedRemovals.Removal removal =
        container.removal(head, JudgedState.of(head, head, 0), deletion);
    if (versioning != Versioning.ON && !head.version().isNull()) {
      Optional<ObjectHead> older = majorities.head(place.of(VersionId.NULL));
      if (older.isEmpty()) {
        return Outcome.LEFT;
      }
      if (older.get().isLive()) {
        removal = removal.replacing(older.get());
      }
    }
    return Outcome.of(majorities.remove(place, removal));
  }
}
