package org.martlet.common.fragment;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Splits a page of fragments into its [FragmentFrame]s, as its bytes arrive.
///
/// - Bound: one head. The bytes of fragments are passed on without a copy.
/// - Errors: [IllegalArgumentException], with a message for the sender.
/// - Threads: one at a time.
public final class PageParser {
  /// Receives fragments, one after the other. One may break off: the next then begins, or none.
  public interface Sink {
    /// @return what receives the fragment's bytes
    /// @throws IllegalArgumentException if the frame is not wanted
    Receiver begin(FragmentFrame frame);
  }

  /// Receives one fragment.
  public interface Receiver {
    /// @param piece the next bytes; valid as long as the buffer that the parser got
    void bytes(ByteBuffer piece);

    /// All bytes have come.
    void end();
  }

  private final Sink sink;
  private ByteBuffer head = ByteBuffer.allocate(FragmentFrame.FIXED_BYTES);
  private @Nullable Receiver receiver;
  private int left;

  public PageParser(Sink sink) {
    this.sink = sink;
  }

  /// Uses up the buffer.
  public void accept(ByteBuffer bytes) {
    while (bytes.hasRemaining()) {
      Receiver current = receiver;
      if (current == null) {
        readHead(bytes);
      } else {
        ByteBuffer piece = take(bytes, left);
        left -= piece.remaining();
        current.bytes(piece);
      }
      if (receiver != null && left == 0) {
        receiver.end();
        receiver = null;
      }
    }
  }

  private void readHead(ByteBuffer bytes) {
    head.put(take(bytes, head.remaining()));
    if (head.hasRemaining()) {
      return;
    }
    if (head.capacity() == FragmentFrame.FIXED_BYTES) {
      head = ByteBuffer.allocate(FragmentFrame.headBytes(head)).put(head.flip());
      return;
    }
    FragmentFrame frame = FragmentFrame.read(head.flip());
    head = ByteBuffer.allocate(FragmentFrame.FIXED_BYTES);
    left = frame.length();
    receiver = sink.begin(frame);
  }

  private static ByteBuffer take(ByteBuffer from, int most) {
    ByteBuffer piece = from.slice(from.position(), Math.min(most, from.remaining()));
    from.position(from.position() + piece.remaining());
    return piece;
  }

  /// Checks that the page does not end within a frame.
  public void end() {
    if (receiver != null || head.position() > 0) {
      throw new IllegalArgumentException("a frame is cut short");
    }
  }
}
