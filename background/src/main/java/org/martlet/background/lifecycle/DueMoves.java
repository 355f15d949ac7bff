package org.martlet.background.lifecycle;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Majorities;
import org.martlet.background.backend.Place;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.lifecycle.Move;
import org.martlet.common.lifecycle.Rules;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.work.AgedObjects.Aged;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.Mover;

/// Moves single versions to another storage class, if they have not changed since they were listed,
/// and a rule still selects them. What rules are about to remove for good does not move.
final class DueMoves {
  /// A move streams a whole body, so a few of them use up the budget.
  static final int MAX_AT_ONCE = 4;

  private final Semaphore places = new Semaphore(MAX_AT_ONCE);
  private final Backends backends;
  private final Majorities majorities;
  private final ClassMover mover;

  DueMoves(Backends backends, Majorities majorities, ClassMover mover) {
    this.backends = backends;
    this.majorities = majorities;
    this.mover = mover;
  }

  /// Moves a current object to the coldest class that is due.
  Outcome moveCurrent(RuledContainer container, Rules rules, Aged listed) throws ReplicaFault {
    List<Move> due =
        rules.moves().stream()
            .filter(move -> move.transition().isOfCurrent())
            .filter(move -> move.transition().due(listed.day()) <= container.today())
            .toList();
    if (due.isEmpty()) {
      return Outcome.STAYS;
    }
    Place place = backends.place(container.object(listed.name()), container.policy());
    Optional<ObjectHead> agreed = majorities.head(place, container.versioning());
    if (agreed.isEmpty()) {
      return Outcome.LEFT;
    }
    Optional<ObjectHead> head =
        agreed.filter(ObjectHead::isLive).filter(live -> Days.of(live.data()) == listed.day());
    if (head.isEmpty()) {
      return Outcome.STAYS;
    }
    boolean goes =
        container.versioning() != Versioning.ON
            && head.get().version().isNull()
            && rules
                .end(
                    listed.name(),
                    head.get().sizeForRules(listed.size()),
                    head.get().tags(),
                    head.get().data())
                .filter(end -> end.day() <= container.today())
                .isPresent();
    return goes ? Outcome.STAYS : move(container, due, listed, head.get());
  }

  /// Moves an old version that a device has listed for this transition.
  Outcome moveNoncurrent(RuledContainer container, Rules rules, Move move, Aged listed)
      throws ReplicaFault {
    Place place = backends.place(container.object(listed.name()), container.policy());
    VersionId version = VersionId.parse(listed.version());
    Optional<ObjectHead> agreed = majorities.head(place.of(version));
    Optional<ObjectHead> current = majorities.head(place);
    if (agreed.isEmpty() || current.isEmpty()) {
      return Outcome.LEFT;
    }
    ObjectHead head = agreed.get();
    boolean isOld =
        head.isLive()
            && Days.of(head.data()) <= listed.day()
            && !current.get().data().equals(head.data());
    // A lock may keep a version for years after it is due.
    boolean goes = !version.isLockable() && expires(rules, listed, head, container.today());
    return isOld && !goes ? move(container, List.of(move), listed, head) : Outcome.STAYS;
  }

  /// Whether a rule removes an old version, however many newer ones there are.
  private static boolean expires(Rules rules, Aged listed, ObjectHead head, long today) {
    return rules.all().stream()
        .filter(
            rule ->
                rule.enabled()
                    && rule.filter().takes(listed.name(), head.sizeForRules(listed.size())))
        .filter(rule -> rule.filter().takes(head.tags()))
        .flatMap(rule -> rule.versions().stream())
        .anyMatch(old -> old.newer() == 0 && Days.due(listed.day(), old.days()) <= today);
  }

  private Outcome move(RuledContainer container, List<Move> due, Aged listed, ObjectHead head)
      throws ReplicaFault {

    String present = Attributes.storageClass(head.attributes());
    for (Move move : due) {
      if (move.takes(listed.name(), head.sizeForRules(listed.size()), head.tags(), present)) {
        return transition(container.object(listed.name()), head, move.storageClass());
      }
    }
    return Outcome.STAYS;
  }

  private Mover.Result inTurn(ObjectPath path, ObjectHead head, String storageClass)
      throws InterruptedException {
    places.acquire();
    try {
      return mover.transition(path, head, storageClass);
    } finally {
      places.release();
    }
  }

  private Outcome transition(ObjectPath path, ObjectHead head, String storageClass)
      throws ReplicaFault {
    try {
      return switch (inTurn(path, head, storageClass)) {
        case MOVED -> Outcome.DONE;
        case IN_PLACE, MISSING -> Outcome.STAYS;
        case DEVICES_AWAY -> Outcome.LEFT;
      };
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.RIVAL) {
        return Outcome.LEFT;
      }
      throw new ReplicaFault(
          ReplicaFault.Kind.UNAVAILABLE,
          "its transition to " + storageClass + ": " + failure.getMessage(),
          failure);
    } catch (InterruptedException e) {
      throw ReplicaFault.stopped(e);
    }
  }
}
