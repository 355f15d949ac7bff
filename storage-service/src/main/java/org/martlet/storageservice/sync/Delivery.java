package org.martlet.storageservice.sync;

import java.util.Optional;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.SentNote;
import org.martlet.common.protocol.ObjectHead;

/// How the sending of an object's state has ended. That state is never sent again: if it is missing
/// later, somebody has deleted it there, and that tombstone may be forgotten.
enum Delivery {
  /// The other side has had this state, or a later object.
  ARRIVED,
  /// It had a later tombstone.
  TOO_LATE;

  private static final String LATE = "late";

  /// Empty if the object has changed since the mirror's last note.
  static Optional<Delivery> of(Mirror mirror, ObjectHead object) {
    return SentNote.of(mirror, object)
        .filter(note -> note.equals(ARRIVED.note(object, note.remoteId())))
        .map(note -> note.remoteId().equals(LATE) ? TOO_LATE : ARRIVED);
  }

  /// The ETag of the copy of a body that was joined or cut on its way. It outlasts a POST.
  static Optional<String> etagThere(Mirror mirror, ObjectHead object) {
    return SentNote.of(mirror, object).map(SentNote::remoteId).filter(Delivery::isEtag);
  }

  static boolean isEtag(String text) {
    return text.matches("[0-9a-f]{32}");
  }

  /// @param etag see [#etagThere]; may be empty
  SentNote note(ObjectHead object, String etag) {
    return new SentNote(
        object.stored().normal(), SentNote.Result.SENT, this == ARRIVED ? etag : LATE);
  }
}
