package org.martlet.objectserver.server.object;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.Facet;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendFields;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.StoreFault;

/// Keeps a change from a proxy whose clock is behind from losing to a write that has ended: tells
/// the latest clock of a name, and refuses tentative changes that are not above it.
///
/// That check need not be one step with the commit: what comes between is concurrent. The check
/// against a promise is, or an exclusive write could replace a change that its claim has not seen.
///
/// - Source: `docs/adr/0025-majorities.md`.
/// - Threads: all but [#tell] block, and belong on the device's lane.
final class TentativeChanges {
  private TentativeChanges() {}

  /// Answers a HEAD with [BackendHeaders#LATEST_CLOCK].
  static CompletableFuture<Response> tell(ObjectCall call) {
    VersionId version = BackendFields.version(call.headers()).orElse(VersionId.NULL);
    ObjectCall named = call.with(VersionKeys.key(call.key(), version));
    return call.device()
        .lane()
        .call(
            () -> {
              call.device().checkAnswers();
              Standings.noteIfLost(call.device(), call.device().store().current(call.key().own()));
              Timestamp latest = Timestamp.max(latest(named), promise(named));
              return Response.empty(204, Answers.stored(latest));
            });
  }

  /// The latest clock of a record, and of all records that decide which version is current.
  static Timestamp latest(ObjectCall call) throws StoreFault {
    DeviceStore store = call.device().store();
    ObjectKey own = call.key().own();
    Timestamp latest = newest(store, own);
    if (!call.key().isOwn()) {
      latest = Timestamp.max(latest, newest(store, call.key()));
    }
    if (store.hasVersions(own)) {
      latest = Timestamp.max(latest, newest(store, store.current(own)));
      latest = Timestamp.max(latest, newest(store, own.with(Facet.CHOICE, Timestamp.ZERO)));
    }
    return latest;
  }

  private static Timestamp newest(DeviceStore store, ObjectKey key) throws StoreFault {
    return clocks(store, key).map(ObjectClocks::newest).orElse(Timestamp.ZERO);
  }

  private static Optional<ObjectClocks> clocks(DeviceStore store, ObjectKey key) throws StoreFault {
    return store.lookup(key).map(IndexedObject::clocks);
  }

  static Timestamp promise(ObjectCall call) throws StoreFault {
    return newest(call.device().store(), call.key().own().with(Facet.CLAIM, Timestamp.ZERO));
  }

  /// The promise that forbids a change. Look for it after any look at the records: an exclusive
  /// write may come in between.
  private static Optional<Timestamp> forbidding(ChangeCall call) throws StoreFault {
    return call.change().heedsPromises()
        ? Optional.of(promise(call.object())).filter(promise -> promise.isAfter(call.timestamp()))
        : Optional.empty();
  }

  /// Checks an upload before its body. Afterwards it is tentative no more.
  ///
  /// @throws Refused 409 if it is too early
  static void checkBeforeBody(ChangeCall call) throws StoreFault {
    Timestamp latest = call.change().isTentative() ? toExceed(call) : Timestamp.ZERO;
    checkPromise(call);
    if (call.change().isTentative() && !call.timestamp().isAfter(latest)) {
      throw Answers.conflict(latest);
    }
  }

  /// @throws Refused 409 if a promise forbids the change
  static void checkPromise(ChangeCall call) throws StoreFault {
    Optional<Timestamp> promise = forbidding(call);
    if (promise.isPresent()) {
      Headers headers = Answers.stored(toExceed(call));
      throw Answers.conflict(headers.set(BackendHeaders.PROMISED, promise.get().internal()));
    }
  }

  /// Commits a plain change. If it is too early, that fails with 409.
  ///
  /// @param isTentative whether it must be above all clocks of the name
  /// @param attended the change as it is submitted
  static CompletableFuture<MutationOutcome> submit(
      ChangeCall call, boolean isTentative, Mutation change, Mutation attended) throws StoreFault {
    if (isTentative && !call.timestamp().isAfter(toExceed(call.with(change.key())))) {
      throw refusal(call, change);
    }
    if (call.change().heedsPromises()) {
      // The commit then finds it in the cache: the device's only committer waits for no disk.
      promise(call.object());
    }
    return call.device()
        .store()
        .submit(attended, call.spaceUse())
        .thenCompose(done -> judge(call, change, done));
  }

  private static CompletableFuture<MutationOutcome> judge(
      ChangeCall call, Mutation change, MutationOutcome outcome) {
    if (outcome instanceof MutationOutcome.Superseded lost) {
      Headers headers = Answers.stored(lost.current().newest());
      throw Answers.conflict(withPast(headers, call, change, Optional.of(lost.current())));
    }
    if (!(outcome instanceof MutationOutcome.PreconditionFailed)) {
      return CompletableFuture.completedFuture(outcome);
    }
    return call.device()
        .lane()
        .resume(
            () -> {
              if (forbidding(call).isPresent()) {
                throw refusal(call, change);
              }
              return outcome;
            });
  }

  /// The most frequent change has no versions to look for.
  private static Timestamp toExceed(ChangeCall call) throws StoreFault {
    return call.change().command() instanceof DeviceCommand.Put put
            && put.versioning() == Versioning.NEVER
        ? newest(call.device().store(), call.key())
        : latest(call.object());
  }

  /// A 409 that tells why the change is too early.
  private static Refused refusal(ChangeCall call, Mutation change) throws StoreFault {
    DeviceStore store = call.device().store();
    Timestamp current =
        clocks(store, store.current(call.key().own()))
            .map(ObjectClocks::data)
            .orElse(Timestamp.ZERO);
    Headers headers = Answers.stored(toExceed(call.with(change.key())));
    withPast(headers, call, change, clocks(store, change.key()));
    Optional<Timestamp> promise = forbidding(call);
    if (promise.isPresent()) {
      headers.set(BackendHeaders.PROMISED, promise.get().internal());
      if (!current.isAfter(call.timestamp())) {
        // Another replica may still bring the change.
        headers.remove(BackendHeaders.NOT_HELD_FOR);
      }
    }
    return Answers.conflict(headers);
  }

  /// Adds whether the device has had this very change.
  ///
  /// @param there the clocks of the record that it changes
  @CanIgnoreReturnValue
  private static Headers withPast(
      Headers headers, ChangeCall call, Mutation change, Optional<ObjectClocks> there) {
    Optional<ObjectClocks> ours = written(change).map(record -> record.state().clocks());
    Optional<Duration> notHeld =
        ours.isPresent() && ours.equals(there)
            ? Optional.empty()
            : call.device().merged().notMergedFor(change.key(), ours);
    return notHeld.isEmpty()
        ? headers.set(BackendHeaders.HELD, "true")
        : headers.set(BackendHeaders.NOT_HELD_FOR, notHeld.get().toMillis());
  }

  private static Optional<ObjectRecord> written(Mutation change) {
    return switch (change) {
      case Mutation.Put put -> Optional.of(put.record());
      case Mutation.Delete delete -> Optional.of(delete.record());
      default -> Optional.empty();
    };
  }
}
