package org.martlet.storageservice.object;

import java.util.Optional;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;

/// What a [WriteCondition] can ask of the current object.
///
/// @param etag without quotes. For a static large object it is its own, not that of its manifest
/// @param written the time of its body
/// @param modified the time of its last PUT or POST
/// @param deleteAt seconds since the epoch; 0 if it does not expire
/// @param stored its attributes, also if it is a manifest or a symlink
public record CurrentObject(
    String etag, Timestamp written, Timestamp modified, long deleteAt, Headers stored) {
  /// Reads a device's answer to a claim or a HEAD; empty if there is no object.
  public static Optional<CurrentObject> in(Headers answer) {
    ObjectHead head = ObjectHead.of(answer);
    if (head.etag().isEmpty()) {
      return Optional.empty();
    }
    String etag = Conditions.unquoted(answer.getOr(Attributes.SLO_ETAG, head.etag()));
    return Optional.of(
        new CurrentObject(etag, head.data(), head.stored(), head.expiresAt(), answer));
  }
}
