package org.martlet.common.device;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.martlet.common.model.Timestamp;

/// What a node knows about the imports and mirrors for which deletions must be remembered. An old
/// reading is safe: a hold that it lacks has begun after it.
///
/// - Source: `docs/internals/tombstones.md`.
///
/// @param readAt when the reading began
/// @param heldSince the earliest hold
public record Horizon(Instant readAt, Optional<Instant> heldSince) {
  /// Before the first reading.
  public static final Horizon UNKNOWN = new Horizon(Instant.EPOCH, Optional.empty());

  /// Deletions from before this moment may be forgotten.
  public Timestamp lapsedBefore(Instant now, Duration reclaimAge) {
    Instant aged = Comparators.min(now, heldSince.orElse(now)).minus(reclaimAge);
    Instant limit = Comparators.min(aged, readAt).minus(RejoinRule.clockMargin(reclaimAge));
    return Timestamp.of(Comparators.max(limit, Instant.EPOCH));
  }

  /// Whether an import or a mirror may have written records lately.
  public boolean mayBeHeld() {
    return heldSince.isPresent() || equals(UNKNOWN);
  }
}
