package org.martlet.storageservice.seal;

import java.nio.ByteBuffer;
import org.martlet.common.http.Chunk;

/// Turns one body into frames: either [#whole], or by [#fill] and [#flush] in turn.
///
/// Threads: one at a time.
public final class FrameWriter {
  private static final byte[] NONE = {};

  private final FrameKey key;
  private byte[] frame = NONE;
  private int filled;
  private long number;
  private long size;

  FrameWriter(FrameKey key) {
    this.key = key;
  }

  /// The bytes of plaintext that were sealed.
  public long size() {
    return size;
  }

  public byte[] whole(byte[] plain) {
    byte[] frames = new byte[Math.toIntExact(Frames.storedSize(plain.length))];
    for (int from = 0, to = 0; from < plain.length; from += Frames.PLAIN, to += Frames.STORED) {
      key.seal(number++, plain, from, Math.min(Frames.PLAIN, plain.length - from), frames, to);
    }
    size += plain.length;
    return frames;
  }

  /// Takes as many bytes as fit into the current frame.
  ///
  /// @return whether it is full
  public boolean fill(ByteBuffer plain) {
    if (frame.length == 0) {
      frame = key.buffers().take(Frames.STORED);
    }
    int count = Math.min(plain.remaining(), Frames.PLAIN - filled);
    plain.get(frame, filled, count);
    filled += count;
    return filled == Frames.PLAIN;
  }

  /// Seals the current frame, which must be full or the last one; [Chunk#END] if it is empty.
  public Chunk flush() {
    if (filled == 0) {
      return Chunk.END;
    }
    key.seal(number++, frame, 0, filled, frame, 0);
    Chunk sealed = key.buffers().chunk(frame, 0, filled + Frames.TAG);
    size += filled;
    filled = 0;
    frame = NONE;
    return sealed;
  }
}
