package org.martlet.objectserver.index;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;

/// The tombstones of an index by the hour of their newest clock, so that those past their time are
/// read in sequence, and no others.
///
/// Changes keep it up for a policy from the first [IndexChange#indexTombstones] on.
/// The same method adds the earlier tombstones, piece by piece.
///
/// - Shape: `docs/internals/disk-format.md`, "Tombstones by time".
/// - Threads: as [ObjectIndex].
public final class TombstoneIndex {
  private static final byte PROGRESS = (byte) 0xfe;
  private static final byte ENTRY = (byte) 0xff;
  private static final int PREFIX_BYTES = 1 + Short.BYTES;
  private static final long TICKS_PER_HOUR = 3600 * Timestamp.TICKS_PER_SECOND;

  /// The rest of the family: the objects that expire.
  static final KeyRange OTHERS = KeyRange.of(null, new byte[] {PROGRESS});

  private final KeyValueStore store;
  private final ConcurrentMap<Integer, Progress> progress = new ConcurrentHashMap<>();

  TombstoneIndex(KeyValueStore store) {
    this.store = store;
  }

  /// How far the earlier tombstones of a policy have been added.
  ///
  /// @param next the first record that has yet to be looked at; null when all are there
  public record Progress(int policy, @Nullable RecordName next) {
    private byte[] encode() {
      if (next == null) {
        return new byte[0];
      }
      ByteBuffer to = ByteBuffer.allocate(RecordName.BYTES);
      next.write(to);
      return to.array();
    }
  }

  /// Where a listing goes on.
  public record Position(int hour, ObjectKey key) {}

  /// @param next null at the end
  public record Page(List<ObjectIndex.KeyedEntry> entries, @Nullable Position next) {}

  /// The ticks of the newest clock of a tombstone that can be forgotten; empty for other entries.
  public static OptionalLong ticksOf(ObjectKey key, @Nullable IndexEntry entry) {
    ObjectClocks clocks = entry == null ? null : entry.clocks();
    return clocks == null || clocks.isLive() || clocks.isMarker() || !key.isShared()
        ? OptionalLong.empty()
        : OptionalLong.of(clocks.newest().ticks());
  }

  /// Empty if changes do not keep it up for the policy.
  public Optional<Progress> progress(int policy) {
    return Optional.ofNullable(progress.get(policy));
  }

  void load() throws KeyValueFault {
    readProgress(store).forEach(found -> progress.put(found.policy(), found));
  }

  void clear() {
    progress.clear();
  }

  private static List<Progress> readProgress(KeyValueReader from) throws KeyValueFault {
    List<Progress> found = new ArrayList<>();
    try (KeyValueCursor cursor =
        from.cursor(Keys.EXPIRIES, KeyRange.startingWith(new byte[] {PROGRESS}))) {
      for (boolean on = cursor.first(); on; on = cursor.next()) {
        int policy = Short.toUnsignedInt(ByteBuffer.wrap(cursor.key()).getShort(1));
        ByteBuffer next = ByteBuffer.wrap(cursor.value());
        found.add(new Progress(policy, next.hasRemaining() ? RecordName.read(next) : null));
      }
    }
    return found;
  }

  /// Tombstones from the hour of one moment up to that of another, by hour and key.
  ///
  /// @param from null for the first
  /// @param limit how many to read
  public Page upTo(
      int policy, Timestamp since, Timestamp moment, @Nullable Position from, int limit)
      throws KeyValueFault {
    byte[] first = from == null ? hour(policy, hourOf(since.ticks())) : key(from);
    byte[] behind = hour(policy, hourOf(moment.ticks()) + 1);
    List<ObjectIndex.KeyedEntry> found = new ArrayList<>();
    if (Arrays.compareUnsigned(first, behind) >= 0) {
      return new Page(found, null);
    }
    try (KeyValueCursor cursor = store.cursor(Keys.EXPIRIES, KeyRange.of(first, behind))) {
      for (boolean on = cursor.first(); on; on = cursor.next()) {
        ByteBuffer key = ByteBuffer.wrap(cursor.key()).position(PREFIX_BYTES);
        Position at = new Position(key.getInt(), ObjectKey.read(key));
        if (found.size() == limit) {
          return new Page(found, at);
        }
        found.add(new ObjectIndex.KeyedEntry(at.key(), EntryCodec.decode(cursor.value())));
      }
    }
    return new Page(found, null);
  }

  private static int hourOf(long ticks) {
    return Math.toIntExact(ticks / TICKS_PER_HOUR);
  }

  private static ByteBuffer begin(byte kind, int policy, int moreBytes) {
    return ByteBuffer.allocate(PREFIX_BYTES + moreBytes).put(kind).putShort((short) policy);
  }

  private static byte[] hour(int policy, int hour) {
    return begin(ENTRY, policy, Integer.BYTES).putInt(hour).array();
  }

  private static byte[] key(Position at) {
    byte[] hour = hour(at.key().policy(), at.hour());
    ByteBuffer to = ByteBuffer.allocate(hour.length + at.key().bytes());
    at.key().write(to.put(hour));
    return to.array();
  }

  private static byte[] key(ObjectKey key, long ticks) {
    return key(new Position(hourOf(ticks), key));
  }

  /// Its part of one [IndexChange].
  final class Changes {
    private final KeyValueBatch batch;
    private final List<Progress> reached = new ArrayList<>();

    Changes(KeyValueBatch batch) {
      this.batch = batch;
    }

    void replace(ObjectKey key, @Nullable IndexEntry before, IndexEntry after) {
      if (progress.containsKey(key.policy())) {
        ticksOf(key, before).ifPresent(ticks -> batch.delete(Keys.EXPIRIES, key(key, ticks)));
        ticksOf(key, after)
            .ifPresent(
                ticks -> batch.put(Keys.EXPIRIES, key(key, ticks), EntryCodec.encode(after)));
      }
    }

    void reach(Progress now) {
      batch.put(Keys.EXPIRIES, begin(PROGRESS, now.policy(), 0).array(), now.encode());
      reached.add(now);
    }

    boolean hasProgress() {
      return !reached.isEmpty();
    }

    /// Call it when the batch is visible.
    void written() {
      reached.forEach(now -> progress.put(now.policy(), now));
    }
  }

  /// Compares it with the entries of a snapshot by a sum, which needs no lookups.
  static final class Check {
    private final KeyValueReader snapshot;
    private final Map<Integer, Long> sums = new HashMap<>();

    Check(KeyValueReader snapshot) throws KeyValueFault {
      this.snapshot = snapshot;
      readProgress(snapshot).stream()
          .filter(found -> found.next() == null)
          .forEach(whole -> sums.put(whole.policy(), 0L));
    }

    void add(ObjectKey key, IndexEntry entry) {
      OptionalLong ticks = ticksOf(key, entry);
      if (ticks.isPresent()) {
        long hash = hash(key(key, ticks.getAsLong()), EntryCodec.encode(entry));
        sums.computeIfPresent(key.policy(), (policy, sum) -> sum + hash);
      }
    }

    /// The policies whose tombstones by time are not those of the entries.
    List<Integer> differing(ObjectIndex.Pace pace) throws IOException {
      List<Integer> differing = new ArrayList<>();
      for (Map.Entry<Integer, Long> sum : sums.entrySet()) {
        long stored = 0;
        KeyRange all = KeyRange.startingWith(begin(ENTRY, sum.getKey(), 0).array());
        try (KeyValueCursor cursor = snapshot.cursor(Keys.EXPIRIES, all)) {
          for (boolean on = cursor.first(); on; on = cursor.next()) {
            byte[] key = cursor.key();
            byte[] value = cursor.value();
            stored += hash(key, value);
            pace.bytes(key.length + value.length);
          }
        }
        if (stored != sum.getValue()) {
          differing.add(sum.getKey());
        }
      }
      return differing;
    }

    private static long hash(byte[] key, byte[] value) {
      return Hashing.sipHash24().newHasher().putBytes(key).putBytes(value).hash().asLong();
    }
  }
}
