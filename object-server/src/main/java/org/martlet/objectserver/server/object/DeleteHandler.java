package org.martlet.objectserver.server.object;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.Facet;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.DeviceCommand.Delete;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.DeviceCommand.PutMarker;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.Versioning;
import org.martlet.objectserver.state.HeaderMap;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.Guard;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.Precondition;
import org.martlet.objectserver.store.StoreFault;

/// DELETE of an object. Writes a tombstone, even if there is no object, or a delete marker if
/// versions are kept. Removes a version if the request names one.
final class DeleteHandler {
  private final ListingUpdates listings;

  DeleteHandler(ListingUpdates listings) {
    this.listings = listings;
  }

  /// The deletion that a request means.
  ///
  /// @param key of the record to delete
  /// @param shown whether there is something to delete
  /// @param marker whether to write a delete marker
  /// @param endsMarker whether this removes a delete marker
  private record Deletion(
      ObjectKey key,
      boolean shown,
      boolean marker,
      boolean endsMarker,
      CompletableFuture<MutationOutcome> outcome) {}

  CompletableFuture<Response> delete(ChangeCall call, Delete delete) {
    return run(call, due -> hide(call, delete, due));
  }

  CompletableFuture<Response> putMarker(ChangeCall call, PutMarker marker) {
    HeaderMap metadata =
        marker.foreignId().isEmpty()
            ? HeaderMap.EMPTY
            : HeaderMap.of(Map.of(Attributes.FOREIGN_ID, marker.foreignId()));
    return run(
        call, due -> mark(call, VersionKeys.key(call.key(), marker.version()), metadata, due));
  }

  CompletableFuture<Response> deleteVersion(ChangeCall call, DeleteVersion delete) {
    return run(call, due -> remove(call, delete, due));
  }

  /// Looks at the device, and submits a deletion. Blocks.
  private interface Plan {
    Deletion submit(DueTargets due) throws StoreFault;
  }

  private CompletableFuture<Response> run(ChangeCall call, Plan plan) {
    DueTargets due = listings.due(call);
    return call.device()
        .lane()
        .call(() -> plan.submit(due))
        .thenCompose(
            deletion ->
                deletion.outcome.thenCompose(outcome -> answer(call, due, deletion, outcome)));
  }

  /// Deletes the current version. Older versions stay, and a marker hides them.
  private static Deletion hide(ChangeCall call, Delete delete, DueTargets due) throws StoreFault {
    ObjectKey own = call.key();
    if (delete.versioning() == Versioning.NEVER && !call.device().store().hasVersions(own)) {
      return end(call, delete.bypass(), Guard.NONE, due);
    }
    return mark(
        call,
        delete.addsVersion() ? own.with(Facet.VERSION, call.timestamp()) : own,
        HeaderMap.EMPTY,
        due);
  }

  /// Writes a delete marker.
  ///
  /// @param key the version of the marker; for a marker that was moved here, it is older than its
  ///     clock
  private static Deletion mark(ChangeCall call, ObjectKey key, HeaderMap metadata, DueTargets due)
      throws StoreFault {
    Timestamp timestamp = call.timestamp();
    ObjectKey current = call.device().store().current(call.key());
    boolean shown =
        call.with(current)
            .stored()
            .map(state -> Expiry.isShown(state, call.expiryTime()))
            .orElse(false);
    Mutation deletion =
        new Mutation.Delete(
            new ObjectRecord(key, call.path(), ObjectState.marker(timestamp, metadata)),
            Precondition.NONE,
            due);
    return new Deletion(key, shown, true, false, call.submit(Guard.NONE, deletion));
  }

  /// Removes one version for good.
  private static Deletion remove(ChangeCall call, DeleteVersion delete, DueTargets due)
      throws StoreFault {
    Optional<ObjectState> stored = call.stored();
    if (stored.isPresent() && isLocked(stored.get(), call.timestamp(), delete.bypass())) {
      throw locked();
    }
    return end(call, delete.bypass(), delete.ifOlder() ? older(call) : Guard.NONE, due);
  }

  /// The condition under which a version stays an old one.
  ///
  /// @throws Refused 409 if it is the current one
  private static Guard older(ChangeCall call) throws StoreFault {
    ObjectKey current = call.device().store().current(call.key().own());
    if (current.equals(call.key())) {
      throw notOlder();
    }
    return Guard.unchanged(call.with(current).stored());
  }

  private static Refused notOlder() {
    return new Refused(409, "The version is the current one, or the current one has just changed");
  }

  private static boolean isLocked(ObjectState state, Timestamp now, boolean bypass) {
    return state.registers().isLocked(now, bypass) && !state.registers().isRemoved();
  }

  private static Refused locked() {
    return new Refused(403, "The version is locked");
  }

  /// Writes a tombstone over one record. Looks at the record first: an expired object gets 404, and
  /// a condition needs an object to be checked against.
  private static Deletion end(ChangeCall call, boolean bypass, Guard guard, DueTargets due)
      throws StoreFault {
    Timestamp timestamp = call.timestamp();
    // The guard of a claimed deletion checks this condition by itself.
    OptionalLong ifDeleteAt =
        call.change().isClaimed() ? OptionalLong.empty() : call.change().ifDeleteAt();
    Optional<ObjectState> stored = call.stored();
    if (ifDeleteAt.isPresent() && stored.isEmpty()) {
      throw Answers.notFound(Optional.empty());
    }
    boolean mayBeLocked = stored.isPresent() && !stored.get().registers().isEmpty();
    Precondition condition =
        ifDeleteAt.isEmpty() && !mayBeLocked
            ? Precondition.NONE
            : current ->
                mayEnd(current.map(o -> o.record().state()), timestamp, ifDeleteAt, bypass);
    // An expired version must not uncover an older one.
    boolean leavesMarker =
        ifDeleteAt.isPresent()
            && (!call.key().isOwn() || call.device().store().hasVersions(call.key()));
    Mutation.Delete tombstone =
        leavesMarker
            ? new Mutation.Delete(
                new ObjectRecord(call.key(), call.path(), ObjectState.marker(timestamp)),
                condition,
                due)
            : Mutation.Delete.of(call.key(), call.path(), timestamp, condition, due);
    boolean isMarker =
        call.change().command() instanceof DeleteVersion
            && stored.filter(state -> state.data().isMarker()).isPresent();
    boolean shown =
        isMarker
            || (stored.isPresent()
                && (ifDeleteAt.isPresent() || Expiry.isKept(stored.get(), call.expiryTime())));
    return new Deletion(call.key(), shown, false, isMarker, call.submit(guard, tombstone));
  }

  private static boolean mayEnd(
      Optional<ObjectState> current, Timestamp timestamp, OptionalLong ifDeleteAt, boolean bypass) {
    if (current.isPresent() && isLocked(current.get(), timestamp, bypass)) {
      return false;
    }
    return ifDeleteAt.isEmpty()
        || (current.isPresent() && isDueThen(current.get(), timestamp, ifDeleteAt.getAsLong()));
  }

  /// Leaves it to the committer to refuse this as outdated, if there is something newer: 409, not
  /// 412.
  private static boolean isDueThen(ObjectState state, Timestamp timestamp, long deleteAt) {
    return !timestamp.isAfter(state.data().timestamp())
        || (state.isLive() && state.deleteAt() == deleteAt);
  }

  private CompletableFuture<Response> answer(
      ChangeCall call, DueTargets due, Deletion deletion, MutationOutcome outcome) {
    return switch (outcome) {
      case MutationOutcome.Stored stored ->
          listings.sent(call, stored, due, deleted(deletion, stored));
      case MutationOutcome.Superseded superseded ->
          throw Answers.conflict(superseded.current().data());
      case MutationOutcome.PreconditionFailed failed -> {
        if (call.change().isClaimed()) {
          throw Answers.preconditionFailed(call);
        }
        if (call.change().command() instanceof DeleteVersion delete && delete.ifOlder()) {
          throw notOlder();
        }
        throw call.change().ifDeleteAt().isPresent()
            ? new Refused(412, "X-If-Delete-At and X-Delete-At do not match")
            : locked();
      }
      case MutationOutcome.NotFound missing -> throw Answers.notFound(missing.current());
      case MutationOutcome.Refusal refusal -> throw Answers.of(refusal);
      case MutationOutcome.Forgotten forgotten ->
          throw new IllegalStateException("a DELETE forgot an object");
      case MutationOutcome.BodyNeeded needed ->
          throw new IllegalStateException("a DELETE asked for a body");
    };
  }

  private static Response deleted(Deletion deletion, MutationOutcome.Stored stored) {
    boolean live = stored.before().isPresent() && stored.before().get().isLive();
    Headers headers =
        Headers.of(
            BackendHeaders.STORED_TIMESTAMP, stored.now().state().data().timestamp().internal());
    if (deletion.marker || deletion.endsMarker) {
      headers.set(BackendHeaders.DELETE_MARKER, "true");
      headers.set(BackendHeaders.OBJECT_VERSION, VersionKeys.version(deletion.key).toString());
    }
    return deletion.shown && (live || deletion.marker || deletion.endsMarker)
        ? Response.empty(204, headers)
        : new Refused(404, "The resource could not be found.", headers).response();
  }
}
