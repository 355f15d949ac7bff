package org.martlet.objectserver.server.object;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.Facet;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.DeviceCommand.Claim;
import org.martlet.common.protocol.Fence;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.VersionId;
import org.martlet.objectserver.server.device.Primaries;
import org.martlet.objectserver.state.LossRecords;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.Guard;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.Precondition;
import org.martlet.objectserver.store.StoreFault;

/// The first step of an exclusive write. The device promises to accept no such write with an older
/// timestamp any more, and answers with the current state of the name.
///
/// The promise is a record of its own, a tombstone. So it is as durable as any record, replicas
/// share it, and it is forgotten after some time. A device promises nothing if it may lack earlier
/// promises: because it never had all that others have, or has found damage since. A device
/// that has given away the object promises nothing either. It answers 410, because others know
/// everything that it knew.
final class ClaimHandler {
  private static final int ATTEMPTS = 5;

  private final Primaries primaries;
  private final LockHandler locks;

  ClaimHandler(Primaries primaries, LockHandler locks) {
    this.primaries = primaries;
    this.locks = locks;
  }

  CompletableFuture<Response> claim(ChangeCall call, Claim claim) {
    Standings.mustBePrimary(primaries, call);
    return call.device()
        .lane()
        .callAsync(
            () ->
                claim.fence().isPresent()
                    ? fence(call, claim, claim.fence().get())
                    : claim(call, claim, ATTEMPTS))
        .thenCompose(answer -> withFence(call, answer));
  }

  /// Looks after the fence is stored, so that the proxy learns of all that was shown before it.
  /// A conditional deletion needs a fence, too, so that may take as much space as its promise.
  private CompletableFuture<Response> fence(ChangeCall call, Claim look, Fence fence) {
    return call.device()
        .store()
        .submit(Fences.storing(call, fence), SpaceUse.MARKER)
        .thenCompose(
            outcome ->
                switch (outcome) {
                  case MutationOutcome.Refusal refusal -> throw Answers.of(refusal);
                  case MutationOutcome.PreconditionFailed outbid ->
                      call.device()
                          .lane()
                          .resume(
                              () -> {
                                throw Answers.conflict(TentativeChanges.promise(call.object()));
                              });
                  default -> call.device().lane().resumeAsync(() -> claim(call, look, ATTEMPTS));
                });
  }

  /// Reads the fence after the promise, which keeps all older ones out.
  private static CompletableFuture<Response> withFence(ChangeCall call, Response answer) {
    return call.device()
        .lane()
        .resume(
            () -> {
              Fences.of(call.object())
                  .ifPresent(fence -> fence.fields().forEach(answer.headers()::set));
              return answer;
            });
  }

  private CompletableFuture<Response> claim(ChangeCall call, Claim claim, int attempts)
      throws StoreFault {
    Standings.mustKnowAll(call);
    Timestamp timestamp = call.timestamp();
    Optional<ObjectRecord> there = current(call, claim);
    Timestamp data = there.map(record -> record.state().data().timestamp()).orElse(Timestamp.ZERO);
    if (!claim.promises()) {
      return CompletableFuture.completedFuture(Response.empty(202, told(call, there, data)));
    }
    Timestamp latest = TentativeChanges.latest(call.object());
    if (!timestamp.isAfter(latest)) {
      throw Answers.conflict(latest);
    }
    Optional<ChangeCall> lockable = claim.version().filter(VersionId::isLockable).map(call::of);
    Timestamp decided = lockable.isPresent() ? LockHandler.newest(lockable.get()) : Timestamp.ZERO;
    if (!timestamp.isAfter(decided)) {
      throw Answers.conflict(decided);
    }
    Guard asSeen = new Guard(Optional.empty(), Set.of(data));
    // The deletion of a lockable version begins with a claim, as does that of parts. So does a
    // conditional deletion, whose claim looks like that of a conditional upload.
    boolean mayFree = lockable.isPresent() || LedgerMark.isLedger(call.path());
    SpaceUse use =
        there.isEmpty() ? SpaceUse.METADATA : mayFree ? SpaceUse.CLEANUP : SpaceUse.MARKER;
    return call.device()
        .store()
        .submit(new Mutation.Attended(promise(call, timestamp), asSeen, Optional.empty()), use)
        .thenCompose(
            outcome ->
                outcome instanceof MutationOutcome.PreconditionFailed && attempts > 1
                    ? call.device().lane().callAsync(() -> claim(call, claim, attempts - 1))
                    : withStanding(lockable, claim.bypass(), answer(call, there, data, outcome)));
  }

  /// @throws Refused 503 if a condition would be held against lost attributes
  private static Optional<ObjectRecord> current(ChangeCall call, Claim claim) throws StoreFault {
    ObjectKey key = call.device().store().current(call.key());
    Optional<ObjectState> state = call.with(key).stored();
    if (state.isEmpty()) {
      // The read may have found it damaged.
      Standings.mustLackNothing(call);
    } else if (LossRecords.lacksAttributes(state.get())
        && claim.version().filter(VersionId::isLockable).isEmpty()) {
      throw Answers.lost(state.get(), new Headers());
    }
    return state.map(found -> new ObjectRecord(key, call.path(), found));
  }

  /// Reads the decisions about a version after the promise: after that, the device accepts no older
  /// one.
  private CompletableFuture<Response> withStanding(
      Optional<ChangeCall> version, boolean bypass, Response answer) {
    return version.isPresent()
        ? version.get().device().lane().call(() -> locks.tell(version.get(), bypass, answer))
        : CompletableFuture.completedFuture(answer);
  }

  static Mutation promise(ChangeCall call, Timestamp timestamp) {
    return Mutation.Delete.of(
        call.key().with(Facet.CLAIM, Timestamp.ZERO),
        call.path(),
        timestamp,
        Precondition.NONE,
        DueTargets.NONE);
  }

  private Response answer(
      ChangeCall call, Optional<ObjectRecord> there, Timestamp data, MutationOutcome outcome) {
    return switch (outcome) {
      case MutationOutcome.Stored stored -> {
        Timestamp before = stored.before().map(ObjectClocks::data).orElse(Timestamp.ZERO);
        yield Response.empty(
            202, told(call, there, data).set(BackendHeaders.PROMISED, before.internal()));
      }
      case MutationOutcome.Superseded superseded ->
          throw Answers.conflict(superseded.current().data());
      case MutationOutcome.PreconditionFailed changed ->
          throw new Refused(503, "The object changes too fast");
      case MutationOutcome.Refusal refusal -> throw Answers.of(refusal);
      case MutationOutcome.NotFound missing ->
          throw new IllegalStateException("a promise found nothing");
      case MutationOutcome.Forgotten forgotten ->
          throw new IllegalStateException("a promise forgot an object");
      case MutationOutcome.BodyNeeded needed ->
          throw new IllegalStateException("a promise asked for a body");
    };
  }

  /// The headers that a condition depends on: an ETag only if there is a body.
  private Headers told(ChangeCall call, Optional<ObjectRecord> there, Timestamp data) {
    Headers headers = Headers.of(BackendHeaders.DATA_TIMESTAMP, data.internal());
    there.ifPresent(
        record -> {
          headers.set(BackendHeaders.OBJECT_VERSION, VersionKeys.version(record.key()).toString());
          headers.set(BackendHeaders.STORED_TIMESTAMP, record.state().clocks().newest().internal());
          if (Expiry.isShown(record.state(), call.expiryTime())) {
            ObjectHeaders.show(record.state(), headers);
          }
        });
    return headers;
  }
}
