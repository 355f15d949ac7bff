package org.martlet.common.http;

import java.nio.ByteBuffer;

/// A part of a larger chunk. The larger one is released with its last part.
///
/// @param whole the larger chunk, which this part owns a share of; [Chunk#END] for a part of an
///     array, which the garbage collector frees
/// @param view the part, read-only
record ChunkPiece(Chunk whole, ByteBuffer view) implements Chunk {
  /// @param whole stays the caller's
  static ChunkPiece of(Chunk whole, int from, int size) {
    Chunk owned = whole.retain();
    return new ChunkPiece(owned, owned.bytes().slice(from, size));
  }

  @Override
  public int size() {
    return view.remaining();
  }

  @Override
  public ByteBuffer bytes() {
    return view.duplicate();
  }

  @Override
  public Chunk retain() {
    return new ChunkPiece(whole.retain(), view);
  }

  @Override
  public void release() {
    whole.release();
  }
}
