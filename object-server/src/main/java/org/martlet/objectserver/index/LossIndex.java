package org.martlet.objectserver.index;

import com.google.common.primitives.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.objectserver.index.ObjectIndex.KeyedEntry;
import org.martlet.objectserver.state.ObjectKey;

/// The keys of a device's loss records.
///
/// - Threads: as [ObjectIndex].
public final class LossIndex {
  private static final KeyRange ALL = KeyRange.startingWith(new byte[] {Keys.LOSSES_PREFIX});

  private final KeyValueStore store;
  private final AtomicLong count = new AtomicLong();

  LossIndex(KeyValueStore store) {
    this.store = store;
  }

  /// Never blocks.
  public long count() {
    return count.get();
  }

  public List<KeyedEntry> first(int limit) throws KeyValueFault {
    List<KeyedEntry> found = new ArrayList<>();
    try (KeyValueCursor cursor = store.cursor(Keys.META, ALL)) {
      for (boolean on = cursor.first(); on && found.size() < limit; on = cursor.next()) {
        entry(ByteBuffer.wrap(cursor.key()).position(1)).ifPresent(found::add);
      }
    }
    return found;
  }

  /// @param key behind its prefix
  void load(ByteBuffer key) throws KeyValueFault {
    entry(key).ifPresent(any -> count.incrementAndGet());
  }

  /// An earlier release may have replaced the record, and left its key here.
  private Optional<KeyedEntry> entry(ByteBuffer listed) throws KeyValueFault {
    ObjectKey key = ObjectKey.read(listed);
    byte[] value = store.get(Keys.OBJECTS, Keys.object(key));
    return value == null
        ? Optional.empty()
        : Optional.of(new KeyedEntry(key, EntryCodec.decode(value)))
            .filter(one -> one.entry().isLoss());
  }

  void clear() {
    count.set(0);
  }

  /// The part of an [IndexChange].
  final class Changes {
    private final KeyValueBatch batch;
    private long added;

    Changes(KeyValueBatch batch) {
      this.batch = batch;
    }

    void account(ObjectKey loss, int sign) {
      byte[] key = Bytes.concat(new byte[] {Keys.LOSSES_PREFIX}, Keys.object(loss));
      if (sign > 0) {
        batch.put(Keys.META, key, new byte[0]);
      } else {
        batch.delete(Keys.META, key);
      }
      added += sign;
    }

    /// An index that an earlier release has rebuilt lacks the keys.
    void written() {
      count.set(Math.max(0, count.get() + added));
    }
  }
}
