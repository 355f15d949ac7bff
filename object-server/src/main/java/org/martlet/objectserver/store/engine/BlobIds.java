package org.martlet.objectserver.store.engine;

import java.io.IOException;
import org.martlet.common.disk.DiskFull;
import org.martlet.objectserver.volume.BlobFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives out the ids of new blobs. The [UploadNote] has each id before its file exists, and
/// until its upload has ended.
///
/// Threads: any; blocks for one sync in [#AT_ONCE] ids.
final class BlobIds {
  private static final Logger LOG = LoggerFactory.getLogger(BlobIds.class);

  /// A start looks for so many files, with about two seeks for each that is missing.
  static final int AT_ONCE = 64;

  private final UploadNote note;
  private final BlobFiles blobs;
  private final Sequences sequences;
  private long next;
  private long end;

  BlobIds(UploadNote note, BlobFiles blobs, Sequences sequences) {
    this.note = note;
    this.blobs = blobs;
    this.sequences = sequences;
  }

  /// The id is unsettled from now on.
  synchronized long next() throws IOException {
    if (next == end) {
      long first = sequences.reserve(AT_ONCE);
      note.write(new UploadNote.Content(first, AT_ONCE, blobs.unsettled()));
      next = first;
      end = first + AT_ONCE;
    }
    long id = next++;
    blobs.announce(id);
    return id;
  }

  /// Writes a first note, if there is space. Call this only if all files of earlier starts were
  /// swept.
  synchronized void beginNotes() throws IOException {
    try {
      note.write(new UploadNote.Content(0, 0, blobs.unsettled()));
    } catch (DiskFull e) {
      LOG.warn("the next start may look at all blobs: {}", e.getMessage());
    }
  }
}
