package org.martlet.objectserver.audit;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.martlet.objectserver.index.ObjectIndex;
import org.martlet.objectserver.volume.BlobFiles;

/// Finds and removes the blob files of uploads that were never completed, and of objects whose
/// replacement was committed just before a crash.
///
/// Remove files only when the index is up to date with the log, and before anything is written.
/// Only then is it certain that nothing will ever refer to a file that is not in the index.
public record BlobSweep(BlobFiles blobs, ObjectIndex index) {
  /// The files in one of the [BlobFiles#directories] to which no object refers now.
  public List<Long> unreferenced(String directory) throws IOException {
    List<Long> found = new ArrayList<>();
    for (long id : blobs.list(directory)) {
      if (!index.isReferenced(id)) {
        found.add(id);
      }
    }
    return found;
  }

  /// Deletes those of these files that exist, and to which no object refers.
  ///
  /// @return how many
  public long delete(Collection<Long> suspects) throws IOException {
    long deleted = 0;
    for (long id : suspects) {
      deleted += !index.isReferenced(id) && blobs.delete(id) ? 1 : 0;
    }
    return deleted;
  }

  /// Moves such files to quarantine instead.
  public void quarantine(Collection<Long> suspects) throws IOException {
    for (long id : suspects) {
      if (!index.isReferenced(id)) {
        blobs.quarantine(id);
      }
    }
  }

  /// Moves the files back from quarantine to which an object refers again.
  public void restoreReferenced() throws IOException {
    for (long id : blobs.quarantinedIds()) {
      if (index.isReferenced(id) && !blobs.exists(id)) {
        blobs.restore(id);
      }
    }
  }

  /// Removes all files of a directory to which no object refers.
  ///
  /// @param logIsWhole false if records may have been lost. Then a file that is not in the index
  ///     may be the only trace of an acknowledged object, so it is quarantined and not deleted
  /// @return how many
  public long sweep(String directory, boolean logIsWhole) throws IOException {
    List<Long> orphans = unreferenced(directory);
    for (long id : orphans) {
      if (logIsWhole) {
        blobs.delete(id);
      } else {
        blobs.quarantine(id);
      }
    }
    return orphans.size();
  }
}
