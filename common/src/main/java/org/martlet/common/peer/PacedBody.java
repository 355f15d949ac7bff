package org.martlet.common.peer;

import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.ForwardingBody;
import org.martlet.common.http.HttpFault;

/// A body that takes each chunk from a budget before it passes it on.
///
/// - Threads: waits on virtual threads of its own.
public final class PacedBody extends ForwardingBody {
  private final Budget budget;

  public PacedBody(Body source, Budget budget) {
    super(source);
    this.budget = budget;
  }

  @Override
  public CompletableFuture<Chunk> next() {
    return source.next().thenComposeAsync(this::paid, Thread::startVirtualThread);
  }

  private CompletableFuture<Chunk> paid(Chunk chunk) {
    try {
      budget.takeBytes(chunk.size());
      return CompletableFuture.completedFuture(chunk);
    } catch (ReplicaFault e) {
      chunk.release();
      close();
      return CompletableFuture.failedFuture(
          new HttpFault(HttpFault.Kind.ABORTED, "the work has stopped"));
    }
  }
}
