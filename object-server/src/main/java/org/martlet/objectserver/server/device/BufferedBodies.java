package org.martlet.objectserver.server.device;

import com.google.common.primitives.Ints;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.wire.BufferPool;
import org.martlet.common.http.wire.EventLoops;

/// The long bodies that one hard disk collects in memory, to write each in one piece with the log.
///
/// They have memory of their own, since they arrive at their clients' pace. Nobody waits for it: a
/// body that finds none becomes a file. Complete ones take turns before the committer, so that its
/// queue stays short for small changes, and refuses no body that has come the whole way.
///
/// - Bound: [#HELD_BYTES], a second or two of the disk's time.
/// - Threads: any; nothing blocks.
public final class BufferedBodies {
  static final long HELD_BYTES = 128 << 20;

  /// The group that is being written, and the next one.
  static final long COMMITTING_BYTES = 32 << 20;

  /// What all devices of a process share.
  ///
  /// @param free in bytes
  public record Memory(Semaphore free, ReadBuffers buffers) {
    public static Memory of(EventLoops loops, long bytes) {
      return new Memory(
          new Semaphore(Ints.saturatedCast(bytes)),
          new PooledBuffers(new BufferPool(loops, Math.max(1 << 20, bytes))));
    }
  }

  private record Turn(long bytes, CompletableFuture<@Nullable Void> begun) {}

  private final Memory memory;
  private final ArrayDeque<Turn> waiting = new ArrayDeque<>();
  private long held;
  private long committing;

  public BufferedBodies(Memory memory) {
    this.memory = memory;
  }

  ReadBuffers buffers() {
    return memory.buffers();
  }

  /// @return whether the bytes are reserved, until [#release]
  synchronized boolean reserve(long bytes) {
    boolean isRoom = held + bytes <= HELD_BYTES && memory.free().tryAcquire((int) bytes);
    held += isRoom ? bytes : 0;
    return isRoom;
  }

  synchronized void release(long bytes) {
    held -= bytes;
    memory.free().release((int) bytes);
  }

  /// Commits a body when those before it leave room.
  <T> CompletableFuture<T> inTurn(long bytes, Supplier<CompletableFuture<T>> commit) {
    Turn turn = new Turn(bytes, new CompletableFuture<>());
    synchronized (this) {
      waiting.add(turn);
    }
    beginTurns(0);
    return turn.begun()
        .thenCompose(begun -> commit.get())
        .whenComplete((result, failure) -> beginTurns(bytes));
  }

  private void beginTurns(long endedBytes) {
    List<Turn> next = new ArrayList<>();
    synchronized (this) {
      committing -= endedBytes;
      while (!waiting.isEmpty() && committing + waiting.getFirst().bytes() <= COMMITTING_BYTES) {
        committing += waiting.getFirst().bytes();
        next.add(waiting.removeFirst());
      }
    }
    next.forEach(turn -> turn.begun().complete(null));
  }
}
