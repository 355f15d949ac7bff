package org.martlet.objectserver.volume;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.Timestamp;

/// A log entry that fails its checksums, but whose key and sequence are known.
///
/// @param envelope as it was written, if at most one of its bits is wrong; null for a gone entry
/// @param dataClock empty unless another clock of the envelope confirms it
public record DamagedEntry(
    RecordHeader header,
    RecordLocation at,
    @Nullable Envelope envelope,
    Optional<Timestamp> dataClock) {

  /// Whether all that the entry said is known.
  public boolean isCorrected() {
    return envelope != null || header.kind().isGone();
  }
}
