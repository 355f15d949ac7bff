package org.martlet.cli.plan;

import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.FragmentFrame;

/// What repair spends on one replica or fragment. A sync counts as the seeks that it takes.
///
/// - Source: `docs/internals/performance/replication.md`, "Filling a replaced disk".
///
/// @param kept whole copies for replicas
record ItemCost(Scheme kept, double bytes) {
  /// The most disks from which a page of fragments is read.
  private static final int SOURCES_OF_PAGE = 32;

  private static final double PAGE_BYTES = 4 << 20;
  private static final int PAGE_ITEMS = 128;

  /// What clients' writes leave in volumes.
  private static final int INLINE_BYTES = 256 << 10;

  /// With its share of the index.
  private static final double SEEKS_IN_VOLUME = 1.1;

  /// Record, directory, inode and bytes. A stream also seeks for the checksums.
  private static final double SEEKS_IN_FILE = 4;

  /// Streams on the same disk take turns after so many bytes.
  private static final double STREAM_PIECE = 1 << 20;

  private static final double SEEKS_TO_WRITE_PAGE = 2;
  private static final double SEEKS_TO_WRITE_FILE = 5;

  private boolean isInPage() {
    return bytes <= FragmentFrame.MAX_FRAGMENT;
  }

  private double itemsOfPage() {
    return isInPage() ? Math.min(PAGE_ITEMS, Math.ceil(PAGE_BYTES / bytes)) : 1;
  }

  /// On each of its sources. A full disk has the items of a window too far apart to save any.
  double readSeeks() {
    if (bytes <= INLINE_BYTES) {
      return SEEKS_IN_VOLUME;
    }
    return SEEKS_IN_FILE + (isInPage() ? 0 : 1 + bytes / STREAM_PIECE);
  }

  double writeSeeks() {
    return isInPage() ? SEEKS_TO_WRITE_PAGE / itemsOfPage() : SEEKS_TO_WRITE_FILE;
  }

  /// The disks that a page reads from, or a stream.
  double sourcesAtOnce(double sources) {
    return Math.min(Math.min(sources, SOURCES_OF_PAGE), kept.data() * itemsOfPage());
  }

  /// Besides those for its sources, a page has one to look and one to write; a stream has four.
  double requests(double sources) {
    if (kept.isCopies()) {
      return 2 / itemsOfPage();
    }
    return (sourcesAtOnce(sources) + (isInPage() ? 2 : 4)) / itemsOfPage();
  }
}
