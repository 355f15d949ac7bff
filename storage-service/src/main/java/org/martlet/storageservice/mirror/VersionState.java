package org.martlet.storageservice.mirror;

import com.google.common.base.Preconditions;
import java.util.Optional;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.seal.Encryption;

/// One record of a name as clients know it: in plaintext, and without anything that belongs to one
/// cluster.
///
/// @param moment of its [VersionId]
/// @param clock of the body, the delete marker or the removal
/// @param foreignId the id that it had before an import; otherwise empty
/// @param content present for a `BODY`
public record VersionState(
    Kind kind,
    Timestamp moment,
    Timestamp clock,
    String foreignId,
    Optional<VersionContent> content) {
  public enum Kind {
    /// There is no record, not even a tombstone.
    NONE,
    BODY,
    MARKER,
    REMOVED
  }

  public VersionState {
    Preconditions.checkArgument(
        content.isPresent() == (kind == Kind.BODY), "only a body has content");
  }

  /// @param head in plaintext
  public static VersionState of(VersionId version, ObjectHead head, Encryption encryption) {
    if (head.isLive()) {
      return new VersionState(
          Kind.BODY,
          version.moment(),
          version.isNull() ? head.data() : version.moment(),
          head.foreignId().orElse(""),
          Optional.of(VersionContent.of(head, encryption)));
    }
    return new VersionState(kindOf(head), version.moment(), head.data(), "", Optional.empty());
  }

  public static Kind kindOf(ObjectHead head) {
    if (head.isLive()) {
      return Kind.BODY;
    }
    Kind ended = head.isKnown() ? Kind.REMOVED : Kind.NONE;
    return head.isMarker() ? Kind.MARKER : ended;
  }

  public static VersionState marker(Timestamp moment, Timestamp clock) {
    return new VersionState(Kind.MARKER, moment, clock, "", Optional.empty());
  }

  /// Where a version stands among those of its name. A delete marker can be younger than its id.
  public static Timestamp placeOf(ObjectHead head) {
    return head.isMarker() && !head.version().isNull() ? head.version().moment() : head.data();
  }

  public Timestamp place() {
    return version().isNull() ? clock : moment;
  }

  public VersionId version() {
    return new VersionId(moment);
  }

  /// Whether listings of versions show it.
  public boolean exists() {
    return kind == Kind.BODY || kind == Kind.MARKER;
  }

  public VersionState withForeignId(String id) {
    return new VersionState(kind, moment, clock, id, content);
  }

  public VersionState with(VersionContent other) {
    return new VersionState(kind, moment, clock, foreignId, Optional.of(other));
  }
}
