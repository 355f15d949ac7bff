package org.martlet.common.http;

import com.google.common.primitives.Bytes;
import java.util.ArrayList;
import java.util.List;

/// Collects the chunks of a body, and joins them once. A growing array would copy a long body
/// several times, and need three times its size.
///
/// - Threads: one at a time.
final class Pieces {
  /// Up to this length they are joined at once, or tiny chunks would cost many times their bytes.
  private static final int SHORT = 512;

  private final List<byte[]> pieces = new ArrayList<>();
  private int size;

  /// Keeps the array.
  void add(byte[] piece) {
    size += piece.length;
    boolean joins = !pieces.isEmpty() && pieces.getLast().length + piece.length <= SHORT;
    pieces.add(joins ? Bytes.concat(pieces.removeLast(), piece) : piece);
  }

  int size() {
    return size;
  }

  byte[] joined() {
    return pieces.size() == 1 ? pieces.getFirst() : Bytes.concat(pieces.toArray(byte[][]::new));
  }
}
