package org.martlet.objectserver.server.object;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendFields;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.Standing;
import org.martlet.objectserver.server.device.BodyBudget;
import org.martlet.objectserver.server.device.BodyReception;
import org.martlet.objectserver.server.device.CommitGate;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.device.ReadBuffers;
import org.martlet.objectserver.state.Etag;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.Guard;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.KeptBody;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.NewBody;
import org.martlet.objectserver.store.Precondition;
import org.martlet.objectserver.store.StoreFault;

/// Decides about one PUT before its body is received, and stores it afterwards.
final class PutReception implements BodyReception.Receiver {
  /// A record has the time at which its upload began. If that is older than the reclaim age and no
  /// primary has taken the record, a handoff can neither hand it over nor drop it.
  private static final Duration SLOWEST_TO_HANDOFF = Duration.ofDays(1);

  private final PutRequest request;
  private final DueTargets due;
  private final CommitGate gate;
  private final Device device;
  private final Body body;
  private final Standing standing;
  private final InstantSource clock;
  private final Instant begun;
  private final @Nullable MessageDigest md5;

  /// @param standing of the device before it looks at the object
  PutReception(
      PutRequest request, DueTargets due, CommitGate gate, Standing standing, InstantSource clock) {
    this.clock = clock;
    this.begun = clock.instant();
    this.gate = gate;
    this.request = request;
    this.due = due;
    this.device = request.call().device();
    this.body = request.call().object().server().request().body();
    this.standing = standing;
    this.md5 = request.transfer().isPlain() ? Md5.digest() : null;
  }

  /// Completes with the committer's outcome, or fails with the reason for the answer.
  CompletableFuture<MutationOutcome> receive(BodyBudget budget, ReadBuffers buffers) {
    return new BodyReception(
            device,
            request.call().object().server(),
            request.expectedBytes(),
            request.transfer().hasTrailers(),
            this,
            budget,
            buffers)
        .receive();
  }

  @Override
  public ObjectPath owner() {
    return request.call().path();
  }

  @Override
  public SpaceUse spaceUse() {
    SpaceUse use = request.call().spaceUse();
    return request.coded().isPresent() ? use.orMore(SpaceUse.METADATA) : use;
  }

  /// A voter has nothing to add to the consent that the first read of the body sends.
  @Override
  public void consent() {
    ServerRequest server = request.call().object().server();
    if (standing != Standing.VOTER && server.expectsContinue()) {
      Headers headers = new Headers();
      standing.write(headers);
      server.sendContinue(headers);
    }
  }

  @Override
  public void checkBefore() throws StoreFault {
    Optional<RewriteRequest> rewrite = request.rewrite();
    if (rewrite.isPresent()) {
      rewrite.get().original();
      return;
    }
    Refused objection;
    DeviceChange change = request.call().change();
    if (change.isTentative() || (change.heedsPromises() && !request.transfer().hasTrailers())) {
      // Without trailers, the commit checks it: the refusal depends on the body.
      objection = null;
    } else {
      objection =
          device
              .store()
              .lookup(request.call().key())
              .map(IndexedObject::clocks)
              .filter(this::supersedes)
              .map(stored -> Answers.conflict(stored.data()))
              .orElse(null);
    }
    if (request.transfer().hasTrailers()) {
      TentativeChanges.checkBeforeBody(request.call());
    }
    if (objection != null) {
      throw objection;
    }
  }

  /// Whether the stored state makes this body needless. A loss record lacks the body of its clock.
  private boolean supersedes(ObjectClocks stored) {
    int order = stored.data().compareTo(request.timestamp());
    return order > 0 || (order == 0 && stored.loss().isEmpty());
  }

  @Override
  public void observe(ByteBuffer bytes) {
    if (md5 != null) {
      md5.update(bytes);
    }
  }

  @Override
  public CompletableFuture<MutationOutcome> submit(NewBody stored) throws StoreFault {
    if (standing == Standing.LEFT && clock.instant().isAfter(begun.plus(SLOWEST_TO_HANDOFF))) {
      throw new Refused(503, "This upload has taken over a day, so only primaries store it");
    }
    BackendFields.timestamp(request.call().object().headers(), BackendHeaders.COMMIT_BY)
        .ifPresent(gate::mustBeInTime);
    if (request.transfer().isKept()) {
      return keep(stored);
    }
    Etag computed = md5 == null ? null : Etag.of(md5.digest());
    ObjectRecord record = request.record(stored.size(), stored.crc32c(), computed, body.trailers());
    if (request.coded().isEmpty()) {
      return submit(record, stored);
    }
    CodedBody coded = request.coded().get();
    return gate.pass(
        coded, () -> submit(record, NewBody.inFragments(coded.size(), coded.crc32c())));
  }

  /// It needs no [CommitGate]: the commit replaces a record that names the same fragments, so this
  /// device has never denied them.
  private CompletableFuture<MutationOutcome> keep(NewBody received) throws StoreFault {
    if (received.size() > 0) {
      throw new Refused(400, "A PUT that keeps the stored body has no bytes");
    }
    KeptBody kept = new KeptBody(request.transfer().lengthHint().orElseThrow());
    return submit(request.record(kept.size(), received.crc32c(), null, new Headers()), kept);
  }

  private CompletableFuture<MutationOutcome> submit(ObjectRecord record, NewBody stored)
      throws StoreFault {
    Optional<RewriteRequest> rewrite = request.rewrite();
    if (rewrite.isPresent()) {
      return rewrite.get().submit(record, stored, due);
    }
    Mutation put = new Mutation.Put(record, stored, Precondition.NONE, due);
    return request.call().submit(Guard.NONE, put);
  }
}
