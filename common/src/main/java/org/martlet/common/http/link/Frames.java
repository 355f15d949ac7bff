package org.martlet.common.http.link;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.martlet.common.http.wire.BadMessage;

/// Frames one behind the other, as the body of one message.
public final class Frames {
  private Frames() {}

  public static byte[] encode(Collection<? extends Frame> frames) {
    FrameCodec codec = new FrameCodec();
    List<ByteBuffer> parts = new ArrayList<>();
    for (Frame frame : frames) {
      parts.add(codec.head(frame));
      parts.add(frame.body().bytes());
    }
    ByteBuffer all = ByteBuffer.allocate(parts.stream().mapToInt(ByteBuffer::remaining).sum());
    parts.forEach(all::put);
    return all.array();
  }

  /// @param most how many frames there may be
  public static List<Frame> decode(byte[] bytes, int most) throws BadMessage {
    FrameCodec codec = new FrameCodec();
    List<Frame> frames = new ArrayList<>();
    for (ByteBuffer in = ByteBuffer.wrap(bytes); in.hasRemaining(); ) {
      int length = in.remaining() < Integer.BYTES ? -1 : in.getInt();
      if (length < 0 || length > in.remaining()) {
        throw new BadMessage("frame " + frames.size() + " ends too early");
      }
      if (frames.size() == most) {
        throw new BadMessage("there are more than " + most + " frames");
      }
      byte[] frame = new byte[length];
      in.get(frame);
      frames.add(codec.decode(frame));
    }
    return frames;
  }
}
