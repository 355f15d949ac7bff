package org.martlet.replicator.sweep;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.martlet.common.fragment.BodyReferences.Question;
import org.martlet.common.fragment.BodyReferences.Verdict;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// One round of questions about one body.
///
/// @param ring of the record, with no data moving on this node
/// @param isHandedOver whether the ring's [HandoverProof] was complete before the first question
/// @param heard lacks the primaries that have not responded
record Hearing(Suspect suspect, Ring ring, boolean isHandedOver, Map<RingDevice, Testimony> heard) {
  /// What one primary has said.
  ///
  /// @param since when its disk became a device
  record Testimony(Verdict verdict, Instant since) {}

  List<RingDevice> primaries() {
    return ring.primaries(ring.partition(suspect.name().hash()));
  }

  Question question() {
    return suspect.question(primaries().size());
  }

  boolean isNamed() {
    return count(Verdict.NAMED) > 0;
  }

  /// Whether a majority has seen the record replaced. A copy of it that is still on its way from an
  /// earlier primary then loses every merge.
  boolean isReplaced() {
    return count(Verdict.REPLACED) > primaries().size() / 2;
  }

  private long count(Verdict verdict) {
    return heard.values().stream().filter(said -> said.verdict() == verdict).count();
  }
}
