package org.martlet.objectserver.store;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.objectserver.state.ContentType;
import org.martlet.objectserver.state.Metadata;
import org.martlet.objectserver.state.MirroredChange;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.state.Registers;

/// A change of one object. All changes go through the merge of [ObjectState#merge]; they differ in
/// their conditions on the current state.
public sealed interface Mutation {
  ObjectKey key();

  /// The condition that is checked first.
  Precondition precondition();

  /// The listings that need the object's row; added to those that are due already.
  DueTargets due();

  /// Stores a body. Outcomes: stored, superseded unless the record's data clock wins,
  /// precondition failed, or a refusal.
  ///
  /// @param record with a live state whose size is the body's
  record Put(ObjectRecord record, NewBody body, Precondition precondition, DueTargets due)
      implements Mutation {
    public Put {
      if (!record.state().isLive() || record.state().data().size() != body.size()) {
        throw new IllegalArgumentException("the record does not describe the body");
      }
    }

    @Override
    public ObjectKey key() {
      return record.key();
    }
  }

  /// Replaces the metadata of a live object, and its content type if there is a new one. Outcomes:
  /// stored, superseded if neither clock wins, not found, precondition failed, or a refusal.
  record Post(
      ObjectKey key,
      Metadata metadata,
      Optional<ContentType> contentType,
      Precondition precondition,
      DueTargets due)
      implements Mutation {}

  /// Sets registers of a live body, and nothing else. Outcomes: stored, superseded if the current
  /// value wins, not found, precondition failed if there is another body, or a refusal.
  ///
  /// @param values by kind; an empty one clears the register
  /// @param data the timestamp of the body that is meant
  /// @param bypass whether a retention may be shortened: it gets a new clock
  record SetRegisters(
      ObjectKey key,
      Map<Integer, String> values,
      Timestamp timestamp,
      Timestamp data,
      boolean bypass,
      Precondition precondition,
      DueTargets due)
      implements Mutation {

    /// The new values, with their clocks. Extending a retention keeps the clock, so that the later
    /// of two dates wins.
    public Registers over(Registers old) {
      Map<Integer, Registers.Register> set = new TreeMap<>();
      values.forEach(
          (kind, value) -> {
            Registers.Register there = old.byKind().get(kind);
            boolean keepsClock = kind == Registers.RETENTION && !bypass;
            Timestamp clock = keepsClock ? there == null ? data : there.clock() : timestamp;
            set.put(kind, new Registers.Register(clock, value));
          });
      return Registers.of(set);
    }
  }

  /// A change with a guard and an event, in the same group. Outcomes: those of the change, and
  /// precondition failed if the guard does not hold.
  ///
  /// @param event a record of facet `EVENT`, written before the change if the change is stored
  /// @param mirrored the entries for mirrors, which are written in the same way
  record Attended(
      Mutation change, Guard guard, Optional<ObjectRecord> event, List<MirroredChange> mirrored)
      implements Mutation {
    public Attended(Mutation change, Guard guard, Optional<ObjectRecord> event) {
      this(change, guard, event, List.of());
    }

    @Override
    public ObjectKey key() {
      return change.key();
    }

    @Override
    public Precondition precondition() {
      return change.precondition();
    }

    @Override
    public DueTargets due() {
      return change.due();
    }
  }

  /// Writes a tombstone, even if there is no object. Outcomes: stored, superseded unless the
  /// tombstone wins, precondition failed, or a refusal.
  ///
  /// @param record with a tombstone's state
  record Delete(ObjectRecord record, Precondition precondition, DueTargets due)
      implements Mutation {
    public Delete {
      if (record.state().isLive()) {
        throw new IllegalArgumentException("the record is not a tombstone");
      }
    }

    public static Delete of(
        ObjectKey key,
        ObjectPath path,
        Timestamp timestamp,
        Precondition precondition,
        DueTargets due) {
      ObjectState tombstone = ObjectState.tombstone(timestamp);
      return new Delete(new ObjectRecord(key, path, tombstone), precondition, due);
    }

    @Override
    public ObjectKey key() {
      return record.key();
    }
  }

  /// Merges a record that a peer pushed. Outcomes: stored, superseded if it brings nothing new,
  /// body needed, precondition failed, or a refusal.
  ///
  /// @param body empty for a tombstone, or if the peer expects that this device has the body
  record Apply(
      ObjectRecord record, Optional<NewBody> body, Precondition precondition, DueTargets due)
      implements Mutation {
    public Apply {
      if (body.isPresent()
          && (!record.state().isLive() || record.state().data().size() != body.get().size())) {
        throw new IllegalArgumentException("the record does not describe the body");
      }
    }

    @Override
    public ObjectKey key() {
      return record.key();
    }
  }

  /// Forgets an object or tombstone completely: a handoff copy that its primaries have, or a
  /// tombstone past its time. Outcomes: forgotten; precondition failed if its sequence has changed,
  /// or if a listing update of it is due, which would be lost; not found; or a refusal.
  ///
  /// @param sequence the sequence that it must still have
  record Forget(ObjectKey key, Reason reason, long sequence) implements Mutation {
    /// The reason, which the log keeps.
    public enum Reason {
      /// A handoff copy that the primaries have.
      DROPPED,
      /// A tombstone that was reclaimed.
      PURGED
    }

    @Override
    public Precondition precondition() {
      return current -> current.isPresent() && current.get().sequence() == sequence;
    }

    @Override
    public DueTargets due() {
      return DueTargets.NONE;
    }
  }
}
