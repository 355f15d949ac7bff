package org.martlet.storageservice.object;

import java.util.Optional;
import org.martlet.common.http.Chunk;
import org.martlet.common.model.ByteSize;

/// A body on its way into a [BodyStore]. Call [#whole] once, and if it is empty, [#read] the body.
///
/// - Errors: a [Failure] if it does not arrive as announced, or is too large.
/// - Threads: one; blocks.
interface Content {
  /// As announced; -1 if unknown.
  long length();

  /// All bytes of a short body, which must not be changed.
  ///
  /// @param enough a body with more bytes counts as long
  Optional<byte[]> whole(ByteSize enough) throws InterruptedException;

  /// The next piece of a long body, owned by the caller; [Chunk#END] after the last.
  Chunk read() throws InterruptedException;

  /// Whether the pieces are on the heap, where no budget of connections counts them.
  default boolean isOnHeap() {
    return false;
  }

  /// The ETag to store, 32 hexadecimal digits. Nothing can be read afterwards.
  String etag() throws InterruptedException;
}
