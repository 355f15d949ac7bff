package org.martlet.objectserver.store.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.objectserver.index.ObjectIndex;
import org.martlet.objectserver.volume.KnownVolume;
import org.martlet.objectserver.volume.Volumes;

/// Keeps what a start needs of each sealed volume in the index, so that it need not open the files.
///
/// - Invariant: the table has only volumes before the index's position. They do not change while
///   it has them, and their numbers are not given out again while this index lives. It may lack
///   some, and have some that are gone: the directory says which exist.
/// - Threads: any.
final class VolumeTable {
  private final ObjectIndex index;
  private final Volumes volumes;
  private volatile boolean isBehind;
  private int leftOut;

  /// @param isBehind whether the start had to open volumes that the table may have
  VolumeTable(ObjectIndex index, Volumes volumes, boolean isBehind) {
    this.index = index;
    this.volumes = volumes;
    this.isBehind = isBehind;
  }

  /// Whether [#update] has work although the log has not changed.
  boolean isBehind() {
    return isBehind;
  }

  /// Keeps a volume whose size will change out of the table, from the next flush on.
  ///
  /// @param volume 0 for none
  synchronized void leaveOut(int volume) {
    leftOut = volume;
    isBehind = true;
  }

  /// Call this before the index is flushed.
  synchronized void update() throws KeyValueFault {
    SortedMap<Integer, Long> sealed = volumes.sealed().headMap(index.position().volume());
    Map<Integer, KnownVolume> stored = index.startKeys().volumes();
    List<KnownVolume> added = new ArrayList<>();
    for (int number : sealed.keySet()) {
      KnownVolume volume =
          number != leftOut && stored.remove(number) == null ? volumes.get(number) : null;
      if (volume != null) {
        added.add(volume);
      }
    }
    index.startKeys().changeVolumes(added, stored.keySet());
    isBehind = false;
  }
}
