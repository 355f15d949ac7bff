package org.martlet.common.mirror;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.martlet.common.protocol.ObjectHead;

/// The value of `x-amz-replication-status`. Of several mirrors, the one with the last constant
/// counts.
public enum ReplicationStatus {
  REPLICA,
  COMPLETED,
  PENDING,
  FAILED;

  /// Empty if no mirror covers the version, and none has brought it.
  ///
  /// @param version with a body; it may be sealed
  public static Optional<ReplicationStatus> of(
      List<Mirror> mirrors, String name, ObjectHead version) {
    return Replica.of(version).isPresent()
        ? Optional.of(REPLICA)
        : mirrors.stream()
            .flatMap(mirror -> by(mirror, name, version).stream())
            .max(Comparator.naturalOrder());
  }

  /// Whether a mirror still has to send the version, so lifecycle rules must leave it.
  public static boolean isOwed(List<Mirror> mirrors, String name, ObjectHead version) {
    return mirrors.stream()
        .filter(mirror -> !mirror.broken())
        .flatMap(mirror -> by(mirror, name, version).stream())
        .anyMatch(status -> status == PENDING || status == FAILED);
  }

  /// The status for one mirror; `REPLICA` if the version has come from its destination.
  public static Optional<ReplicationStatus> by(Mirror mirror, String name, ObjectHead version) {
    if (mirror.target().kind() == MirrorTarget.Kind.SWIFT
        || mirror.covering(name, version).isEmpty()) {
      return Optional.empty();
    }
    Optional<ReplicationStatus> noted =
        SentNote.of(mirror, version)
            .filter(note -> note.state().equals(SentNote.stateOf(version)))
            .map(note -> note.result() == SentNote.Result.SENT ? COMPLETED : FAILED);
    boolean isFromThere =
        Replica.of(version).filter(replica -> replica.from().equals(mirror.targetId())).isPresent();
    return Optional.of(noted.orElse(isFromThere ? REPLICA : PENDING));
  }
}
