package org.martlet.common.http;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Makes bodies from others, and reads them.
public final class Bodies {
  private Bodies() {}

  /// The whole content in memory; the body is closed if that fails.
  ///
  /// - Errors: [HttpFault.Kind#TOO_LARGE] as soon as it is certain that there are more than `limit`
  ///   bytes; the failures of [Body#next].
  /// - Threads: any; does not block.
  public static CompletableFuture<byte[]> readAll(Body body, int limit) {
    CompletableFuture<byte[]> whole = new CompletableFuture<>();
    if (body.length() > limit) {
      body.close();
      whole.completeExceptionally(tooLarge(limit));
    } else {
      new Reader(body, limit, whole, new Pieces()).run();
    }
    return whole;
  }

  /// A body whose chunks come from a function.
  ///
  /// @param length the sum of all chunks, or -1
  /// @param next see [Body#next]
  /// @param close see [Body#close]
  public static Body pulling(long length, Supplier<CompletableFuture<Chunk>> next, Runnable close) {
    return pulling(length, next, Headers::new, close);
  }

  /// The same, with trailers that are requested after the end.
  public static Body pulling(
      long length,
      Supplier<CompletableFuture<Chunk>> next,
      Supplier<Headers> trailers,
      Runnable close) {
    return new PulledBody(length, next, trailers, close);
  }

  /// A body over an array that several bodies may share. It is sent in pieces while the receiver
  /// takes them. So a slow reader costs one piece of memory, not the whole array.
  ///
  /// @param content must not be changed
  /// @param ended runs once, when the last piece was taken or the body is closed
  public static Body sliced(byte[] content, Runnable ended) {
    return new SlicedBody(content, ended);
  }

  /// The remaining bytes of buffers on the heap, one after the other, without a copy. They are sent
  /// in pieces while the receiver takes them.
  ///
  /// @param buffers their bytes must not be changed
  public static Body joined(List<ByteBuffer> buffers) {
    Queue<Chunk> chunks = new ConcurrentLinkedQueue<>();
    long length = 0;
    for (ByteBuffer buffer : buffers) {
      for (int at = buffer.position(); at < buffer.limit(); at += Body.LONG_CHUNK) {
        ByteBuffer piece = buffer.slice(at, Math.min(Body.LONG_CHUNK, buffer.limit() - at));
        chunks.add(new ChunkPiece(Chunk.END, piece.asReadOnlyBuffer()));
      }
      length += buffer.remaining();
    }
    return pulling(
        length,
        () ->
            CompletableFuture.completedFuture(Objects.requireNonNullElse(chunks.poll(), Chunk.END)),
        chunks::clear);
  }

  static HttpFault tooLarge(long limit) {
    return new HttpFault(HttpFault.Kind.TOO_LARGE, "a body is longer than " + limit + " bytes");
  }

  private record PulledBody(
      long length,
      Supplier<CompletableFuture<Chunk>> source,
      Supplier<Headers> ending,
      Runnable closing)
      implements Body {
    @Override
    public CompletableFuture<Chunk> next() {
      return source.get();
    }

    @Override
    public Headers trailers() {
      return ending.get();
    }

    @Override
    public void close() {
      closing.run();
    }
  }

  /// Reads in a loop, so that a body with many ready chunks does not need a deep stack.
  private record Reader(Body body, int limit, CompletableFuture<byte[]> whole, Pieces bytes)
      implements Runnable {
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // took() looks at the failure
    public void run() {
      while (true) {
        CompletableFuture<Chunk> next = body.next();
        if (!next.isDone()) {
          next.whenComplete(
              (chunk, fault) -> {
                if (took(next)) {
                  run();
                }
              });
          return;
        }
        if (!took(next)) {
          return;
        }
      }
    }

    private boolean took(CompletableFuture<Chunk> next) {
      Chunk chunk;
      try {
        chunk = next.join();
      } catch (RuntimeException e) {
        body.close();
        whole.completeExceptionally(
            e instanceof CompletionException && e.getCause() != null ? e.getCause() : e);
        return false;
      }
      int size = chunk.size();
      if (size == 0) {
        whole.complete(bytes.joined());
        return false;
      }
      if (size > limit - bytes.size()) {
        chunk.release();
        body.close();
        whole.completeExceptionally(tooLarge(limit));
        return false;
      }
      byte[] copy = new byte[size];
      chunk.bytes().get(copy);
      chunk.release();
      bytes.add(copy);
      return true;
    }
  }

  /// The same body, but each chunk is shown to a watcher first, which must not keep it.
  public static Body watching(Body body, Consumer<Chunk> watcher) {
    return new Watched(body, watcher);
  }

  private record Watched(Body body, Consumer<Chunk> watcher) implements Body {
    @Override
    public long length() {
      return body.length();
    }

    @Override
    public CompletableFuture<Chunk> next() {
      return body.next()
          .thenApply(
              chunk -> {
                watcher.accept(chunk);
                return chunk;
              });
    }

    @Override
    public void allowLongChunks() {
      body.allowLongChunks();
    }

    @Override
    public Headers trailers() {
      return body.trailers();
    }

    @Override
    public void close() {
      body.close();
    }
  }
}
