package org.martlet.objectserver.server.device;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Chunk;

/// Memory for bytes before they are sent or stored.
@FunctionalInterface
public interface ReadBuffers {
  /// A buffer of this many bytes, or null if there is none now; does not block. The caller must
  /// turn it into a chunk or release it.
  @Nullable Buffer tryAllocate(int bytes);

  /// Whether there is enough for long reads, whose buffers a slow client keeps for a long time.
  default boolean hasPlenty() {
    return false;
  }

  /// Memory that one owner fills.
  interface Buffer {
    /// The buffer, with its own position.
    ByteBuffer bytes();

    /// The bytes in the buffer so far, as a chunk that owns the memory.
    Chunk toChunk();

    /// Returns the unused memory.
    void release();
  }
}
