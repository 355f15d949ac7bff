package org.martlet.replicator.run.http;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.martlet.common.replication.FrameHead;
import org.martlet.common.replication.HashList;
import org.martlet.replicator.run.RecordFrame;

/// Splits an answer into frames, without reading their content.
public final class FrameReader {
  private FrameReader() {}

  /// @throws IllegalArgumentException if the bytes are not complete frames
  static List<RecordFrame> read(byte[] bytes) {
    List<RecordFrame> frames = new ArrayList<>();
    ByteBuffer rest = ByteBuffer.wrap(bytes);
    while (rest.hasRemaining()) {
      int from = rest.position();
      FrameHead head = FrameHead.read(rest);
      long end = from + head.frameBytes();
      if (end > bytes.length || frames.size() == HashList.MAX_ENTRIES) {
        throw new IllegalArgumentException("a frame is cut short, or there are too many");
      }
      frames.add(new RecordFrame(head, ByteBuffer.wrap(bytes, from, (int) (end - from)).slice()));
      rest.position((int) end);
    }
    return frames;
  }
}
