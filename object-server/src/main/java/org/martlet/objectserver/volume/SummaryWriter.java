package org.martlet.objectserver.volume;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.DiskFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the summary of the newest volume while the volume grows, so that no record is read for
/// it.
///
/// - Invariant: an item reaches the file only after its record is on stable storage.
/// - Durability: the name with the first group, and the items only at the volume's end.
/// - Errors: none. After a fault, the rest of this volume gets no summary.
/// - Threads: the committer's only.
final class SummaryWriter {
  private static final Logger LOG = LoggerFactory.getLogger(SummaryWriter.class);

  private record Item(RecordLocation at, ByteBuffer bytes) {}

  private final Summaries summaries;
  private final List<Item> ofGroup = new ArrayList<>();
  private ByteBuffer block = ByteBuffer.allocate(0);
  private @Nullable VolumeHeader volume;
  private @Nullable DiskFile file;
  private long written;

  /// The range of the volume whose items are in the block.
  private long from;

  private long to;

  SummaryWriter(Summaries summaries) {
    this.summaries = summaries;
  }

  /// Call [#finish] before.
  void begin(VolumeHeader next) {
    volume = next;
    written = 0;
  }

  void add(RecordLocation at, byte[] item) {
    ofGroup.add(new Item(at, ByteBuffer.wrap(item)));
  }

  void dropGroup() {
    ofGroup.clear();
  }

  /// The records of the group are on stable storage.
  void keepGroup() {
    try {
      for (Item item : ofGroup) {
        append(item);
      }
    } catch (IOException e) {
      giveUp(e);
    }
    ofGroup.clear();
  }

  private void append(Item item) throws IOException {
    if (volume == null) {
      return;
    }
    if (item.at().offset() != to || block.remaining() < item.bytes().remaining()) {
      writeBlock(volume);
    }
    if (from == to) {
      block = block.capacity() > 0 ? block : ByteBuffer.allocate(Summaries.MAX_BLOCK);
      block.clear().position(Summaries.HEADER_BYTES);
      from = item.at().offset();
    }
    block.put(item.bytes());
    to = item.at().end();
  }

  private void writeBlock(VolumeHeader of) throws IOException {
    if (file == null) {
      // Even an empty summary tells a start that its volume has existed.
      file = summaries.create(of.number());
      summaries.syncEntries();
    }
    if (from == to) {
      return;
    }
    Summaries.seal(block.flip(), of.salt(), from, to);
    file.write(block, written);
    written += block.limit();
    from = to;
  }

  /// Makes the summary durable. No more items are added to it.
  void finish() {
    try {
      if (volume != null && from != to) {
        writeBlock(volume);
      }
      if (file != null) {
        file.force(false);
      }
      close();
    } catch (IOException e) {
      giveUp(e);
    }
  }

  private void giveUp(IOException e) {
    LOG.warn("a volume keeps an incomplete summary, which only slows down a rebuild: {}", "" + e);
    close();
  }

  /// Releases the file, without a sync.
  void close() {
    DiskFile open = file;
    file = null;
    volume = null;
    from = to;
    try {
      if (open != null) {
        open.close();
      }
    } catch (IOException e) {
      LOG.warn("closing a summary failed", e);
    }
  }
}
