package org.martlet.objectserver.server.object;

import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.Response;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.DeviceCommand.Decide;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.Standing;
import org.martlet.common.protocol.VersionStanding;
import org.martlet.common.protocol.VersionStanding.State;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.objectserver.server.device.Primaries;
import org.martlet.objectserver.state.LossRecords;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.state.Registers;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.Guard;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.Precondition;
import org.martlet.objectserver.store.StoreFault;

/// Locks versions that can be locked, and is the only way to remove one.
///
/// Both are exclusive changes: most primaries must accept them, like conditional writes, see
/// [ClaimHandler]. The tombstone is sent only after they have decided to remove the version. A
/// device that lacks the version writes nothing, so no tombstone can come from there.
///
/// A lock ends when both the device's proven time and the sender's clock say so: a single clock
/// that is ahead unlocks nothing.
///
/// - Source: `docs/adr/0016-object-lock.md`.
final class LockHandler {
  private static final int ATTEMPTS = 5;
  private static final String REMOVE = "REMOVE";

  /// A removal that bypasses a retention: any proxy that finishes the removal may bypass it, too.
  private static final String REMOVE_BYPASS = "REMOVE BYPASS";

  private final Primaries primaries;
  private final ListingUpdates listings;
  private final InstantSource clock;

  LockHandler(Primaries primaries, ListingUpdates listings, InstantSource clock) {
    this.primaries = primaries;
    this.listings = listings;
    this.clock = clock;
  }

  /// The clock of the newest decision about a version.
  static Timestamp newest(ChangeCall call) throws StoreFault {
    return call.stored().map(state -> state.registers().newest()).orElse(Timestamp.ZERO);
  }

  /// Adds the state of a version to the answer to a claim.
  Response tell(ChangeCall call, boolean bypass, Response answer) throws StoreFault {
    Optional<ObjectState> stored = call.stored();
    if (stored.filter(LossRecords::lacksAttributes).isPresent()) {
      Standing.FILLING.write(answer.headers());
    }
    VersionStanding standing =
        stored.map(state -> standing(call, bypass, state)).orElseGet(VersionStanding::absent);
    answer.headers().set(BackendHeaders.REMOVAL, standing.toString());
    return answer;
  }

  private VersionStanding standing(ChangeCall call, boolean bypass, ObjectState state) {
    if (!state.isLive()) {
      return VersionStanding.gone();
    }
    Registers registers = state.registers();
    Registers.Register decision = registers.byKind().get(Registers.DECISION);
    Timestamp at = decision == null ? Timestamp.ZERO : decision.clock();
    if (!registers.value(Registers.DECISION).isEmpty()) {
      return new VersionStanding(at, State.REMOVING);
    }
    boolean isLocked = registers.isLocked(now(call.timestamp()), bypass);
    return new VersionStanding(at, isLocked ? State.LOCKED : State.FREE);
  }

  /// The second step of an exclusive change: sets locks, or decides to remove the version.
  CompletableFuture<Response> decide(ChangeCall call, Decide decide) {
    if (!call.change().isClaimed()) {
      throw new Refused(400, "Locks are changed by exclusive writes only");
    }
    return call.device().lane().callAsync(() -> decide(call, decide, ATTEMPTS));
  }

  private CompletableFuture<Response> decide(ChangeCall call, Decide decide, int attempts)
      throws StoreFault {
    Timestamp timestamp = call.timestamp();
    ObjectState there = live(call);
    boolean bypass = decide.bypass() || (decide.removes() && wasBypassed(there.registers()));
    Map<Integer, String> wanted = RegisterKinds.of(decide.registers());
    String removal = bypass ? REMOVE_BYPASS : REMOVE;
    wanted.put(Registers.DECISION, decide.removes() ? removal : "");
    check(there.registers(), wanted, now(timestamp), bypass);
    boolean isCompliance = wanted.getOrDefault(Registers.RETENTION, "").endsWith(" COMPLIANCE");
    Mutation set =
        new Mutation.SetRegisters(
            call.key(),
            wanted,
            timestamp,
            there.data().timestamp(),
            bypass && !isCompliance,
            asSeen(there),
            DueTargets.NONE);
    return call.submit(Guard.NONE, set)
        .thenCompose(
            outcome ->
                outcome instanceof MutationOutcome.PreconditionFailed && attempts > 1
                    ? call.device().lane().callAsync(() -> decide(call, decide, attempts - 1))
                    : CompletableFuture.completedFuture(decided(call, outcome)));
  }

  /// Whether the last decision was a removal that bypasses a `GOVERNANCE` retention.
  private static boolean wasBypassed(Registers there) {
    return there.value(Registers.DECISION).equals(REMOVE_BYPASS);
  }

  /// @throws Refused 403 if a lock forbids it
  private static void check(
      Registers there, Map<Integer, String> wanted, Timestamp now, boolean bypass) {
    boolean isRemoval = !wanted.getOrDefault(Registers.DECISION, "").isEmpty();
    String retention = wanted.get(Registers.RETENTION);
    if ((isRemoval && there.isLocked(now, bypass))
        || (retention != null && !there.maySetRetention(retention, now, bypass))) {
      throw locked();
    }
  }

  /// The earlier of the device's time and the sender's.
  private Timestamp now(Timestamp sender) {
    Timestamp own = Timestamp.of(WitnessedClock.proven(clock));
    return own.isAfter(sender) ? sender : own;
  }

  private static Refused locked() {
    return new Refused(403, "The version is locked");
  }

  private static ObjectState live(ChangeCall call) throws StoreFault {
    Optional<ObjectState> stored = call.stored();
    if (stored.isEmpty() || !stored.get().isLive()) {
      throw Answers.notFound(stored.map(ObjectState::clocks));
    }
    return stored.get();
  }

  /// The state that was read must not have changed.
  private static Precondition asSeen(ObjectState seen) {
    return current ->
        current.isPresent() && current.get().record().state().registers().equals(seen.registers());
  }

  private static Response decided(ChangeCall call, MutationOutcome outcome) {
    return switch (outcome) {
      case MutationOutcome.Stored stored -> accepted(stored.now().state().clocks());
      // A request may be sent twice.
      case MutationOutcome.Superseded superseded -> accepted(superseded.current());
      case MutationOutcome.PreconditionFailed changed -> throw Answers.preconditionFailed(call);
      case MutationOutcome.NotFound missing -> throw Answers.notFound(missing.current());
      case MutationOutcome.Refusal refusal -> throw Answers.of(refusal);
      case MutationOutcome.Forgotten forgotten ->
          throw new IllegalStateException("a lock forgot a version");
      case MutationOutcome.BodyNeeded needed ->
          throw new IllegalStateException("a lock asked for a body");
    };
  }

  private static Response accepted(ObjectClocks clocks) {
    return Response.empty(202, Answers.stored(clocks.newest()));
  }

  /// Removes a version for good, if this device has accepted the decision.
  CompletableFuture<Response> end(ChangeCall call, DeleteVersion delete) {
    Standings.mustBePrimary(primaries, call);
    DueTargets due = listings.due(call);
    return call.device().lane().callAsync(() -> end(call, delete, due));
  }

  private CompletableFuture<Response> end(ChangeCall call, DeleteVersion delete, DueTargets due)
      throws StoreFault {
    Timestamp timestamp = call.timestamp();
    ObjectState there = live(call);
    Registers registers = there.registers();
    if (!delete.isDecided()
        || registers.value(Registers.DECISION).isEmpty()
        || registers.isLocked(now(timestamp), delete.bypass() || wasBypassed(registers))) {
      throw locked();
    }
    Mutation removal = Mutation.Delete.of(call.key(), call.path(), timestamp, asSeen(there), due);
    return call.submit(Guard.NONE, removal).thenCompose(outcome -> ended(call, due, outcome));
  }

  private CompletableFuture<Response> ended(
      ChangeCall call, DueTargets due, MutationOutcome outcome) {
    return switch (outcome) {
      case MutationOutcome.Stored stored ->
          listings.sent(
              call,
              stored,
              due,
              Response.empty(204, Answers.stored(stored.now().state().clocks().newest())));
      case MutationOutcome.Superseded superseded ->
          throw Answers.conflict(superseded.current().newest());
      case MutationOutcome.PreconditionFailed changed ->
          throw new Refused(503, "The version changes too fast");
      case MutationOutcome.NotFound missing -> throw Answers.notFound(missing.current());
      case MutationOutcome.Refusal refusal -> throw Answers.of(refusal);
      case MutationOutcome.Forgotten forgotten ->
          throw new IllegalStateException("a DELETE forgot an object");
      case MutationOutcome.BodyNeeded needed ->
          throw new IllegalStateException("a DELETE asked for a body");
    };
  }
}
