package org.martlet.common.disk;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// What reads have cost a disk with one head, and left in its page cache.
///
/// Threads: any.
public final class ReadCounts {
  private final Set<Path> cached = new HashSet<>();
  private final Map<Path, RangeSet<Long>> prefetched = new HashMap<>();
  private Path lastFile;
  private long lastEnd;
  private long seeks;
  private long bytes;

  /// Later reads of the range cost nothing.
  synchronized void prefetch(Path file, long position, int length) {
    read(file, position, length);
    prefetched
        .computeIfAbsent(file, first -> TreeRangeSet.create())
        .add(Range.closedOpen(position, position + length));
  }

  synchronized void read(Path file, long position, int length) {
    if (prefetched.containsKey(file)
        && prefetched.get(file).encloses(Range.closedOpen(position, position + length))) {
      return;
    }
    seeks += file.equals(lastFile) && position == lastEnd ? 0 : 1;
    bytes += length;
    lastFile = file;
    lastEnd = position + length;
    cached.add(file);
  }

  synchronized void dropped(Path file) {
    cached.remove(file);
  }

  public synchronized void clear() {
    cached.clear();
    prefetched.clear();
    lastFile = null;
    seeks = 0;
    bytes = 0;
  }

  /// Reads that did not begin where the one before ended.
  public synchronized long seeks() {
    return seeks;
  }

  public synchronized long bytes() {
    return bytes;
  }

  /// The files that were read since their pages were last dropped.
  public synchronized Set<Path> cachedFiles() {
    return Set.copyOf(cached);
  }

  @Override
  public synchronized String toString() {
    return seeks + " seeks, " + bytes + " bytes";
  }
}
