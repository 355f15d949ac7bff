package org.martlet.common.kv;

import com.google.common.primitives.Ints;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// A database that remembers the small values of some families that were read or written lately,
/// and which keys have none. Even from RocksDB's own cache, a lookup takes microseconds.
///
/// Only [#get(KeyValueFamily, byte[])] and [#peek] use the cache.
///
/// - Invariant: a read gets what the database has at some moment during the call. So the cache
///   never lags behind a cursor, or behind another key of the same batch.
/// - Bound: a fixed number of slots, each with up to [#MAX_BYTES] of key and value. If two keys
///   need the same slot, the later one replaces the other.
/// - Threads: as [KeyValueStore]. Reads take no lock; writes to cached families take turns.
public final class CachedStore extends ForwardingStore {
  static final int MAX_BYTES = 320;

  private static final byte[] NO_KEY = {};
  private static final int NO_FAMILY = -1;

  /// In a slot whose key is being written. No reader replaces it.
  private static final Entry CHANGING = Entry.empty();

  private final KeyValueStore store;
  private final KeyValueBatch.FamilyIds ids;
  private final List<KeyValueFamily> families;
  private final int[] familyIds;
  private final ReentrantLock writing = new ReentrantLock();

  /// No entry but [#CHANGING] comes back to a slot that it has left. So a reader notices every
  /// write since it looked at the slot, and does not store a value that is outdated.
  private final AtomicReferenceArray<Entry> slots;

  /// Compared by identity.
  private static final class Entry {
    private final int family;
    private final byte[] key;
    private final byte @Nullable [] value;

    /// @param value null if the key has none
    Entry(int family, byte[] key, byte @Nullable [] value) {
      this.family = family;
      this.key = key;
      this.value = value;
    }

    static Entry empty() {
      return new Entry(NO_FAMILY, NO_KEY, null);
    }

    boolean isSmall() {
      return key.length + (value == null ? 0 : value.length) <= MAX_BYTES;
    }
  }

  /// @param store closed with this; nobody else may write to it
  /// @param families those to cache
  /// @param slots how many values to keep
  public CachedStore(KeyValueStore store, List<KeyValueFamily> families, int slots) {
    this.store = store;
    this.ids = store.newBatch().families();
    this.families = List.copyOf(families);
    this.familyIds = families.stream().mapToInt(ids::idOf).toArray();
    this.slots = new AtomicReferenceArray<>(slots);
    fill(Entry.empty());
  }

  @Override
  protected KeyValueStore delegate() {
    return store;
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // see slots
  public byte @Nullable [] get(KeyValueFamily family, byte[] key) throws KeyValueFault {
    int cached = families.indexOf(family);
    if (cached < 0) {
      return store.get(family, key);
    }
    int id = familyIds[cached];
    int slot = slot(id, key);
    Entry kept = slots.get(slot);
    if (kept.family == id && Arrays.equals(kept.key, key)) {
      return copy(kept.value);
    }
    byte[] value = store.get(family, key);
    Entry read = new Entry(id, key.clone(), copy(value));
    if (kept != CHANGING && read.isSmall()) {
      slots.compareAndSet(slot, kept, read);
    }
    return value;
  }

  /// What the cache has of a key. Never asks the database, so it does not block.
  ///
  /// @return empty if the cache does not know the key
  public Optional<Known> peek(KeyValueFamily family, byte[] key) {
    int id = familyIds[families.indexOf(family)];
    Entry kept = slots.get(slot(id, key));
    return kept.family == id && Arrays.equals(kept.key, key)
        ? Optional.of(new Known(kept.value))
        : Optional.empty();
  }

  /// The value of a key that the cache knows.
  public static final class Known {
    private final byte @Nullable [] value;

    private Known(byte @Nullable [] value) {
      this.value = value;
    }

    /// Empty if the key has none.
    public Optional<byte[]> value() {
      return Optional.ofNullable(copy(value));
    }
  }

  private static byte @Nullable [] copy(byte @Nullable [] value) {
    return value == null ? null : value.clone();
  }

  @Override
  public void write(KeyValueBatch batch, WriteMode mode) throws KeyValueFault {
    batch.requireMadeFor(ids);
    Changes changes = new Changes();
    batch.forEach(changes);
    if (changes.entries.isEmpty() && !changes.hasRange) {
      store.write(batch, mode);
      return;
    }
    writing.lock();
    boolean written = false;
    try {
      changes.begin();
      store.write(batch, mode);
      written = true;
    } finally {
      changes.end(written);
      writing.unlock();
    }
  }

  /// What a batch does to the cached families.
  private final class Changes implements KeyValueBatch.ChangeVisitor {
    private final List<Entry> entries = new ArrayList<>();
    private boolean hasRange;

    @Override
    public void visit(byte tag, int family, byte[] first, byte[] second) {
      if (!Ints.contains(familyIds, family)) {
        return;
      }
      if (tag == KeyValueBatch.DELETE_RANGE) {
        hasRange = true;
      } else {
        entries.add(new Entry(family, first, tag == KeyValueBatch.PUT ? second : null));
      }
    }

    void begin() {
      if (hasRange) {
        fill(CHANGING);
      }
      entries.forEach(entry -> slots.set(slot(entry.family, entry.key), CHANGING));
    }

    /// Goes backwards, so that no reader sees a value that a later change of the batch replaces.
    void end(boolean written) {
      if (hasRange) {
        fill(Entry.empty());
        return;
      }
      for (Entry entry : entries.reversed()) {
        Entry kept = written && entry.isSmall() ? entry : Entry.empty();
        slots.compareAndSet(slot(entry.family, entry.key), CHANGING, kept);
      }
    }
  }

  private int slot(int family, byte[] key) {
    return Math.floorMod(31 * Arrays.hashCode(key) + family, slots.length());
  }

  private void fill(Entry entry) {
    for (int slot = 0; slot < slots.length(); slot++) {
      slots.set(slot, entry);
    }
  }

  @Override
  public void close() {
    store.close();
    writing.lock();
    try {
      // So that reads fail, as those of a closed database do.
      fill(Entry.empty());
    } finally {
      writing.unlock();
    }
  }
}
