package org.martlet.replicator.plan;

import java.util.List;
import java.util.Map;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.RecordName;
import org.martlet.common.replication.RecordEntry;

/// The decision about a handoff copy, from what its primaries have reported so far.
public sealed interface HandoffDecision {

  /// All primaries have it: drop it, if it still has this sequence when the drop is committed.
  record Drop(RecordName name, long sequence) implements HandoffDecision {}

  /// Push it to primaries that lack it, or may lack it, and decide again with their answers.
  ///
  /// @param to at least one
  record Push(RecordEntry copy, Map<DeviceId, PushContent> to) implements HandoffDecision {
    public Push {
      to = Map.copyOf(to);
    }
  }

  /// Keep it until this has changed.
  ///
  /// @param reasons at least one
  record Wait(RecordName name, List<Reason> reasons) implements HandoffDecision {
    public Wait {
      reasons = List.copyOf(reasons);
    }
  }

  /// Keep it and report it: it is older than any tombstone that is kept, and no primary knows it. A
  /// push could bring back a deleted object.
  record Hold(RecordName name) implements HandoffDecision {}

  /// Keep it, but do not wait for it: its coded body is missing.
  record SetAside(RecordName name) implements HandoffDecision {}

  /// It has changed or disappeared since it was listed, so the reports of the primaries are of no
  /// use.
  record ListAgain(RecordName name) implements HandoffDecision {}

  /// By the ring, this device is a primary, so this is not a handoff copy.
  record BelongsHere(RecordName name) implements HandoffDecision {}

  /// The reason why a copy waits.
  sealed interface Reason {

    /// A primary has not answered.
    record NoReport(DeviceId primary) implements Reason {}

    /// According to its own ring, the device is not a primary.
    record RingsDiffer(DeviceId primary) implements Reason {}

    /// A listing still needs an update.
    record ListingDue() implements Reason {}
  }
}
