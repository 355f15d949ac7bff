package org.martlet.replicator.sweep;

import java.time.Instant;
import java.util.Optional;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.BodyReferences.Note;
import org.martlet.common.fragment.BodyReferences.Question;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.protocol.CodedBody;

/// A body that may be garbage.
///
/// @param policy whose body ring holds it
/// @param note present if a record is known to have stopped naming it
record Suspect(BodyName name, int policy, int recordPolicy, Instant commitBy, Optional<Note> note) {
  static Suspect of(Note note) {
    CodedBody body = note.body();
    return new Suspect(
        new BodyName(note.hash(), body.id()),
        body.policy(),
        body.recordPolicy(),
        body.commitBy(),
        Optional.of(note));
  }

  static Suspect of(int policy, ListedFragment listed) {
    return new Suspect(
        listed.name().body(), policy, listed.recordPolicy(), listed.commitBy(), Optional.empty());
  }

  /// Whether its record may still be written.
  boolean isYoung(Instant now) {
    return !now.isAfter(commitBy);
  }

  Question question(int primaries) {
    return new Question(name, recordPolicy, commitBy, primaries);
  }
}
