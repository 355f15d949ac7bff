package org.martlet.replicator.sweep;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.time.Duration;
import java.time.Instant;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.sweep.Hearing.Testimony;

/// Decides what the responses of a record's primaries mean for a body. Pure.
///
/// - Source: `docs/internals/erasure-removal.md`.
record RemovalRule(Duration reclaimAge) {
  Finding judge(Hearing hearing, Instant now) {
    if (hearing.isNamed()) {
      return Finding.Kept.NAMED;
    }
    Suspect suspect = hearing.suspect();
    Hasher fingerprint =
        Hashing.sipHash24()
            .newHasher()
            .putUnencodedChars(suspect.name().toString())
            .putLong(hearing.ring().version());
    boolean witnessed = false;
    for (RingDevice primary : hearing.primaries()) {
      Testimony said = hearing.heard().get(primary);
      if (said == null || !said.verdict().denies()) {
        return Finding.Kept.IN_DOUBT;
      }
      witnessed |= suspect.note().isPresent() || isWitness(said, suspect, now);
      fingerprint.putInt(primary.id().value()).putLong(said.since().toEpochMilli());
    }
    if (!witnessed) {
      return Finding.Kept.IN_DOUBT;
    }
    return hearing.isReplaced() || hearing.isHandedOver()
        ? new Finding.Denied(fingerprint.hash().asLong(), hearing.wasSeenReplaced())
        : Finding.Kept.UNPROVEN;
  }

  /// Empty disks in the place of all primaries deny everything. So one disk must be older than the
  /// body, or so old that the disk before it cannot come back.
  private boolean isWitness(Testimony said, Suspect suspect, Instant now) {
    return said.since().isBefore(suspect.commitBy()) || said.since().plus(reclaimAge).isBefore(now);
  }
}
