package org.martlet.storageservice.sync;

import java.util.Optional;
import java.util.stream.Stream;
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

  /// Empty if the object has changed since the mirror's last note.
  static Optional<Delivery> of(Mirror mirror, ObjectHead object) {
    return SentNote.of(mirror, object)
        .flatMap(
            note -> Stream.of(values()).filter(one -> one.note(object).equals(note)).findAny());
  }

  SentNote note(ObjectHead object) {
    return new SentNote(
        object.stored().normal(), SentNote.Result.SENT, this == ARRIVED ? "" : "late");
  }
}
