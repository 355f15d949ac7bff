package org.martlet.objectserver.server.device;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.http.Body;

/// The memory of one reception of a body, within the budget.
///
/// - Invariant: bytes from the budget are returned exactly once, when the memory is free.
/// - Threads: one at a time.
public final class BodyMemory {
  private final BodyBudget budget;
  private final Device device;
  private GatheredBody gathered;
  private long reserved;
  private boolean isLong;

  /// @param expected the length of the body if known, otherwise -1
  public BodyMemory(BodyBudget budget, Device device, long expected, ReadBuffers buffers) {
    this.budget = budget;
    this.device = device;
    this.gathered = new GatheredBody(expected, buffers);
  }

  /// Reserves this many bytes from the budget, once.
  public CompletableFuture<@Nullable Void> reserve(long bytes) {
    return budget
        .take(device.name(), bytes)
        .thenApply(
            taken -> {
              reserved = bytes;
              return null;
            });
  }

  /// The same for a body that arrives at its client's pace, if there is plenty of room.
  public boolean reserveForSlow(long bytes) {
    boolean isRoom = budget.takeForSlow(device.name(), bytes);
    reserved = isRoom ? bytes : 0;
    return isRoom;
  }

  /// The same for one of the device's [BufferedBodies], before anything is collected.
  boolean reserveForLong(long bytes) {
    long segments = GatheredBody.roomFor(bytes);
    isLong = device.longBodies().reserve(segments);
    if (isLong) {
      reserved = segments;
      gathered = new GatheredBody(-1, device.longBodies().buffers());
    }
    return isLong;
  }

  /// How many bytes may be collected.
  public long reserved() {
    return reserved;
  }

  public GatheredBody gathered() {
    return gathered;
  }

  /// A sink for a body that needs a file; give it to [#end].
  public BlobSink newBlob(SpaceUse use, BlobSink.Observer observer) {
    return new BlobSink(device, budget, use, observer);
  }

  /// Frees all; idempotent.
  public void free() {
    long bytes = reserved;
    reserved = 0;
    try {
      gathered.release();
    } finally {
      if (isLong) {
        device.longBodies().release(bytes);
      } else {
        budget.release(device.name(), bytes);
      }
    }
  }

  /// Ends a reception: frees the memory, and gives up the file, unless its body was submitted.
  ///
  /// @param blob the file of the body, if it has one
  /// @param failure the reason why the body was not received; the rest is then discarded
  public void end(Body body, @Nullable BlobSink blob, @Nullable Throwable failure) {
    try {
      if (failure != null) {
        body.close();
      }
      if (blob != null) {
        blob.close();
      }
    } finally {
      free();
    }
  }
}
