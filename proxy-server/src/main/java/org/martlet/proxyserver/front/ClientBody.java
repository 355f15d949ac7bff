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

/// Counts the bytes of a client's body, and records why it broke off.
///
/// - Threads: the counters may be read on any thread.
final class ClientBody extends ForwardingBody {
  private final AtomicLong received = new AtomicLong();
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
    return source.next().whenComplete(this::note);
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
