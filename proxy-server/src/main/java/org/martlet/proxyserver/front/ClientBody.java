package org.martlet.proxyserver.front;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.ForwardingBody;
import org.martlet.common.http.HttpFault;
import org.martlet.storageservice.container.SharedMemory;

/// Counts the bytes of a client's body, charges for them on demand, and records why it broke off.
///
/// - Threads: the counters may be read on any thread.
final class ClientBody extends ForwardingBody {
  /// The memory for each byte: the byte itself, and what is parsed from it.
  private static final int FACTOR = 4;

  /// So many bytes are free, so that strangers who fill the pool cannot keep usual log-ins out.
  private static final int ALLOWANCE = 4096;

  private final AtomicLong received = new AtomicLong();
  private volatile SharedMemory.@Nullable Part memory;
  private volatile HttpFault.@Nullable Kind fault;

  ClientBody(Body source) {
    super(source);
  }

  long received() {
    return received.get();
  }

  Optional<HttpFault.Kind> fault() {
    return Optional.ofNullable(fault);
  }

  @Override
  public CompletableFuture<Chunk> next() {
    SharedMemory.Part part = memory;
    CompletableFuture<Chunk> next = source.next();
    return (part == null ? next : next.thenApply(chunk -> paid(chunk, part)))
        .whenComplete(this::note);
  }

  /// Charges for the body as it arrives, until [#release].
  void chargeTo(SharedMemory.Part part) {
    memory = memory == null ? part : memory;
  }

  void release() {
    Optional.ofNullable(memory).ifPresent(SharedMemory.Part::close);
  }

  private Chunk paid(Chunk chunk, SharedMemory.Part part) {
    if (part.resize(FACTOR * Math.max(0, received.get() + chunk.size() - ALLOWANCE))) {
      return chunk;
    }
    chunk.release();
    throw new CompletionException(
        new HttpFault(HttpFault.Kind.EXHAUSTED, "too many long forms and calls are arriving"));
  }

  private void note(@Nullable Chunk chunk, @Nullable Throwable problem) {
    if (chunk != null) {
      received.addAndGet(chunk.size());
    }
    Throwable cause = problem instanceof CompletionException ? problem.getCause() : problem;
    if (cause instanceof HttpFault httpFault) {
      fault = httpFault.kind();
    }
  }

  @Override
  public void allowLongChunks() {
    source.allowLongChunks();
  }
}
