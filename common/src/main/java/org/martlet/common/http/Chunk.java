package org.martlet.common.http;

import java.nio.ByteBuffer;

/// A piece of a body in memory, with an owner.
///
/// - Ownership: the receiver of a chunk must release it once, or pass it on. After [#release],
///   nobody may use its bytes.
/// - Threads: one at a time.
public interface Chunk {
  /// The result of [Body#next] after the last byte; empty, and needs no release.
  @SuppressWarnings("ClassInitializationDeadlock") // nothing else names that class
  Chunk END = new EndChunk();

  /// Bytes in this chunk; 0 only for [#END].
  int size();

  /// A read-only view of the bytes, valid until [#release]; each call returns a new position.
  ByteBuffer bytes();

  /// Adds an owner, who must release it, too.
  Chunk retain();

  void release();

  /// Some of the bytes, at least one, without a copy. The caller owns the result, and still owns
  /// this chunk.
  default Chunk slice(int offset, int length) {
    return length == size() ? retain() : ChunkPiece.of(this, offset, length);
  }

  /// A chunk over an array that the caller no longer changes.
  static Chunk of(byte[] bytes) {
    return of(bytes, 0, bytes.length);
  }

  static Chunk of(byte[] bytes, int offset, int length) {
    return length == 0
        ? END
        : new ChunkPiece(END, ByteBuffer.wrap(bytes, offset, length).slice().asReadOnlyBuffer());
  }
}
