package org.martlet.storageservice.mirror.martlet;

import java.time.InstantSource;
import java.util.Optional;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.mirror.NameRecords;
import org.martlet.storageservice.mirror.VersionState;

/// Holds an admitted offer against the records here. It changes nothing.
///
/// @param consents whether the bucket accepts removals
/// @param life when the last bucket of this name was deleted
record Appraisal(
    NameRecords records, Offer offer, boolean consents, Timestamp life, InstantSource clock) {
  /// @param mustBeCurrent whether to compare which version is current, in place of the version
  Receipt compare(boolean mustBeCurrent) throws InterruptedException {
    if (!mustBeCurrent) {
      Plan plan = plan(look(version()));
      return plan.steps().contains(Plan.Step.CREATE)
          ? new Receipt(Receipt.Kind.NEEDS_BODY, "")
          : plan.receipt();
    }
    ObjectHead current = records.lookForCopy(Optional.empty());
    boolean isSame =
        current.isLive() ? current.version().equals(version()) : offer.state().content().isEmpty();
    ObjectHead own = isSame ? current : look(version());
    // A version that is not here has a finding of its own.
    if (isSame || !(own.isLive() || own.isMarker())) {
      return Receipt.SAME;
    }
    boolean isBehind =
        offer
            .chosenAt()
            .isAfter(Timestamp.max(VersionState.placeOf(current), current.madeCurrent()));
    return new Receipt(
        isBehind ? Receipt.Kind.CHANGED : Receipt.Kind.AHEAD,
        current.isLive()
            ? "Another version is current at the destination."
            : "A delete marker hides it at the destination.");
  }

  Plan plan(ObjectHead head) throws InterruptedException {
    VersionState here = records.describe(version(), head);
    Plan plan = Plan.of(offer, here, consents, clock.instant());
    if (plan.receipt().kind() == Receipt.Kind.AHEAD
        && !here.exists()
        && !here.clock().isAfter(life)) {
      throw new Failure(
          Failure.Kind.INVALID,
          "An earlier bucket of the destination's name has left a tombstone for this version. Replicate to a bucket with another name.");
    }
    return plan;
  }

  private VersionId version() {
    return offer.state().version();
  }

  private ObjectHead look(VersionId version) throws InterruptedException {
    return records.lookForCopy(Optional.of(version));
  }
}
