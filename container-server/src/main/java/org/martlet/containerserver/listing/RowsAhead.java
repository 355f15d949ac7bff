package org.martlet.containerserver.listing;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFamily;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.containerserver.listing.row.ListingKeys;

/// Reads the database for the committer, but takes from memory what [Lookups] have found in
/// [ListingKeys#ROWS]: the values of keys, and which keys have none.
///
/// - Invariant: between two writes, each known value is the stored one. A key is entered before it
///   is read, and the committer removes it after it has written it. So an entry that stays was read
///   after the last write of its key.
/// - Bound: [#BYTES_MAX]. Beyond it, the committer reads again, and finds the blocks in a cache.
/// - Threads: the committer, which alone writes; any for a [Recording].
final class RowsAhead implements KeyValueReader {
  private static final long BYTES_MAX = 8 << 20;

  /// The memory for an entry without its key and value.
  private static final int ENTRY_BYTES = 160;

  private final KeyValueReader stored;
  private final Map<ByteBuffer, Entry> entries = new ConcurrentHashMap<>();
  private final AtomicLong bytes = new AtomicLong();

  /// Compared by identity.
  private static final class Entry {
    private final ByteBuffer key;
    private byte @Nullable [] value;
    private volatile boolean isKnown;

    Entry(byte[] key) {
      this.key = ByteBuffer.wrap(key);
    }
  }

  RowsAhead(KeyValueReader stored) {
    this.stored = stored;
  }

  /// Forgets the keys of a batch. Call this after each write, whether or not it has failed.
  void written(KeyValueBatch batch) {
    batch.forEachKey(ListingKeys.ROWS, key -> entries.remove(ByteBuffer.wrap(key)), entries::clear);
  }

  private @Nullable Entry known(KeyValueFamily family, byte[] key) {
    Entry entry = family.equals(ListingKeys.ROWS) ? entries.get(ByteBuffer.wrap(key)) : null;
    return entry != null && entry.isKnown ? entry : null;
  }

  @Override
  public byte @Nullable [] get(KeyValueFamily family, byte[] key) throws KeyValueFault {
    Entry entry = known(family, key);
    return entry == null ? stored.get(family, key) : entry.value;
  }

  @Override
  public List<byte @Nullable []> multiGet(KeyValueFamily family, List<byte[]> keys)
      throws KeyValueFault {
    List<byte @Nullable []> values = new ArrayList<>(keys.size());
    List<Integer> unknown = new ArrayList<>();
    for (byte[] key : keys) {
      Entry entry = known(family, key);
      if (entry == null) {
        unknown.add(values.size());
      }
      values.add(entry == null ? null : entry.value);
    }
    if (!unknown.isEmpty()) {
      List<byte @Nullable []> read =
          stored.multiGet(family, unknown.stream().map(keys::get).toList());
      for (int i = 0; i < unknown.size(); i++) {
        values.set(unknown.get(i), read.get(i));
      }
    }
    return values;
  }

  @Override
  public KeyValueCursor cursor(KeyValueFamily family, KeyRange range) throws KeyValueFault {
    return stored.cursor(family, range);
  }

  Recording record() {
    return new Recording();
  }

  /// Reads the database, and keeps what it finds for the committer until [#release].
  ///
  /// Threads: one at a time.
  final class Recording implements KeyValueReader {
    private final List<Entry> mine = new ArrayList<>();
    private long kept;

    @Override
    public byte @Nullable [] get(KeyValueFamily family, byte[] key) throws KeyValueFault {
      if (!isKept(family)) {
        return stored.get(family, key);
      }
      Entry entry = enter(key);
      byte @Nullable [] value = stored.get(family, key);
      fill(entry, value);
      return value;
    }

    @Override
    public List<byte @Nullable []> multiGet(KeyValueFamily family, List<byte[]> keys)
        throws KeyValueFault {
      if (!isKept(family)) {
        return stored.multiGet(family, keys);
      }
      List<Entry> entered = keys.stream().map(this::enter).toList();
      List<byte @Nullable []> values = stored.multiGet(family, keys);
      for (int i = 0; i < keys.size(); i++) {
        fill(entered.get(i), values.get(i));
      }
      return values;
    }

    /// What a cursor reads stays only in the caches of blocks.
    @Override
    public KeyValueCursor cursor(KeyValueFamily family, KeyRange range) throws KeyValueFault {
      return stored.cursor(family, range);
    }

    private boolean isKept(KeyValueFamily family) {
      return family.equals(ListingKeys.ROWS) && bytes.get() < BYTES_MAX;
    }

    private Entry enter(byte[] key) {
      Entry entry = new Entry(key);
      mine.add(entry);
      entries.put(entry.key, entry);
      return entry;
    }

    private void fill(Entry entry, byte @Nullable [] value) {
      entry.value = value;
      entry.isKnown = true;
      long size = ENTRY_BYTES + entry.key.capacity() + (value == null ? 0L : value.length);
      kept += size;
      bytes.addAndGet(size);
    }

    /// Call this once.
    void release() {
      mine.forEach(entry -> entries.remove(entry.key, entry));
      bytes.addAndGet(-kept);
    }
  }
}
