package org.martlet.objectserver.server.device;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.server.HttpServerConfig;
import org.martlet.common.runtime.DeviceLane;
import org.martlet.objectserver.store.BlobWriter;
import org.martlet.objectserver.store.StoreFault;

/// Writes a body to a file of its own as it arrives.
///
/// It writes some chunks on the device's threads while it pulls the next ones.
///
/// - Bound: two chunks, and [#SPARE_BYTES] more if the budget has memory to spare.
///
/// - Threads: [#accept] and [#finish] by one at a time; writes on the device's threads for blobs.
public final class BlobSink implements BodyPump.Sink {
  /// Larger writes cost fewer changes of threads, and less in the file system.
  static final int CHUNKS_A_WRITE = 4;

  /// For the chunks that are being written, and those that wait.
  static final int SPARE_BYTES = 2 * CHUNKS_A_WRITE * HttpServerConfig.DEFAULT_CHUNK;

  /// Sees the bytes of a body as they pass.
  @FunctionalInterface
  public interface Observer {
    void see(ByteBuffer bytes);
  }

  /// Stores the body that was written.
  @FunctionalInterface
  public interface Finish<T> {
    CompletableFuture<T> finish(BlobWriter writer) throws StoreFault;
  }

  private final Device device;
  private final DeviceLane lane;
  private final BodyBudget budget;
  private final Observer observer;
  private final SpaceUse use;
  private final boolean hasSpare;
  private final List<Chunk> waiting = new ArrayList<>(CHUNKS_A_WRITE);
  private @Nullable BlobWriter writer;
  private CompletableFuture<@Nullable Void> last = CompletableFuture.completedFuture(null);

  /// The caller must [#close] it.
  BlobSink(Device device, BodyBudget budget, SpaceUse use, Observer observer) {
    this.use = use;
    this.device = device;
    this.lane = device.lanes().blobs();
    this.budget = budget;
    this.hasSpare = budget.takeSpare(SPARE_BYTES);
    this.observer = observer;
  }

  /// Opens the file, and writes the bytes that were collected so far; frees nothing.
  public CompletableFuture<@Nullable Void> begin(List<ByteBuffer> gathered) {
    last =
        lane.resume(
            () -> {
              BlobWriter opened = device.store().newBlob(use);
              writer = opened;
              for (ByteBuffer bytes : gathered) {
                observer.see(bytes.duplicate());
                opened.write(bytes);
              }
              return null;
            });
    return last;
  }

  @Override
  public CompletableFuture<@Nullable Void> accept(Chunk chunk) {
    waiting.add(chunk);
    boolean hasRoom =
        hasSpare
            && waiting.size() < CHUNKS_A_WRITE
            && waiting.stream().mapToInt(Chunk::size).sum() < SPARE_BYTES / 2
            && !last.isCompletedExceptionally();
    return hasRoom ? CompletableFuture.completedFuture(null) : writeWaiting();
  }

  /// @return the end of the write before this one
  private CompletableFuture<@Nullable Void> writeWaiting() {
    CompletableFuture<@Nullable Void> before = last;
    if (!waiting.isEmpty()) {
      List<Chunk> chunks = List.copyOf(waiting);
      waiting.clear();
      last = before.handle((done, failure) -> failure).thenCompose(f -> writeAfter(f, chunks));
    }
    return before;
  }

  private CompletableFuture<@Nullable Void> writeAfter(
      @Nullable Throwable failure, List<Chunk> chunks) {
    if (failure != null) {
      chunks.forEach(Chunk::release);
      return CompletableFuture.failedFuture(failure);
    }
    return lane.resume(() -> write(chunks));
  }

  private @Nullable Void write(List<Chunk> chunks) throws StoreFault {
    try {
      chunks.forEach(chunk -> observer.see(chunk.bytes()));
      opened().write(chunks.stream().map(Chunk::bytes).toArray(ByteBuffer[]::new));
      return null;
    } finally {
      chunks.forEach(Chunk::release);
    }
  }

  /// Runs the last step on the device's threads when everything is written, and closes the file.
  @SuppressWarnings("FutureReturnValueIgnored") // the last write fails if an earlier one does
  public <T> CompletableFuture<T> finish(Finish<T> step) {
    writeWaiting();
    return last.thenCompose(written -> lane.resumeAsync(() -> step.finish(opened())));
  }

  private BlobWriter opened() {
    BlobWriter open = writer;
    if (open == null) {
      throw new IllegalStateException("a body came before its file was opened");
    }
    return open;
  }

  /// Gives up the file, unless its body was submitted. Waits for a running write.
  @SuppressWarnings("FutureReturnValueIgnored") // only the end of the write matters
  void close() {
    waiting.forEach(Chunk::release);
    waiting.clear();
    last.whenComplete(
        (done, failure) -> {
          budget.releaseSpare(hasSpare ? SPARE_BYTES : 0);
          lane.execute(this::closeFile);
        });
  }

  private void closeFile() {
    BlobWriter open = writer;
    if (open != null) {
      open.close();
    }
  }
}
