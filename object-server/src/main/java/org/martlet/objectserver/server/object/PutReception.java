package org.martlet.objectserver.server.object;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.erasure.CodedBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Refused;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.model.Md5;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.Standing;
import org.martlet.common.runtime.Invariant;
import org.martlet.objectserver.server.device.BlobSink;
import org.martlet.objectserver.server.device.BodyBudget;
import org.martlet.objectserver.server.device.BodyMemory;
import org.martlet.objectserver.server.device.BodyPump;
import org.martlet.objectserver.server.device.CommitGate;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.device.GatheredBody;
import org.martlet.objectserver.server.device.ReadBuffers;
import org.martlet.objectserver.state.Etag;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.store.BlobWriter;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.Guard;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.NewBody;
import org.martlet.objectserver.store.StoreFault;

/// Receives the body of one PUT, and stores it.
///
/// Small bodies are collected in memory within the budget. Others are written to a file as they
/// arrive. A body of unknown length begins in memory, and moves to a file when it becomes too
/// large. If the reception ends early, for whatever reason, nothing is stored, and all memory is
/// free again.
///
/// - Threads: one step at a time: the body's event loop, then the device's threads.
final class PutReception {
  private static final CompletableFuture<@Nullable Void> DONE =
      CompletableFuture.completedFuture(null);

  private final PutRequest request;
  private final DueTargets due;
  private final CommitGate gate;
  private final Device device;
  private final Body body;
  private final int inlineLimit;
  private final @Nullable MessageDigest md5;
  private final BodyMemory memory;
  private final GatheredBody gathered;
  private boolean small;
  private boolean checkedBefore;
  private @Nullable BlobSink blob;

  PutReception(
      PutRequest request, DueTargets due, BodyBudget budget, ReadBuffers buffers, CommitGate gate) {
    this.gate = gate;
    this.request = request;
    this.due = due;
    this.device = request.call().device();
    this.body = request.call().object().server().request().body();
    this.inlineLimit = device.store().inlineLimit();
    this.md5 = request.transfer().isPlain() ? Md5.digest() : null;
    this.memory = new BodyMemory(budget, device, body.length(), buffers);
    this.gathered = memory.gathered();
  }

  /// Completes with the committer's outcome, or fails with the reason for the answer.
  ///
  /// @param standing of the device before it looks at the object
  CompletableFuture<MutationOutcome> receive(Standing standing) {
    small = request.expectedBytes() >= 0 && request.expectedBytes() <= inlineLimit;
    checkedBefore = !small || request.call().object().server().expectsContinue();
    CompletableFuture<?> admitted =
        checkedBefore ? device.lanes().admitting(small).call(this::checkBefore) : DONE;
    return admitted
        .thenCompose(checked -> reserve())
        .thenRun(() -> consent(standing))
        .thenCompose(ready -> BodyPump.run(body, this::accept))
        .thenCompose(received -> store())
        .whenComplete((outcome, failure) -> memory.end(body, blob, failure));
  }

  /// A voter has nothing to add to the consent that the first read of the body sends.
  private void consent(Standing standing) {
    ServerRequest server = request.call().object().server();
    if (standing != Standing.VOTER && server.expectsContinue()) {
      Headers headers = new Headers();
      standing.write(headers);
      server.sendContinue(headers);
    }
  }

  /// Refuses the request before a byte of the body is read.
  private boolean checkBefore() throws StoreFault {
    Optional<MutationOutcome.Refusal> refusal =
        device.store().refusal(Math.max(1, request.expectedBytes()));
    if (refusal.isPresent()) {
      throw Answers.of(refusal.get());
    }
    Optional<RewriteRequest> rewrite = request.rewrite();
    if (rewrite.isPresent()) {
      rewrite.get().original();
      return true;
    }
    Refused objection;
    DeviceChange change = request.call().change();
    if (request.isConditional()) {
      objection = request.objection(request.call().stored());
    } else if (change.isTentative()
        || (change.heedsPromises() && !request.transfer().hasTrailers())) {
      // Without trailers, the commit checks it: the refusal depends on the body.
      objection = null;
    } else {
      Optional<IndexedObject> indexed = device.store().lookup(request.call().key());
      boolean outdated =
          indexed.isPresent() && !request.timestamp().isAfter(indexed.get().clocks().data());
      objection = outdated ? Answers.conflict(indexed.get().clocks().data()) : null;
    }
    if (request.transfer().hasTrailers()) {
      TentativeChanges.checkBeforeBody(request.call());
    }
    if (objection != null) {
      throw objection;
    }
    return true;
  }

  /// Reserves memory for a body that is, or may be, small.
  private CompletableFuture<@Nullable Void> reserve() {
    if (!small && request.expectedBytes() >= 0) {
      return beginBlob();
    }
    long bytes = body.length() >= 0 ? body.length() : inlineLimit;
    if (!request.transfer().hasTrailers()) {
      return memory.reserve(bytes);
    }
    // A proxy passes this body on as it arrives, and its client may stall for as long as it likes.
    return memory.reserveForSlow(bytes) ? DONE : beginBlob();
  }

  private CompletableFuture<@Nullable Void> beginBlob() {
    body.allowLongChunks();
    BlobSink sink = memory.newBlob(this::observe);
    blob = sink;
    return sink.begin(List.of());
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the next accept, or finish, sees the failure
  private CompletableFuture<@Nullable Void> accept(Chunk chunk) {
    BlobSink sink = blob;
    if (sink != null) {
      return sink.accept(chunk);
    }
    if (gathered.size() + chunk.size() <= inlineLimit) {
      gathered.add(chunk);
      return DONE;
    }
    BlobSink opened = memory.newBlob(this::observe);
    blob = opened;
    CompletableFuture<@Nullable Void> begun =
        opened.begin(gathered.views()).whenComplete((done, failure) -> memory.free());
    opened.accept(chunk);
    return begun;
  }

  private void observe(ByteBuffer bytes) {
    if (md5 != null) {
      md5.update(bytes);
    }
  }

  private CompletableFuture<MutationOutcome> store() {
    BlobSink sink = blob;
    if (sink != null) {
      return sink.finish(this::commit);
    }
    return checkedBefore
        ? device.lane().resumeAsync(this::commitGathered)
        : device.lane().callAsync(this::commitGathered);
  }

  private CompletableFuture<MutationOutcome> commit(BlobWriter writer) throws StoreFault {
    return submit(writer.finish());
  }

  private CompletableFuture<MutationOutcome> commitGathered() throws StoreFault {
    Invariant.check(
        gathered.size() <= memory.reserved(), "a body took more memory than it asked for");
    List<ByteBuffer> views = gathered.views();
    views.forEach(view -> observe(view.duplicate()));
    return submit(NewBody.inline(views));
  }

  private CompletableFuture<MutationOutcome> submit(NewBody stored) throws StoreFault {
    Etag computed = md5 == null ? null : Etag.of(md5.digest());
    ObjectRecord record = request.record(stored.size(), stored.crc32c(), computed, body.trailers());
    if (request.coded().isEmpty()) {
      return submit(record, stored);
    }
    CodedBody coded = request.coded().get();
    return gate.pass(
        coded, () -> submit(record, NewBody.inFragments(coded.size(), coded.crc32c())));
  }

  private CompletableFuture<MutationOutcome> submit(ObjectRecord record, NewBody stored)
      throws StoreFault {
    Optional<RewriteRequest> rewrite = request.rewrite();
    if (rewrite.isPresent()) {
      return rewrite.get().submit(record, stored, due);
    }
    Mutation put = new Mutation.Put(record, stored, request.precondition(), due);
    return request.call().submit(condition(), put);
  }

  /// A condition is about the current version. If that is not the record that is written, its state
  /// is read now, and must be the same at the commit.
  private Guard condition() throws StoreFault {
    ObjectKey written = request.call().key();
    if (!request.isConditional()) {
      return Guard.NONE;
    }
    ObjectKey current = device.store().current(written.own());
    if (current.equals(written)) {
      return Guard.NONE;
    }
    Optional<ObjectState> there = request.call().with(current).stored();
    Refused objection = request.objection(there);
    if (objection != null) {
      TentativeChanges.checkPromise(request.call());
      throw objection;
    }
    return Guard.unchanged(there);
  }
}
