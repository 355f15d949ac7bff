package org.martlet.objectserver.store.engine;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.martlet.common.model.Facet;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.CodedBody;
import org.martlet.objectserver.state.ContentType;
import org.martlet.objectserver.state.Etag;
import org.martlet.objectserver.state.HeaderMap;
import org.martlet.objectserver.state.Metadata;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.state.Registers;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.Guard;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;

/// What a device must hold, in the simplest form that can be thought of.
final class Reference {
  /// An object or tombstone.
  record Held(ObjectRecord record, long due) {}

  private final Map<ObjectKey, Held> held;

  Reference() {
    this(new TreeMap<>());
  }

  private Reference(Map<ObjectKey, Held> held) {
    this.held = held;
  }

  static Reference of(Map<ObjectKey, Held> held) {
    return new Reference(new TreeMap<>(held));
  }

  Reference copy() {
    return new Reference(new TreeMap<>(held));
  }

  Optional<Held> get(ObjectKey key) {
    return Optional.ofNullable(held.get(key));
  }

  void set(ObjectKey key, Optional<Held> value) {
    value.ifPresentOrElse(v -> held.put(key, v), () -> held.remove(key));
  }

  Map<ObjectKey, Held> all() {
    return new HashMap<>(held);
  }

  /// The states on the way from this one to another by one mutation, the other being the last:
  /// notes are written before the change.
  List<Reference> steps(Reference after) {
    Reference noted = copy();
    after.held.forEach(
        (key, value) -> {
          if (key.facet().isQueued()) {
            noted.held.putIfAbsent(key, value);
          }
        });
    return Stream.of(noted, after).filter(state -> !state.held.equals(held)).toList();
  }

  /// Applies a mutation.
  ///
  /// @return the class of outcome that a device must give
  Class<? extends MutationOutcome> apply(Mutation mutation) {
    Held old = held.get(mutation.key());
    return switch (mutation) {
      case Mutation.Put put -> replace(put.record(), put.due(), old);
      case Mutation.Delete delete -> replace(delete.record(), delete.due(), old);
      case Mutation.Post post -> post(post, old);
      case Mutation.Apply apply -> merge(apply, old);
      case Mutation.SetRegisters set -> setRegisters(set, old);
      case Mutation.Attended attended -> attended(attended);
      case Mutation.Forget forget -> {
        if (old == null) {
          yield MutationOutcome.NotFound.class;
        }
        boolean purgesMarker =
            forget.reason() == Mutation.Forget.Reason.PURGED
                && old.record().state().data().isMarker();
        if (old.due() != 0 || purgesMarker) {
          yield MutationOutcome.PreconditionFailed.class;
        }
        held.remove(forget.key());
        yield MutationOutcome.Forgotten.class;
      }
    };
  }

  private Class<? extends MutationOutcome> replace(ObjectRecord record, DueTargets due, Held old) {
    if (old != null && record.state().data().compareTo(old.record().state().data()) <= 0) {
      return MutationOutcome.Superseded.class;
    }
    ObjectState state = old == null ? record.state() : old.record().state().merge(record.state());
    return store(record.withState(state), due, old);
  }

  private Class<? extends MutationOutcome> setRegisters(Mutation.SetRegisters set, Held old) {
    if (old == null || !old.record().state().isLive()) {
      return MutationOutcome.NotFound.class;
    }
    ObjectState state = old.record().state();
    if (!state.data().timestamp().equals(set.data())) {
      return MutationOutcome.PreconditionFailed.class;
    }
    Registers merged = state.registers().merge(set.over(state.registers()));
    return merged.equals(state.registers())
        ? MutationOutcome.Superseded.class
        : store(old.record().withState(state.with(merged)), set.due(), old);
  }

  private Class<? extends MutationOutcome> attended(Mutation.Attended attended) {
    ObjectKey own = attended.key().own();
    Held claim = held.get(own.with(Facet.CLAIM, Timestamp.ZERO));
    Guard guard = attended.guard();
    if (guard.claim().isPresent() && !guard.claim().get().equals(data(claim))
        || !guard.current().isEmpty() && !guard.current().contains(data(held.get(current(own))))) {
      return MutationOutcome.PreconditionFailed.class;
    }
    boolean wasThere = isThere(held.get(attended.key()));
    Class<? extends MutationOutcome> outcome = apply(attended.change());
    boolean isNews = wasThere || isThere(held.get(attended.key()));
    if (outcome == MutationOutcome.Stored.class && isNews) {
      attended.event().ifPresent(event -> held.putIfAbsent(event.key(), new Held(event, 0)));
    }
    return outcome;
  }

  private static boolean isThere(Held one) {
    return one != null && (one.record().state().isLive() || one.record().state().data().isMarker());
  }

  private static Timestamp data(Held one) {
    return one == null ? Timestamp.ZERO : one.record().state().data().timestamp();
  }

  /// The record that a name stands for, by a look at all of them.
  ///
  /// @param own the key of the name's own record
  ObjectKey current(ObjectKey own) {
    ObjectKey newest = null;
    for (ObjectKey key : held.keySet()) {
      boolean isVersion =
          key.facet() == Facet.VERSION && key.variant() == ObjectKey.WHOLE && key.own().equals(own);
      if (isVersion
          && isCandidate(key)
          && (newest == null || key.moment().isAfter(newest.moment()))) {
        newest = key;
      }
    }
    if (newest == null) {
      return own;
    }
    Timestamp ours = isCandidate(own) ? data(held.get(own)) : Timestamp.ZERO;
    ObjectKey latest = ours.isAfter(newest.moment()) ? own : newest;
    Held choice = held.get(own.with(Facet.CHOICE, Timestamp.ZERO));
    if (choice == null || !data(choice).isAfter(Timestamp.max(ours, newest.moment()))) {
      return latest;
    }
    long ticks = choice.record().state().data().etag().high();
    ObjectKey chosen = ticks == 0 ? own : own.with(Facet.VERSION, Timestamp.ofTicks(ticks));
    return isCandidate(chosen) ? chosen : latest;
  }

  private boolean isCandidate(ObjectKey key) {
    Held one = held.get(key);
    return one != null
        && (one.record().state().isLive()
            ? !one.record().state().registers().isRemoved()
            : one.record().state().data().isMarker());
  }

  private Class<? extends MutationOutcome> store(ObjectRecord record, DueTargets due, Held old) {
    if (old != null
        && old.record().state().data().headers().get(Attributes.QUEUE_IF_REPLACED) != null
        && !old.record().state().data().equals(record.state().data())) {
      ObjectKey note = record.key().with(Facet.REPLACED, data(old));
      ObjectRecord replaced = new ObjectRecord(note, record.path(), old.record().state());
      held.putIfAbsent(note, new Held(replaced, 0));
    }
    Optional<CodedBody> body = old == null ? Optional.empty() : old.record().state().data().coded();
    if (body.isPresent() && !body.equals(record.state().data().coded())) {
      ObjectKey note = record.key().with(Facet.REPLACED, body.get().id().moment());
      ObjectState named =
          ObjectState.put(
              data(old),
              Etag.NONE,
              0,
              Samples.headers(Attributes.CODED, body.get().text()),
              "",
              HeaderMap.EMPTY);
      held.putIfAbsent(note, new Held(new ObjectRecord(note, record.path(), named), 0));
    }
    held.put(record.key(), new Held(record, due.mask() | (old == null ? 0 : old.due())));
    return MutationOutcome.Stored.class;
  }

  private Class<? extends MutationOutcome> post(Mutation.Post post, Held old) {
    if (old == null || !old.record().state().isLive()) {
      return MutationOutcome.NotFound.class;
    }
    ObjectState state = old.record().state();
    Metadata metadata =
        post.metadata().compareTo(state.metadata()) > 0 ? post.metadata() : state.metadata();
    ContentType given = post.contentType().orElse(state.contentType());
    ContentType type = given.compareTo(state.contentType()) > 0 ? given : state.contentType();
    ObjectState merged = new ObjectState(state.data(), type, metadata, state.registers());
    return merged.equals(state)
        ? MutationOutcome.Superseded.class
        : store(old.record().withState(merged), post.due(), old);
  }

  private Class<? extends MutationOutcome> merge(Mutation.Apply apply, Held old) {
    ObjectState given = apply.record().state();
    ObjectState merged = old == null ? given : old.record().state().merge(given);
    if (old != null && merged.equals(old.record().state())) {
      return MutationOutcome.Superseded.class;
    }
    boolean newData = old == null || !merged.data().equals(old.record().state().data());
    if (newData && merged.isLive() && apply.body().isEmpty()) {
      return MutationOutcome.BodyNeeded.class;
    }
    return store(apply.record().withState(merged), apply.due(), old);
  }
}
