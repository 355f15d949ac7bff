package org.martlet.objectserver.server.object;

import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.http.Response;
import org.martlet.common.model.Facet;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.VersionId;
import org.martlet.objectserver.server.device.BodyBudget;
import org.martlet.objectserver.server.device.CommitGate;
import org.martlet.objectserver.server.device.Primaries;
import org.martlet.objectserver.server.device.ReadBuffers;
import org.martlet.objectserver.state.Etag;
import org.martlet.objectserver.state.HeaderMap;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.Guard;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.NewBody;
import org.martlet.objectserver.store.Precondition;

/// PUT of an object: receives the body, stores it, and updates the listing.
final class PutHandler {
  private final BodyBudget budget;
  private final ReadBuffers buffers;
  private final ListingUpdates listings;
  private final Standings standings;
  private final Primaries primaries;
  private final CommitGate gate;
  private final InstantSource clock;

  PutHandler(
      BodyBudget budget,
      ReadBuffers buffers,
      ListingUpdates listings,
      Primaries primaries,
      CommitGate gate,
      InstantSource clock) {
    this.clock = clock;
    this.primaries = primaries;
    this.gate = gate;
    this.standings = new Standings(primaries);
    this.budget = budget;
    this.buffers = buffers;
    this.listings = listings;
  }

  CompletableFuture<Response> put(ChangeCall given, Put put) {
    ChangeCall call =
        put.addsVersion()
            ? given.with(given.key().with(Facet.VERSION, given.timestamp()))
            : given.of(put.version());
    PutRequest request = PutRequest.of(call, put);
    if (request.coded().isPresent()) {
      // Nobody asks a handoff before a body is removed.
      Standings.mustBePrimary(primaries, call);
    }
    DueTargets due = listings.due(call);
    return new PutReception(request, due, gate, standings.of(call.object()), clock)
        .receive(budget, buffers)
        .thenCompose(outcome -> answer(call, due, outcome));
  }

  /// Makes a version current, even if this device does not have it yet.
  CompletableFuture<Response> makeCurrent(ChangeCall call, VersionId version) {
    Timestamp timestamp = call.timestamp();
    Etag chosen = new Etag(version.moment().ticks(), version.moment().offset());
    ObjectState state = ObjectState.put(timestamp, chosen, 0, HeaderMap.EMPTY, "", HeaderMap.EMPTY);
    ObjectRecord record =
        new ObjectRecord(call.key().with(Facet.CHOICE, Timestamp.ZERO), call.path(), state);
    DueTargets due = listings.due(call);
    Mutation choice = new Mutation.Put(record, NewBody.inline(List.of()), Precondition.NONE, due);
    return call.device()
        .lane()
        .callAsync(() -> call.submit(Guard.NONE, choice))
        .thenCompose(outcome -> answer(call, due, outcome));
  }

  private CompletableFuture<Response> answer(
      ChangeCall call, DueTargets due, MutationOutcome outcome) {
    return switch (outcome) {
      case MutationOutcome.Stored stored -> listings.sent(call, stored, due, created(call, stored));
      case MutationOutcome.Superseded superseded ->
          throw Answers.conflict(superseded.current().data());
      case MutationOutcome.PreconditionFailed failed -> throw Answers.preconditionFailed(call);
      case MutationOutcome.NotFound missing -> throw Answers.notFound(missing.current());
      case MutationOutcome.Refusal refusal -> throw Answers.of(refusal);
      case MutationOutcome.Forgotten forgotten ->
          throw new IllegalStateException("a PUT forgot an object");
      case MutationOutcome.BodyNeeded needed ->
          throw new IllegalStateException("a PUT came without its body");
    };
  }

  private static Response created(ChangeCall call, MutationOutcome.Stored stored) {
    Headers headers =
        Headers.of(
            "ETag",
            stored.now().state().data().etag().toString(),
            "Last-Modified",
            HttpDate.format(call.timestamp().secondsRoundedUp()),
            BackendHeaders.STORED_TIMESTAMP,
            stored.now().state().clocks().newest().internal());
    if (!call.key().isOwn()) {
      headers.set(BackendHeaders.OBJECT_VERSION, VersionKeys.version(call.key()).toString());
    }
    return Response.empty(201, headers);
  }
}
