package org.martlet.storageservice.mirror.martlet;

import java.time.InstantSource;
import java.util.Optional;
import org.martlet.common.mirror.Replica;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.mirror.NameRecords;
import org.martlet.storageservice.mirror.VersionState;

/// Holds an admitted offer against the records here. It changes nothing.
///
/// @param offered the version as its source knows it
/// @param offer in terms of the records here
/// @param head of its record, at the beginning
/// @param consents whether the bucket accepts removals
record Appraisal(
    NameRecords records,
    NamePast past,
    Identity offered,
    Offer offer,
    ObjectHead head,
    boolean consents,
    InstantSource clock) {
  /// @param life when the last bucket of this name was deleted
  static Appraisal of(
      NameRecords records,
      NamePast past,
      Offer sent,
      boolean consents,
      Timestamp life,
      InstantSource clock)
      throws InterruptedException {
    var placement = new Placement(records, past, sent.terms(), life);
    Placement.Placed placed = placement.place(sent.state());
    Offer offer = sent.with(placed.state());
    if (sent.hiddenBy().isPresent()) {
      offer = offer.behind(placement.place(sent.hiddenBy().get()).state());
    }
    return new Appraisal(
        records, past, Identity.of(sent.state()), offer, placed.head(), consents, clock);
  }

  /// @param mustBeCurrent whether to compare which version is current, in place of the version
  Receipt compare(boolean mustBeCurrent) throws InterruptedException {
    if (!mustBeCurrent) {
      Plan plan = plan(head);
      return plan.steps().contains(Plan.Step.CREATE)
          ? new Receipt(Receipt.Kind.NEEDS_BODY, "")
          : plan.receipt();
    }
    ObjectHead current = records.lookForCopy(Optional.empty());
    // A version that is not here has a finding of its own.
    boolean isSame = showsSame(current) || !Sighting.exists(head);
    return (isSame ? Receipt.SAME : Receipt.CHANGED).with(shown(current));
  }

  /// Whether clients get the same here as at the source, where the offered version is current.
  private boolean showsSame(ObjectHead current) {
    return current.isLive()
        ? current.version().equals(version())
        : offer.state().content().isEmpty();
  }

  Shown shown(ObjectHead current) throws InterruptedException {
    Optional<Identity> identity = Optional.empty();
    if (Sighting.exists(current)) {
      String foreignId =
          current.isMarker()
              ? records.describe(current.version(), current).foreignId()
              : current.foreignId().orElse("");
      identity =
          Optional.of(
              new Identity(current.version().moment(), VersionState.placeOf(current), foreignId));
    }
    return new Shown(
        identity,
        current.isLive(),
        current.madeCurrent(),
        VersionState.kindOf(head),
        Replica.of(current).map(Replica::from));
  }

  Plan plan(ObjectHead now) throws InterruptedException {
    return Plan.of(offer, records.describe(version(), now), consents, clock.instant());
  }

  private VersionId version() {
    return offer.state().version();
  }
}
