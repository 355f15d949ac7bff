package org.martlet.common.http.wire;

import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Chunk;

/// The chunks that arrived before their consumer asked for them. The event loop adds those of one
/// read as a batch, so that the consumer can take them all without a change of threads.
///
/// - Bound: two batches, because there is room for one only after the one before was begun.
/// - A chunk that is short enough to be on the heap ends its batch: no budget counts it there.
/// - Threads: the event loop and one consumer.
final class ReadAhead {
  /// Enough for a long read.
  static final int MOST_IN_A_BATCH = 8;

  /// Provides the chunks that have arrived.
  interface Arrived {
    /// Null if there is none.
    @Nullable Chunk take() throws BadMessage;
  }

  private final Queue<Chunk> chunks = new ArrayDeque<>(1);
  private int lastBatch = 1;

  /// Adds a batch, if there is room.
  synchronized void fill(Arrived arrived) throws BadMessage {
    if (!hasRoom()) {
      return;
    }
    for (int count = 1; count <= MOST_IN_A_BATCH; count++) {
      Chunk chunk = arrived.take();
      if (chunk == null) {
        return;
      }
      chunks.add(chunk);
      lastBatch = count;
      if (chunk.size() <= BodyDecoder.GATHERED) {
        return;
      }
    }
  }

  synchronized @Nullable Chunk poll() {
    return chunks.poll();
  }

  synchronized boolean isEmpty() {
    return chunks.isEmpty();
  }

  synchronized boolean hasRoom() {
    return chunks.size() < lastBatch;
  }

  /// Whether it was the last [#poll] that made room.
  synchronized boolean hasNewRoom() {
    return chunks.size() == lastBatch - 1;
  }

  synchronized void release() {
    chunks.forEach(Chunk::release);
    chunks.clear();
  }
}
