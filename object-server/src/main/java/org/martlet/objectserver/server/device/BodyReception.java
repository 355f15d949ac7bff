package org.martlet.objectserver.server.device;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.budget.Priority;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Request;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.runtime.Invariant;
import org.martlet.objectserver.store.BlobWriter;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.NewBody;
import org.martlet.objectserver.store.StoreFault;

/// Receives the body of one object or fragment, and stores it.
///
/// Small bodies are collected in memory within the budget, and so are a hard disk's
/// [BufferedBodies]. Others are written to a file as they arrive. A body of unknown length begins
/// in memory, and moves to a file when it becomes too large. If the reception ends early, for
/// whatever reason, nothing is stored, and all memory is free again.
///
/// - Threads: one step at a time: the body's event loop, then the device's threads.
public final class BodyReception {
  private static final CompletableFuture<@Nullable Void> DONE =
      CompletableFuture.completedFuture(null);

  private final Device device;
  private final Request request;
  private final Body body;
  private final Receiver receiver;
  private final long expectedBytes;
  private final boolean isPassedOn;
  private final int inlineLimit;
  private final boolean small;
  private final boolean checkedBefore;
  private final BodyMemory memory;
  private boolean isLong;
  private @Nullable BlobSink blob;

  /// Decides about the body.
  public interface Receiver {
    /// Refuses the request before a byte is read. A small body that is on its way already comes
    /// without this call.
    default void checkBefore() throws StoreFault {}

    /// The object that the body belongs to.
    ObjectPath owner();

    /// What the body counts as when the device is nearly full.
    default SpaceUse spaceUse() {
      return SpaceUse.DATA;
    }

    /// Called just before the first read; must not block.
    default void consent() {}

    /// Sees all bytes, in order.
    default void observe(ByteBuffer bytes) {}

    CompletableFuture<MutationOutcome> submit(NewBody received) throws StoreFault;
  }

  /// @param expectedBytes -1 if unknown
  /// @param isPassedOn whether the sender passes on what it gets from a client
  public BodyReception(
      Device device,
      ServerRequest request,
      long expectedBytes,
      boolean isPassedOn,
      Receiver receiver,
      BodyBudget budget,
      ReadBuffers buffers) {
    this.device = device;
    this.request = request.request();
    this.body = request.request().body();
    this.receiver = receiver;
    this.expectedBytes = expectedBytes;
    this.isPassedOn = isPassedOn;
    this.inlineLimit = device.store().inlineLimit();
    this.small = expectedBytes >= 0 && expectedBytes <= inlineLimit;
    this.checkedBefore = !small || request.expectsContinue();
    this.memory = new BodyMemory(budget, device, body.length(), buffers);
  }

  /// Completes with the committer's outcome, or fails with the reason for the answer.
  public CompletableFuture<MutationOutcome> receive() {
    CompletableFuture<?> admitted =
        checkedBefore ? device.lanes().admitting(small).call(this::checkBefore) : DONE;
    return admitted
        .thenCompose(checked -> reserve())
        .thenRun(receiver::consent)
        .thenCompose(ready -> BodyPump.run(body, this::accept))
        .thenCompose(received -> store())
        .whenComplete((outcome, failure) -> memory.end(body, blob, failure));
  }

  private boolean checkBefore() throws StoreFault {
    Optional<MutationOutcome.Refusal> refusal =
        device.store().refusal(receiver.spaceUse(), Math.max(1, expectedBytes));
    if (refusal.isPresent()) {
      throw new StoreFault("the device takes no body", refusal.get());
    }
    receiver.checkBefore();
    isLong =
        expectedBytes > inlineLimit
            && expectedBytes <= device.store().longInlineLimit()
            && !isPart()
            && device.store().wantsLongBodies()
            && memory.reserveForLong(expectedBytes);
    return true;
  }

  /// The space of a deleted part must return within minutes, and compaction may wait for ever.
  private boolean isPart() {
    return UploadNames.containerOfParts(receiver.owner()).isPresent();
  }

  /// Reserves memory for a body that is, or may be, small.
  private CompletableFuture<@Nullable Void> reserve() {
    if (isLong) {
      body.allowLongChunks();
      return DONE;
    }
    if (!small && expectedBytes >= 0) {
      return beginBlob();
    }
    long bytes = body.length() >= 0 ? body.length() : inlineLimit;
    if (!isPassedOn) {
      return memory.reserve(bytes);
    }
    // A proxy passes this body on as it arrives, and its client may stall for as long as it likes.
    return memory.reserveForSlow(bytes) ? DONE : beginBlob();
  }

  private CompletableFuture<@Nullable Void> beginBlob() {
    body.allowLongChunks();
    BlobSink sink = memory.newBlob(receiver.spaceUse(), receiver::observe);
    blob = sink;
    return sink.begin(List.of());
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the next accept, or finish, sees the failure
  private CompletableFuture<@Nullable Void> accept(Chunk chunk) {
    BlobSink sink = blob;
    if (sink != null) {
      return sink.accept(chunk);
    }
    GatheredBody gathered = memory.gathered();
    if (gathered.size() + chunk.size() <= (isLong ? expectedBytes : inlineLimit)) {
      gathered.add(chunk);
      return DONE;
    }
    BlobSink opened = memory.newBlob(receiver.spaceUse(), receiver::observe);
    blob = opened;
    CompletableFuture<@Nullable Void> begun =
        opened.begin(gathered.views()).whenComplete((done, failure) -> memory.free());
    opened.accept(chunk);
    return begun;
  }

  private CompletableFuture<MutationOutcome> store() {
    BlobSink sink = blob;
    if (sink != null) {
      return sink.finish(this::commit);
    }
    if (isLong) {
      // Background work waits for the disk's budget, and would keep clients waiting with its turn.
      return Priority.of(request) == Priority.CLIENT
          ? device.longBodies().inTurn(expectedBytes, this::commitLong)
          : commitLong();
    }
    return checkedBefore
        ? device.lane().resumeAsync(this::commitGathered)
        : device.lane().callAsync(this::commitGathered);
  }

  private CompletableFuture<MutationOutcome> commit(BlobWriter writer) throws StoreFault {
    return receiver.submit(writer.finish());
  }

  private CompletableFuture<MutationOutcome> commitLong() {
    return device.lanes().blobs().resumeAsync(this::commitGathered);
  }

  private CompletableFuture<MutationOutcome> commitGathered() throws StoreFault {
    GatheredBody gathered = memory.gathered();
    Invariant.check(
        gathered.size() <= memory.reserved(), "a body took more memory than it asked for");
    List<ByteBuffer> views = gathered.views();
    views.forEach(view -> receiver.observe(view.duplicate()));
    return receiver.submit(NewBody.inline(views));
  }
}
