package org.martlet.replicator.sweep;

import com.google.common.collect.Sets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.fragment.BodyReferences;
import org.martlet.common.fragment.BodyReferences.Question;
import org.martlet.common.fragment.BodyReferences.Verdict;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// One round of questions about one body.
///
/// @param ring of the record, with no data moving on this node
/// @param handover present if it was complete before the first question
/// @param heard lacks the devices that have not responded
record Hearing(
    Suspect suspect,
    Ring ring,
    Optional<HandoverProof> handover,
    Map<RingDevice, Testimony> heard) {
  /// What one primary has said.
  ///
  /// @param since when its disk became a device
  /// @param ringAge how long it has had its ring
  record Testimony(Verdict verdict, Instant since, Duration ringAge) {
    static List<Testimony> of(BodyReferences.Answer answer) {
      return answer.verdicts().stream()
          .map(verdict -> new Testimony(verdict, answer.deviceSince(), answer.ringAge()))
          .toList();
    }
  }

  List<RingDevice> primaries() {
    return ring.primaries(ring.partition(suspect.name().hash()));
  }

  /// The other devices that may have the record. They can name a body, but never deny it.
  Set<RingDevice> holders() {
    return Sets.difference(
        handover.map(HandoverProof::holders).orElse(Set.of()), Set.copyOf(primaries()));
  }

  Question question() {
    return suspect.question(primaries().size());
  }

  boolean isNamed() {
    return count(Verdict.NAMED) > 0;
  }

  boolean wasSeenReplaced() {
    return count(Verdict.REPLACED) > 0;
  }

  /// Whether a majority has seen the record replaced. A copy of it that is still on its way from an
  /// earlier primary then loses every merge. The note must still be there: a repeated write can
  /// leave two versions with one body, and the note of the first is then taken.
  boolean isReplaced() {
    return suspect.note().isPresent() && count(Verdict.REPLACED) > primaries().size() / 2;
  }

  /// Whether all records were handed over after the primaries got their rings. This node may have
  /// missed a ring that came and went.
  boolean isHandedOver() {
    return handover.isPresent()
        && heard.keySet().containsAll(holders())
        && heard.values().stream()
            .allMatch(said -> said.ringAge().compareTo(handover.get().age()) >= 0);
  }

  private long count(Verdict verdict) {
    return heard.values().stream().filter(said -> said.verdict() == verdict).count();
  }
}
