package org.martlet.objectserver.index;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.kv.WriteMode;
import org.martlet.objectserver.volume.KnownVolume;

/// The keys of the index that spare a start the look at every file: the table of volumes, and the
/// blobs that were being removed. A start does without any that is missing or has another shape.
///
/// - Shape: `docs/internals/disk-format.md`, "Format 5".
/// - Threads: any.
public final class StartKeys {
  private static final byte VOLUME_PREFIX = 'h';
  private static final byte[] REMOVALS = {'r'};
  private static final int VOLUME_KEY_BYTES = 1 + Integer.BYTES;

  private final KeyValueStore store;

  StartKeys(KeyValueStore store) {
    this.store = store;
  }

  /// The table of volumes, by their numbers.
  public SortedMap<Integer, KnownVolume> volumes() throws KeyValueFault {
    SortedMap<Integer, KnownVolume> found = new TreeMap<>();
    KeyRange all = KeyRange.startingWith(new byte[] {VOLUME_PREFIX});
    try (KeyValueCursor cursor = store.cursor(Keys.META, all)) {
      for (boolean on = cursor.first(); on; on = cursor.next()) {
        ByteBuffer key = ByteBuffer.wrap(cursor.key());
        ByteBuffer value = ByteBuffer.wrap(cursor.value());
        if (key.limit() == VOLUME_KEY_BYTES && value.limit() == 2 * Long.BYTES) {
          int number = key.getInt(1);
          found.put(number, new KnownVolume(number, value.getLong(), value.getLong()));
        }
      }
    }
    return found;
  }

  /// Changes the table of volumes. The next flush makes that durable.
  public void changeVolumes(Collection<KnownVolume> added, Collection<Integer> removed)
      throws KeyValueFault {
    KeyValueBatch batch = store.newBatch();
    removed.forEach(number -> batch.delete(Keys.META, key(number)));
    for (KnownVolume volume : added) {
      ByteBuffer value = ByteBuffer.allocate(2 * Long.BYTES);
      value.putLong(volume.salt()).putLong(volume.size());
      batch.put(Keys.META, key(volume.number()), value.array());
    }
    if (batch.count() > 0) {
      store.write(batch, WriteMode.NO_LOG);
    }
  }

  private static byte[] key(int volume) {
    return ByteBuffer.allocate(VOLUME_KEY_BYTES).put(VOLUME_PREFIX).putInt(volume).array();
  }

  /// The blobs of the last [IndexChange#noteRemovals].
  public List<Long> removals() throws KeyValueFault {
    byte[] stored = store.get(Keys.META, REMOVALS);
    List<Long> ids = new ArrayList<>();
    ByteBuffer from = ByteBuffer.wrap(stored == null ? new byte[0] : stored);
    while (from.remaining() >= Long.BYTES) {
      ids.add(from.getLong());
    }
    return ids;
  }

  static void putRemovals(KeyValueBatch batch, List<Long> ids) {
    ByteBuffer value = ByteBuffer.allocate(ids.size() * Long.BYTES);
    ids.forEach(value::putLong);
    batch.put(Keys.META, REMOVALS, value.array());
  }
}
