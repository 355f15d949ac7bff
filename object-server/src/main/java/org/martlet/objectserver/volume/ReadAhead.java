package org.martlet.objectserver.volume;

import org.martlet.common.disk.DiskFile;

/// Keeps a hard disk ahead of the reader of a range of a blob, in stretches so long that the seeks
/// between several readers cost a fifth of its time. Linux's own begin short, by default end at 128
/// KiB, and go past the range.
///
/// - Bound: a stretch and a half of the page cache, and no memory of the process.
/// - Threads: one at a time.
final class ReadAhead {
  private static final long STRETCH = 8 << 20;
  private static final int BLOCK = BlockChecksums.BLOCK_BYTES;

  private final Sweeps sweeps;
  private final DiskFile file;
  private final long size;
  private long fetchedTo;
  private long end;

  /// @param size of the body
  ReadAhead(Sweeps sweeps, DiskFile file, long size) {
    this.sweeps = sweeps;
    this.file = file;
    this.size = size;
  }

  /// A range up to the body's end gets the footer with it, unless that is a long one.
  void expect(long from, long to) {
    end = Math.ceilDiv(to, BLOCK) * BLOCK + (to == size ? BLOCK : 0);
    reached(from);
  }

  void reached(long position) {
    long from = Math.max(fetchedTo, position / BLOCK * BLOCK);
    if (from < end && from - position <= STRETCH / 4) {
      // A short rest is not worth another seek.
      fetchedTo = end - from <= STRETCH + STRETCH / 4 ? end : from + STRETCH;
      sweeps.prefetch(file, from, fetchedTo - from);
    }
  }
}
