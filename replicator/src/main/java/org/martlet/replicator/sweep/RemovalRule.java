package org.martlet.replicator.sweep;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.martlet.common.fragment.BodyReferences.Verdict;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// Decides what the responses of a record's primaries mean for a body. Pure.
///
/// - Source: `docs/internals/erasure-removal.md`.
record RemovalRule(Duration reclaimAge) {
  /// What one primary has said.
  ///
  /// @param since when its disk became a device
  record Testimony(Verdict verdict, Instant since) {}

  /// @param ring of the record, with no data moving
  /// @param heard lacks the devices that have not responded
  Finding judge(Suspect suspect, Ring ring, Map<RingDevice, Testimony> heard, Instant now) {
    if (isNamed(heard)) {
      return Finding.Kept.NAMED;
    }
    Hasher fingerprint =
        Hashing.sipHash24()
            .newHasher()
            .putUnencodedChars(suspect.name().toString())
            .putLong(ring.version());
    boolean witnessed = false;
    for (RingDevice primary : ring.primaries(ring.partition(suspect.name().hash()))) {
      Testimony said = heard.get(primary);
      if (said == null || said.verdict() != Verdict.DENIED) {
        return Finding.Kept.IN_DOUBT;
      }
      witnessed |= suspect.note().isPresent() || isWitness(said, suspect, now);
      fingerprint.putInt(primary.id().value()).putLong(said.since().toEpochMilli());
    }
    return witnessed ? new Finding.Denied(fingerprint.hash().asLong()) : Finding.Kept.IN_DOUBT;
  }

  static boolean isNamed(Map<RingDevice, Testimony> heard) {
    return heard.values().stream().anyMatch(said -> said.verdict() == Verdict.NAMED);
  }

  /// Empty disks in the place of all primaries deny everything. So one disk must be older than the
  /// body, or so old that the disk before it cannot come back.
  private boolean isWitness(Testimony said, Suspect suspect, Instant now) {
    return said.since().isBefore(suspect.commitBy()) || said.since().plus(reclaimAge).isBefore(now);
  }
}
