package org.martlet.objectserver.index;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Longs;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;
import org.martlet.objectserver.state.MirroredChange;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;

/// The entries that wait for mirrors, by queue and position. A long queue costs the others nothing,
/// and memory has only a few sums for each.
///
/// - Shape: `docs/internals/disk-format.md`, "Queues of mirrors".
/// - Threads: as [ObjectIndex].
public final class MirrorIndex {
  private static final int HEAD = 1 + 2 * Long.BYTES;

  private final KeyValueStore store;
  private final Map<QueueId, Sums> queues = new ConcurrentHashMap<>();
  private final AtomicLong total = new AtomicLong();
  private final AtomicLong changes = new AtomicLong();

  /// @param gaps 1 if the queue has a gap mark, which is no entry
  /// @param newest no entry has a later position, in ticks
  /// @param front no entry has an earlier one. Searches begin there, and so pass no deleted keys
  private record Sums(long entries, long bytes, int gaps, long newest, AtomicLong front) {
    static Sums of(ObjectKey key, long position, long bytes, int sign) {
      return MirroredChange.isGap(key)
          ? new Sums(0, 0, sign, 0, new AtomicLong())
          : new Sums(sign, sign * bytes, 0, position, new AtomicLong());
    }

    Sums plus(Sums more) {
      return new Sums(
          entries + more.entries,
          bytes + more.bytes,
          gaps + more.gaps,
          Math.max(newest, more.newest),
          front);
    }
  }

  /// A queue that has entries or a gap mark.
  public record Backlog(
      QueueId queue, long entries, long bytes, Timestamp newest, boolean hasGap) {}

  /// An entry in its queue.
  public record Queued(ObjectKey key, Timestamp position) {}

  MirrorIndex(KeyValueStore store) {
    this.store = store;
  }

  void load() throws KeyValueFault {
    clear();
    try (KeyValueCursor cursor =
        store.cursor(Keys.DUE, KeyRange.startingWith(new byte[] {Keys.MIRRORS}))) {
      for (boolean on = cursor.first(); on; on = cursor.next()) {
        Queued found = read(cursor.key());
        add(
            MirroredChange.queueOf(found.key),
            Sums.of(
                found.key, found.position.ticks(), ByteBuffer.wrap(cursor.value()).getLong(), 1));
      }
    }
  }

  void clear() {
    queues.clear();
    total.set(0);
  }

  private void add(QueueId queue, Sums more) {
    queues.compute(
        queue,
        (same, before) -> {
          Sums after = before == null ? more : before.plus(more);
          return after.entries == 0 && after.gaps == 0 ? null : after;
        });
    total.addAndGet(more.entries);
    changes.incrementAndGet();
  }

  /// Grows after each change of a queue.
  public long changes() {
    return changes.get();
  }

  /// The entries of all queues.
  public long entries() {
    return total.get();
  }

  public Backlog backlog(QueueId queue) {
    Sums sums = queues.get(queue);
    return sums == null
        ? new Backlog(queue, 0, 0, Timestamp.ZERO, false)
        : new Backlog(
            queue, sums.entries, sums.bytes, Timestamp.ofTicks(sums.newest), sums.gaps > 0);
  }

  public List<Backlog> backlogs() {
    return queues.keySet().stream().map(this::backlog).toList();
  }

  /// The first entries after a position.
  public List<Queued> entries(QueueId queue, Timestamp after, int limit) throws KeyValueFault {
    List<Queued> found = new ArrayList<>();
    Sums sums = queues.get(queue);
    if (sums == null) {
      return found;
    }
    long front = sums.front.get();
    KeyRange range =
        KeyRange.of(head(queue, Math.max(front, after.ticks() + 1)), head(queue, Long.MAX_VALUE));
    try (KeyValueCursor cursor = store.cursor(Keys.DUE, range)) {
      for (boolean on = cursor.first(); on; on = found.size() < limit && cursor.next()) {
        found.add(read(cursor.key()));
      }
    }
    if (after.equals(Timestamp.ZERO) && !found.isEmpty()) {
      sums.front.set(found.getFirst().position.ticks());
    }
    return found;
  }

  private static byte[] head(QueueId queue, long position) {
    return ByteBuffer.allocate(HEAD)
        .put(Keys.MIRRORS)
        .putLong(queue.value())
        .putLong(position)
        .array();
  }

  private static Queued read(byte[] key) {
    ByteBuffer from = ByteBuffer.wrap(key).position(1 + Long.BYTES);
    Timestamp position = Timestamp.ofTicks(from.getLong());
    return new Queued(ObjectKey.read(from), position);
  }

  /// What one [IndexChange] does to the queues.
  final class Changes {
    private final KeyValueBatch batch;
    private final Map<QueueId, Sums> differences = new HashMap<>();

    Changes(KeyValueBatch batch) {
      this.batch = batch;
    }

    /// @param sign 1 to add an entry or a gap mark, -1 to remove it
    void account(ObjectKey key, ObjectClocks clocks, int sign) {
      QueueId queue = MirroredChange.queueOf(key);
      long position = MirroredChange.isGap(key) ? 0 : clocks.data().ticks();
      long bytes = MirroredChange.bytesOf(clocks);
      byte[] mark = Bytes.concat(head(queue, position), Keys.object(key));
      if (sign > 0) {
        batch.put(Keys.DUE, mark, Longs.toByteArray(bytes));
      } else {
        batch.delete(Keys.DUE, mark);
      }
      differences.merge(queue, Sums.of(key, position, bytes, sign), Sums::plus);
    }

    /// The position for a new entry: the present, unless the queue has reached that.
    Timestamp next(QueueId queue, Timestamp now) {
      Sums pending = differences.get(queue);
      long newest = Math.max(backlog(queue).newest.ticks(), pending == null ? 0 : pending.newest);
      return Timestamp.ofTicks(Math.max(now.ticks(), newest + 1));
    }

    void written() {
      differences.forEach(MirrorIndex.this::add);
    }
  }
}
