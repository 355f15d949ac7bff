package org.martlet.clusterclient.backend;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.ForwardingBody;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BlockSums;

/// A body that its device has sent without looking at it. No byte is passed on before its whole
/// block has matched its checksum.
///
/// - Bounds: a block and two chunks.
/// - Threads: one consumer; [#close] on any.
final class VerifiedBody extends ForwardingBody {
  private final int[] sums;
  private final LongConsumer damaged;
  private final CRC32C crc = new CRC32C();
  private final ArrayDeque<Chunk> held = new ArrayDeque<>();
  private long received;
  private long verified;
  private long given;
  private boolean closed;

  private VerifiedBody(Body source, int[] sums, LongConsumer damaged) {
    super(source);
    this.sums = sums;
    this.damaged = damaged;
  }

  /// The response as it is, unless it leaves the verification to its receiver.
  ///
  /// @param damaged gets the offset in the body of a block that does not match; must not block
  static CompletableFuture<Response> of(Response response, LongConsumer damaged) {
    String header = response.headers().get(BackendHeaders.BLOCK_SUMS);
    if (header == null) {
      return CompletableFuture.completedFuture(response);
    }
    try {
      int[] sums = BlockSums.decode(header, response.body().length());
      Headers others = response.headers().remove(BackendHeaders.BLOCK_SUMS);
      return CompletableFuture.completedFuture(
          new Response(
              response.status(), others, new VerifiedBody(response.body(), sums, damaged)));
    } catch (IllegalArgumentException e) {
      response.body().close();
      return CompletableFuture.failedFuture(
          new HttpFault(HttpFault.Kind.PROTOCOL, "the checksums of a body are malformed", e));
    }
  }

  /// The checksums that the blocks of a response match, whoever verifies them; none if unknown.
  static int[] sumsOf(Response response) {
    if (response.body() instanceof VerifiedBody body) {
      return body.sums.clone();
    }
    String header = response.headers().get(BackendHeaders.VERIFIED_SUMS);
    try {
      return header == null ? new int[0] : BlockSums.decode(header, response.body().length());
    } catch (IllegalArgumentException malformed) {
      return new int[0];
    }
  }

  @Override
  public CompletableFuture<Chunk> next() {
    CompletableFuture<Chunk> result = new CompletableFuture<>();
    pull(result);
    return result;
  }

  /// In a loop, so that many ready chunks need no deep stack.
  @SuppressWarnings("FutureReturnValueIgnored") // took() looks at the failure
  private void pull(CompletableFuture<Chunk> result) {
    while (!result.isDone()) {
      Chunk ready = takeVerified();
      if (ready.size() > 0) {
        result.complete(ready);
        return;
      }
      CompletableFuture<Chunk> next = source.next();
      if (!next.isDone()) {
        next.whenComplete(
            (chunk, failure) -> {
              took(next, result);
              pull(result);
            });
        return;
      }
      took(next, result);
    }
  }

  private synchronized Chunk takeVerified() {
    if (held.isEmpty() || given + held.getFirst().size() > verified) {
      return Chunk.END;
    }
    given += held.getFirst().size();
    return held.removeFirst();
  }

  private void took(CompletableFuture<Chunk> next, CompletableFuture<Chunk> result) {
    try {
      Chunk chunk = next.join();
      if (chunk.size() == 0) {
        result.complete(end());
      } else if (!hold(chunk)) {
        damaged.accept(verified);
        throw new HttpFault(HttpFault.Kind.PROTOCOL, "the block at " + verified + " is damaged");
      }
    } catch (HttpFault | RuntimeException e) {
      close();
      result.completeExceptionally(HttpFault.of(e));
    }
  }

  private synchronized Chunk end() throws HttpFault {
    if (given < length()) {
      throw new HttpFault(HttpFault.Kind.CLOSED, "the body ended early");
    }
    return Chunk.END;
  }

  /// @return false if a block has ended that does not match
  private synchronized boolean hold(Chunk chunk) throws HttpFault {
    if (closed || received + chunk.size() > length()) {
      chunk.release();
      throw new HttpFault(HttpFault.Kind.ABORTED, "the body was closed, or is too long");
    }
    held.add(chunk);
    ByteBuffer bytes = chunk.bytes();
    for (int last = bytes.limit(); bytes.position() < last; ) {
      long end = Math.min(verified + BlockSums.BLOCK_BYTES, length());
      int count = (int) Math.min(last - bytes.position(), end - received);
      crc.update(bytes.limit(bytes.position() + count));
      received += count;
      if (received == end) {
        if ((int) crc.getValue() != sums[(int) (verified / BlockSums.BLOCK_BYTES)]) {
          return false;
        }
        crc.reset();
        verified = end;
      }
    }
    return true;
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      held.forEach(Chunk::release);
      held.clear();
    }
    source.close();
  }
}
