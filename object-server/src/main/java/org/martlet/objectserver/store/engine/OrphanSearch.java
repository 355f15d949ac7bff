package org.martlet.objectserver.store.engine;

import com.google.common.primitives.ImmutableLongArray;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.martlet.objectserver.index.ObjectIndex;
import org.martlet.objectserver.volume.BlobFiles;
import org.martlet.objectserver.volume.ReadPace;

/// Finds the blob files that no object refers to. The ids of one directory lie all over the index,
/// so it sorts those of many directories, and reads the index's references once beside them.
///
/// - Bound: [#IDS] ids, and those of one directory.
record OrphanSearch(BlobFiles blobs, ObjectIndex index, ReadPace pace, Auditor.Orphans orphans) {
  private static final int IDS = 1 << 19;
  private static final int PAGE = 4096;

  /// @return how many files were removed
  int run() throws IOException {
    int removed = 0;
    ImmutableLongArray.Builder ids = ImmutableLongArray.builder();
    int count = 0;
    for (String directory : blobs.directories()) {
      pace.bytes(0);
      List<Long> listed = blobs.list(directory);
      ids.addAll(listed);
      count += listed.size();
      if (count >= IDS) {
        removed += removeUnreferenced(ids.build().toArray());
        ids = ImmutableLongArray.builder();
        count = 0;
      }
    }
    return removed + removeUnreferenced(ids.build().toArray());
  }

  private int removeUnreferenced(long[] ids) throws IOException {
    Arrays.sort(ids);
    int removed = 0;
    for (int next = 0; next < ids.length; ) {
      pace.bytes(0);
      long[] referenced =
          index.blobs(ids[next] - 1, PAGE).stream().mapToLong(ObjectIndex.BlobOwner::id).toArray();
      long last = referenced.length < PAGE ? Long.MAX_VALUE : referenced[PAGE - 1];
      List<Long> suspects = new ArrayList<>();
      do {
        long id = ids[next++];
        if (Arrays.binarySearch(referenced, id) < 0 && !blobs.isUnsettled(id)) {
          suspects.add(id);
        }
      } while (next < ids.length && ids[next] <= last && suspects.size() < PAGE);
      removed += suspects.isEmpty() ? 0 : orphans.remove(suspects);
    }
    return removed;
  }
}
