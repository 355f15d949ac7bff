package org.martlet.objectserver.store.engine;

import java.io.IOException;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.martlet.objectserver.volume.Envelope;
import org.martlet.objectserver.volume.RecordHeader;
import org.martlet.objectserver.volume.RecordLocation;
import org.martlet.objectserver.volume.VolumeInfo;
import org.martlet.objectserver.volume.VolumeScanner;

/// The offsets at which compaction can cut the end off a sealed volume.
///
/// - Bound: about [#MOST_OFFSETS] of them.
/// - Threads: one; blocks.
final class VolumeTail implements VolumeScanner.Visitor {
  private static final int MOST_OFFSETS = 1 << 15;

  private final VolumeRewrite.Tools tools;
  private final long distance;
  private final NavigableSet<Long> offsets = new TreeSet<>();

  private VolumeTail(VolumeRewrite.Tools tools, long size) {
    this.tools = tools;
    this.distance = size / MOST_OFFSETS;
    offsets.add(VolumeInfo.FIRST_RECORD);
  }

  /// Walks the headers of a volume's records.
  static VolumeTail of(VolumeRewrite.Tools tools, int volume, long size) throws IOException {
    VolumeTail tail = new VolumeTail(tools, size);
    new VolumeScanner(tools.parts().volumes()).scan(volume, VolumeInfo.FIRST_RECORD, size, tail);
    return tail;
  }

  /// Where to cut in order to take at most so many bytes off, or else as few as possible.
  ///
  /// @param size of the volume now; it has at least one record
  long cut(long size, long most) {
    NavigableSet<Long> left = offsets.headSet(size, false);
    Long offset = left.ceiling(size - most);
    return offset == null ? left.last() : offset;
  }

  @Override
  public void record(RecordHeader header, @Nullable Envelope envelope, RecordLocation at)
      throws IOException {
    if (!tools.goesOn().test(at.offset())) {
      throw new VolumeRewrite.Stopped(at.volume());
    }
    tools.pace().bytes(at.headLength());
    if (at.offset() - offsets.last() > distance) {
      offsets.add(at.offset());
    }
  }

  /// The rewrite of that part reports the damage.
  @Override
  public void damaged(int volume, long from, long to) {}
}
