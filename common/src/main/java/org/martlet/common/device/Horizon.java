package org.martlet.common.device;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableSortedMap;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.Timestamp;

/// What a node knows about the imports and mirrors for which deletions must be remembered. An old
/// reading is safe: a hold that it lacks has begun after it.
///
/// - Source: `docs/internals/tombstones.md`.
///
/// @param readAt when the reading began
/// @param heldSince the earliest hold
/// @param holds the earliest hold on each container that has one, by the hash of the container
public record Horizon(
    Instant readAt, Optional<Instant> heldSince, NavigableMap<ObjectHash, Instant> holds) {
  /// Before the first reading.
  public static final Horizon UNKNOWN = of(Instant.EPOCH, Map.of());

  public static Horizon of(Instant readAt, Map<ObjectHash, Instant> holds) {
    return new Horizon(
        readAt, holds.values().stream().min(Instant::compareTo), ImmutableSortedMap.copyOf(holds));
  }

  /// Under this hold, or without one, deletions from before the result may be forgotten.
  public Timestamp lapsedBefore(Instant now, Duration reclaimAge, Optional<Instant> heldSince) {
    Instant aged = Comparators.min(now, heldSince.orElse(now)).minus(reclaimAge);
    Instant limit = Comparators.min(aged, readAt).minus(RejoinRule.clockMargin(reclaimAge));
    return Timestamp.of(Comparators.max(limit, Instant.EPOCH));
  }

  /// Whether an import or a mirror may have written records lately.
  public boolean mayBeHeld() {
    return heldSince.isPresent() || equals(UNKNOWN);
  }
}
