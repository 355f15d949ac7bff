package org.martlet.common.mirror;

import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// How far a mirror is.
///
/// - Shape: as JSON, `docs/reference/status.md`.
///
/// @param bucket `ACCOUNT/BUCKET`
/// @param remote the operator's remote; empty if a tenant has chosen the destination
/// @param completeUntil a walk has sent all earlier changes
/// @param walk the one that has not ended
/// @param refused the first few, or in the status of one bucket the first 100
/// @param differences what the last comparison has found missing or different
public record MirrorStatus(
    String bucket,
    String id,
    String destination,
    String remote,
    MirrorState state,
    QueuedChanges backlog,
    Optional<Instant> completeUntil,
    Optional<OpenWalk> walk,
    List<MirrorFinding> refused,
    boolean moreRefused,
    long differences) {
  /// In the order of the attention that they need.
  public enum MirrorState {
    BROKEN,
    /// Its walk cannot go on.
    STUCK,
    PAUSED,
    /// A walk sends what the queues never had, or have lost.
    CATCHING_UP,
    /// Some versions cannot be sent, or a comparison has missed them.
    INCOMPLETE,
    SENDING,
    IN_SYNC;

    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// @param silentDevices their queues are not counted
  public record QueuedChanges(long changes, long bytes, long oldestSeconds, int silentDevices) {}

  /// @param since when the first walk began that no complete one has followed
  /// @param waiting why it cannot go on; or empty
  public record OpenWalk(Instant since, long seen, long sent, String waiting) {}
}
