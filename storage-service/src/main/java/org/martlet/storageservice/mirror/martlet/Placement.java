package org.martlet.storageservice.mirror.martlet;

import java.util.Optional;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.mirror.NameRecords;
import org.martlet.storageservice.mirror.VersionState;

/// Finds the record that an offered state concerns at the destination, and translates the state
/// for it. It changes nothing.
///
/// A tombstone wins against its version for ever. So a version that may come back gets the next
/// free
/// record of the same date, and keeps its id as an imported one does.
///
/// - Source: `docs/adr/0077-the-way-back.md`.
///
/// @param life when the last bucket of this name was deleted
record Placement(NameRecords records, NamePast past, Offer.Terms terms, Timestamp life) {
  /// The most tombstones that one return passes. The pin leads past all earlier ones.
  private static final int MAX_STEPS = 16;

  /// @param head of the state's record
  record Placed(VersionState state, ObjectHead head) {}

  Placed place(VersionState offered) throws InterruptedException {
    Identity identity = Identity.of(offered);
    Identity.Twin twin = identity.find(this::look, past);
    for (int step = 0; step < MAX_STEPS && comesBack(offered, twin); step++) {
      Timestamp taken = twin.version().isNull() ? offered.place() : twin.version().moment();
      var next = new VersionId(ForeignClock.beside(taken, offered.version().isLockable()));
      twin = new Identity.Twin(next, look(next));
    }
    return new Placed(
        twin.version().equals(offered.version()) ? offered : translate(offered, identity, twin),
        twin.head());
  }

  private boolean comesBack(VersionState offered, Identity.Twin twin) {
    Timestamp removal = twin.head().data();
    return offered.exists()
        && terms.creates()
        && twin.head().isKnown()
        && !twin.exists()
        && !(twin.version().isNull() && offered.clock().ticks() > removal.ticks())
        && (terms.revives() || !removal.isAfter(life));
  }

  private static VersionState translate(
      VersionState offered, Identity identity, Identity.Twin twin) {
    Timestamp moment = twin.version().moment();
    Timestamp written = twin.version().isNull() ? twin.head().data() : moment;
    boolean isFirst = offered.exists() && offered.clock().equals(offered.place());
    return new VersionState(
        offered.kind(),
        moment,
        isFirst ? written : Timestamp.max(offered.clock(), moment),
        ForeignClock.is(moment) ? identity.id() : "",
        offered.content().map(content -> content.redated(offered.clock(), written)));
  }

  private ObjectHead look(VersionId version) throws InterruptedException {
    return records.lookForCopy(Optional.of(version));
  }
}
