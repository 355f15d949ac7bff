package org.martlet.replicator.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.replication.RecordClocks;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// Decides what to do with a device's handoff copies.
///
/// A copy is dropped only if every primary by our ring is also a primary by its own ring, and has
/// at least our state. The proof is either its clocks, if [RecordClocks#covers] ours, or its answer
/// to a push of exactly the sequence that is still here.
///
/// - Threads: any; immutable.
public final class HandoffRule {
  private final Ring ring;
  private final DeviceId self;
  private final Timestamp heldBefore;
  private final Predicate<RecordEntry> movedByRing;

  /// @param self the device that has the copies
  /// @param heldBefore now less the reclaim age. Live copies with older data are pushed only if a
  ///     primary knows the object: it may have been deleted, and the deletion forgotten, while this
  ///     device was away. A POST does not make a copy younger: it may have reached this copy when
  ///     all primaries had already forgotten the object
  /// @param movedByRing whether a change of the ring explains that no primary knows a record
  public HandoffRule(
      Ring ring, DeviceId self, Timestamp heldBefore, Predicate<RecordEntry> movedByRing) {
    this.ring = ring;
    this.self = self;
    this.heldBefore = heldBefore;
    this.movedByRing = movedByRing;
  }

  /// @param reports the latest report of each device, by its id in our ring; devices that are not
  ///     primaries are ignored
  public HandoffDecision decide(HandoffCopy copy, Map<DeviceId, PrimaryReport> reports) {
    RecordEntry listed = copy.listed();
    PartitionId partition = ring.partition(listed.hash());
    if (ring.isPrimary(partition, self)) {
      return new HandoffDecision.BelongsHere(listed.name());
    }
    if (!copy.isUnchanged()) {
      return new HandoffDecision.ListAgain(listed.name());
    }
    Findings findings = new Findings(listed);
    for (RingDevice primary : ring.primaries(partition)) {
      findings.add(primary.id(), reports.get(primary.id()));
    }
    return decide(copy, findings);
  }

  private HandoffDecision decide(HandoffCopy copy, Findings findings) {
    RecordEntry listed = copy.listed();
    boolean nobodyKnows =
        isPastReclaim(listed.clocks()) && !findings.known && !movedByRing.test(listed);
    if (isPastReclaim(listed.clocks()) && findings.deletedSince) {
      // One primary still has the tombstone, others may have forgotten it already, or will soon. If
      // we pushed the deleted object now, it could come back there. So nothing else of ours
      // matters.
      findings.behind.clear();
    }
    if (findings.bodyMissing) {
      return new HandoffDecision.SetAside(listed.name());
    }
    if (nobodyKnows && findings.reasons.isEmpty()) {
      return new HandoffDecision.Hold(listed.name());
    }
    if (!nobodyKnows && !findings.behind.isEmpty()) {
      return new HandoffDecision.Push(listed, findings.behind);
    }
    if (copy.listingDue()) {
      findings.reasons.add(new HandoffDecision.Reason.ListingDue());
    }
    return findings.reasons.isEmpty()
        ? new HandoffDecision.Drop(listed.name(), listed.sequence())
        : new HandoffDecision.Wait(listed.name(), findings.reasons);
  }

  private boolean isPastReclaim(RecordClocks clocks) {
    return !clocks.data().isForgettable() && heldBefore.isAfter(clocks.data().timestamp());
  }

  /// The summary of the primaries' reports.
  private static final class Findings {
    private final RecordEntry ours;
    private final Map<DeviceId, PushContent> behind = new TreeMap<>();
    private final List<HandoffDecision.Reason> reasons = new ArrayList<>();
    private boolean known;
    private boolean bodyMissing;
    private boolean deletedSince;

    Findings(RecordEntry ours) {
      this.ours = ours;
    }

    void add(DeviceId primary, @Nullable PrimaryReport report) {
      if (report == null) {
        reasons.add(new HandoffDecision.Reason.NoReport(primary));
        return;
      }
      switch (report) {
        case PrimaryReport.NotPrimary notPrimary ->
            reasons.add(new HandoffDecision.Reason.RingsDiffer(primary));
        case PrimaryReport.Lacks lacks -> behind.put(primary, PushContent.toNothing(ours.clocks()));
        case PrimaryReport.BodyMissing missing -> bodyMissing = true;
        case PrimaryReport.Holds holds -> addHolder(primary, holds.clocks(), false);
        case PrimaryReport.Merged merged ->
            addHolder(primary, merged.now(), merged.sequence() == ours.sequence());
      }
    }

    private void addHolder(DeviceId primary, RecordClocks clocks, boolean mergedOurs) {
      known = true;
      deletedSince |= clocks.data().deleted() && clocks.data().compareTo(ours.clocks().data()) > 0;
      boolean proven = clocks.covers(ours.clocks());
      boolean answered = mergedOurs && !ours.clocks().isAheadOf(clocks);
      if (!proven && !answered) {
        behind.put(primary, PushContent.to(clocks, ours.clocks()));
      }
    }
  }
}
