package org.martlet.storageservice.join;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.container.LostFailure;
import org.martlet.storageservice.container.SegmentFailure;

/// Joins several bodies. The next ones are opened shortly before the current one ends, so that the
/// reader need not wait between them.
///
/// - Bounds: [#AHEAD_BYTES] before the end of the open bodies, up to [#AHEAD] more are opened.
/// - Threads: one consumer; opening a body blocks, so it runs on a virtual thread of its own, one
///   at a time.
public final class SegmentsBody implements Body {
  /// The next body is opened when this many bytes of the open ones are left: a few milliseconds for
  /// fast clients.
  static final long AHEAD_BYTES = 4 << 20;

  /// The most bodies that are open before their turn.
  static final int AHEAD = 4;

  private final long length;
  private final Source source;
  private final ReentrantLock lock = new ReentrantLock();

  /// Bodies that are open before their turn. The lock guards this field and those below.
  private final Queue<Opened> ahead = new ArrayDeque<>();

  /// Whether the current body has at most [#AHEAD_BYTES] left.
  private boolean near;

  private boolean opening;
  private boolean ended;
  private boolean closed;
  private @Nullable HttpFault fault;
  private @Nullable CompletableFuture<Optional<Opened>> waiting;

  /// The body that is being read.
  private volatile Opened current;

  /// Its remaining bytes, and whether a new body may replace it if it fails. Only the consumer uses
  /// these fields.
  private long left;

  private boolean resumable = true;

  /// Provides one part after the other.
  @FunctionalInterface
  public interface Source {
    /// The next part; empty after the last. May block.
    Optional<Part> next() throws HttpFault, InterruptedException;
  }

  /// A part, which can be opened more than once.
  @FunctionalInterface
  public interface Part {
    /// The body from an offset on, with a known length. May block.
    Body open(long from) throws HttpFault, InterruptedException;
  }

  /// @param length the length of the whole part, of which the body may be only the end
  private record Opened(Part part, Body body, long length) {
    static Opened of(Part part) throws HttpFault, InterruptedException {
      Body body = part.open(0);
      return new Opened(part, body, body.length());
    }
  }

  private SegmentsBody(long length, Opened first, Source source) {
    this.length = length;
    this.current = first;
    this.left = first.body.length();
    this.source = source;
  }

  /// Opens the first part.
  ///
  /// @param length the length of all parts together; -1 if unknown
  /// @throws Failure if the first part is missing or does not match
  public static Body open(long length, Source source) throws InterruptedException {
    try {
      Optional<Part> first = source.next();
      return first.isEmpty()
          ? Body.empty()
          : new SegmentsBody(length, Opened.of(first.get()), source);
    } catch (HttpFault e) {
      throw unopened(e);
    }
  }

  /// What a fault means to a client whose response has not begun.
  public static Failure unopened(HttpFault fault) {
    if (fault.getCause() instanceof KeyFailure noKey) {
      return noKey;
    }
    if (fault.getCause() instanceof LostFailure lost) {
      return lost;
    }
    boolean later =
        fault.getCause() instanceof Failure failure && failure.kind() == Failure.Kind.UNAVAILABLE;
    return later ? Failure.unavailable("a segment cannot be read", fault) : new SegmentFailure();
  }

  @Override
  public long length() {
    return length;
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // the inner future is the result
  public CompletableFuture<Chunk> next() {
    CompletableFuture<Chunk> next = current.body.next();
    if (next.isDone() && !next.isCompletedExceptionally()) {
      Chunk chunk = next.join();
      return chunk.size() > 0 ? taken(chunk, next) : following();
    }
    return next.handle(
            (chunk, problem) -> {
              if (problem != null) {
                return again(problem);
              }
              return chunk.size() > 0 ? taken(chunk, next) : following();
            })
        .thenCompose(result -> result);
  }

  private CompletableFuture<Chunk> taken(Chunk chunk, CompletableFuture<Chunk> next) {
    left -= chunk.size();
    if (left <= AHEAD_BYTES) {
      lookAhead();
    }
    return next;
  }

  /// Replaces a body that failed by a new one from the same offset. Servers give up a body that
  /// nobody reads for a minute, which happens to bodies that were opened early for a slow client.
  ///
  /// A wrong checksum is final: it concerns bytes that the client already has.
  private CompletableFuture<Chunk> again(Throwable problem) {
    if (!resumable || HttpFault.of(problem).kind() == HttpFault.Kind.PROTOCOL) {
      return CompletableFuture.failedFuture(HttpFault.of(problem));
    }
    resumable = false;
    Part part = current.part;
    long from = current.length - left;
    CompletableFuture<Optional<Opened>> opened = new CompletableFuture<>();
    Thread.ofVirtual().name("segment-again").start(() -> reopen(part, from, opened));
    return opened.thenCompose(this::begin);
  }

  private void reopen(Part part, long from, CompletableFuture<Optional<Opened>> opened) {
    try {
      opened.complete(Optional.of(new Opened(part, part.open(from), current.length)));
    } catch (HttpFault | RuntimeException e) {
      opened.completeExceptionally(e);
    } catch (InterruptedException e) {
      opened.completeExceptionally(interrupted(e));
    }
  }

  private CompletableFuture<Chunk> following() {
    return nextOpened()
        .thenCompose(
            opened -> {
              resumable = true;
              return begin(opened);
            });
  }

  private CompletableFuture<Chunk> begin(Optional<Opened> opened) {
    if (opened.isEmpty()) {
      return CompletableFuture.completedFuture(Chunk.END);
    }
    current = opened.get();
    left = current.body.length();
    if (isClosed()) {
      current.body.close();
    }
    return next();
  }

  /// The body that was opened first; empty after the last.
  private CompletableFuture<Optional<Opened>> nextOpened() {
    lock.lock();
    try {
      Opened first = ahead.poll();
      if (first != null) {
        near = isShort(first);
        startOpening();
        return CompletableFuture.completedFuture(Optional.of(first));
      }
      if (fault != null) {
        return CompletableFuture.failedFuture(fault);
      }
      if (ended || closed) {
        return CompletableFuture.completedFuture(Optional.empty());
      }
      CompletableFuture<Optional<Opened>> later = new CompletableFuture<>();
      waiting = later;
      startOpening();
      return later;
    } finally {
      lock.unlock();
    }
  }

  private void lookAhead() {
    lock.lock();
    try {
      near = true;
      startOpening();
    } finally {
      lock.unlock();
    }
  }

  /// Call this with the lock held.
  private void startOpening() {
    if (!opening && wantsMore()) {
      opening = true;
      Thread.ofVirtual().name("next-segment").start(this::openNext);
    }
  }

  /// Call this with the lock held.
  private boolean wantsMore() {
    if (ended || closed || fault != null) {
      return false;
    }
    long bytes = ahead.stream().mapToLong(opened -> opened.body.length()).sum();
    return waiting != null || (near && ahead.size() < AHEAD && bytes <= AHEAD_BYTES);
  }

  private static boolean isShort(Opened opened) {
    return opened.body.length() <= AHEAD_BYTES;
  }

  private void openNext() {
    boolean more = true;
    while (more) {
      try {
        Optional<Part> part = source.next();
        more = hand(part.isEmpty() ? Optional.empty() : Optional.of(Opened.of(part.get())));
      } catch (HttpFault | RuntimeException e) {
        fail(HttpFault.of(e));
        return;
      } catch (InterruptedException e) {
        fail(interrupted(e));
        return;
      }
    }
  }

  /// Passes an opened segment to the waiting reader, or keeps it for later.
  ///
  /// @return whether to open more
  private boolean hand(Optional<Opened> opened) {
    CompletableFuture<Optional<Opened>> taker;
    boolean unwanted;
    boolean more;
    lock.lock();
    try {
      taker = waiting;
      waiting = null;
      unwanted = closed;
      ended = ended || opened.isEmpty();
      if (taker != null) {
        near = opened.filter(SegmentsBody::isShort).isPresent();
      } else if (!unwanted) {
        opened.ifPresent(ahead::add);
      }
      more = wantsMore();
      opening = more;
    } finally {
      lock.unlock();
    }
    if (unwanted) {
      opened.ifPresent(body -> body.body.close());
    }
    if (taker != null) {
      taker.complete(opened);
    }
    return more;
  }

  private void fail(HttpFault problem) {
    CompletableFuture<Optional<Opened>> taker;
    lock.lock();
    try {
      opening = false;
      fault = problem;
      taker = waiting;
      waiting = null;
    } finally {
      lock.unlock();
    }
    if (taker != null) {
      taker.completeExceptionally(problem);
    }
  }

  private static HttpFault interrupted(InterruptedException e) {
    return new HttpFault(HttpFault.Kind.ABORTED, "the next segment was not waited for", e);
  }

  private boolean isClosed() {
    lock.lock();
    try {
      return closed;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Headers trailers() {
    return new Headers();
  }

  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      ahead.forEach(opened -> opened.body.close());
      ahead.clear();
    } finally {
      lock.unlock();
    }
    current.body.close();
  }
}
