package org.martlet.common.fragment;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.CodedBody;

/// What one device knows about the bodies that its records name.
///
/// - Source: `docs/internals/protocol/replication.md`, "References to bodies".
/// - Threads: any; blocks.
public interface BodyReferences {
  /// The most questions or notes in one call.
  int MAX_BATCH = 1000;

  /// Whether a record of a name has this body.
  ///
  /// @param primaries how many the name has in the asker's ring of the record's policy
  record Question(BodyName body, int recordPolicy, Instant commitBy, int primaries) {
    public Question(ObjectHash hash, CodedBody body, int primaries) {
      this(new BodyName(hash, body.id()), body.recordPolicy(), body.commitBy(), primaries);
    }
  }

  enum Verdict {
    /// A record here names the body, even if clients no longer see that record.
    NAMED,
    /// None does, and the device will accept none from a proxy. A replica may still bring one.
    DENIED,
    /// Like [#DENIED], from a device that had a record of the body and has seen it replaced. It
    /// still has the records of that name.
    REPLACED,
    /// Ask again later.
    UNSURE;

    public boolean denies() {
      return this == DENIED || this == REPLACED;
    }
  }

  /// @param verdicts in the order of the questions
  /// @param deviceSince the device has existed at least since then
  /// @param ringAge for so long, its server has had no other rings of these records
  record Answer(List<Verdict> verdicts, Instant deviceSince, Duration ringAge) {}

  /// A hint that a record has stopped naming a body. Another record may still name it.
  ///
  /// @param sequence its place among the notes of its device
  record Note(long sequence, ObjectHash hash, CodedBody body) {}

  Answer ask(List<Question> questions) throws ReplicaFault;

  /// The oldest notes after a sequence, which is 0 at first. Empty if there are no more.
  List<Note> notes(long after, int limit) throws ReplicaFault;

  /// Makes the device forget notes. May be repeated.
  void take(List<Note> notes) throws ReplicaFault;
}
