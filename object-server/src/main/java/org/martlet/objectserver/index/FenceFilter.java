package org.martlet.objectserver.index;

import com.google.common.primitives.Longs;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.objectserver.state.ObjectKey;

/// A counting filter of the names that have a fence, so that reads of others need no lookup.
///
/// - Bounds: [#SLOTS] counters, and nearly always none.
/// - Threads: as [ObjectIndex].
public final class FenceFilter {
  private static final int SLOTS = 4096;

  private final Map<Integer, Long> counts = new ConcurrentHashMap<>();

  FenceFilter() {}

  /// Never blocks.
  public boolean mayContain(ObjectKey name) {
    return !counts.isEmpty() && counts.containsKey(slot(name));
  }

  private static int slot(ObjectKey name) {
    return Math.floorMod(name.hash().low(), SLOTS);
  }

  /// @param key behind its prefix
  void load(ByteBuffer key, ByteBuffer value) {
    counts.put((int) key.getShort(), value.getLong());
  }

  void clear() {
    counts.clear();
  }

  /// The part of an [IndexChange].
  final class Changes {
    private final KeyValueBatch batch;
    private final Map<Integer, Long> changed = new HashMap<>();

    Changes(KeyValueBatch batch) {
      this.batch = batch;
    }

    void account(ObjectKey fence, int sign) {
      int slot = slot(fence);
      // An earlier release has not counted the fences that replication brought it.
      long count = Math.max(0, changed.getOrDefault(slot, counts.getOrDefault(slot, 0L)) + sign);
      changed.put(slot, count);
      byte[] key = ByteBuffer.allocate(3).put(Keys.FENCES_PREFIX).putShort((short) slot).array();
      if (count == 0) {
        batch.delete(Keys.META, key);
      } else {
        batch.put(Keys.META, key, Longs.toByteArray(count));
      }
    }

    void written() {
      changed.forEach(
          (slot, count) -> counts.compute(slot, (any, old) -> count == 0 ? null : count));
    }
  }
}
