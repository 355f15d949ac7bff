package org.martlet.objectserver.index;

import com.google.common.primitives.Longs;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.model.Facet;
import org.martlet.common.model.Timestamp;
import org.martlet.objectserver.state.ObjectKey;

/// A counting filter of the names that have a pending fence, so that reads of others need no
/// lookup. A fence is pending until the device has its write, or a later record of the name itself.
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

    /// The names whose fence may have become pending, or ceased to be.
    private final Set<ObjectKey> touched = new HashSet<>();

    Changes(KeyValueBatch batch) {
      this.batch = batch;
    }

    /// A write can only end a fence, so it costs no lookup unless the filter has its name.
    void replace(ObjectKey key, @Nullable IndexEntry before, IndexEntry after) {
      if (key.isFence() || mayContain(key) || data(before).isAfter(data(after))) {
        touched.add(key.own());
      }
    }

    void write(CurrentVersion.Entries before, CurrentVersion.Entries after) throws KeyValueFault {
      for (ObjectKey own : touched) {
        boolean isPending = isPending(own, after);
        if (isPending != isPending(own, before)) {
          account(slot(own), isPending ? 1 : -1);
        }
      }
    }

    private static boolean isPending(ObjectKey own, CurrentVersion.Entries entries)
        throws KeyValueFault {
      Timestamp at = data(entries.get(own.fence()));
      return at.isAfter(Timestamp.ZERO)
          && at.isAfter(data(entries.get(own)))
          && data(entries.get(own.with(Facet.VERSION, at))).equals(Timestamp.ZERO);
    }

    private static Timestamp data(@Nullable IndexEntry entry) {
      return entry == null || entry.clocks() == null ? Timestamp.ZERO : entry.clocks().data();
    }

    private void account(int slot, int sign) {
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
