package org.martlet.objectserver.store.engine;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.RecordName;
import org.martlet.common.replication.RecordRange;
import org.martlet.common.work.Page;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.index.LogPosition;
import org.martlet.objectserver.index.ObjectIndex;
import org.martlet.objectserver.index.TombstoneIndex;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.StoreFault;
import org.martlet.objectserver.store.Tombstones;
import org.martlet.objectserver.volume.RecordLocation;

/// Finds tombstones by the [TombstoneIndex], which it makes when it is first asked.
final class IndexedTombstones implements Tombstones {
  private static final Page END = new Page(List.of(), Optional.empty());
  private static final RecordName FIRST = RecordName.of(ObjectHash.MIN);
  private static final String BY_TIME = "t";

  /// How many tombstones one commit adds to the index by time.
  private static final int PIECE = 1000;

  /// The log does not have the pieces, so a restart repeats those since the last flush.
  private static final int PIECES_PER_FLUSH = 200;

  private final DeviceHealth health;
  private final ObjectIndex index;
  private final TombstoneIndex byTime;
  private final CommitQueue queue;
  private final IndexFlusher flusher;
  private final long opening;
  private final AtomicLong pieces = new AtomicLong();

  /// @param opening differs each time that a device is opened: another disk, or a restored one, has
  ///     other records at the same places of its log
  IndexedTombstones(DeviceParts parts, CommitQueue queue, IndexFlusher flusher, long opening) {
    this.health = parts.health();
    this.index = parts.index();
    this.byTime = index.tombstones();
    this.queue = queue;
    this.flusher = flusher;
    this.opening = opening;
  }

  /// The end of the log as far as the index had it. A record that changes gets a later place.
  private record Mark(long opening, int volume, long offset) {
    static Mark parse(String text) {
      ByteBuffer from = bytes(text, 2 * Long.BYTES + Integer.BYTES);
      return new Mark(from.getLong(), from.getInt(), from.getLong());
    }

    String text() {
      return "%016x%08x%016x".formatted(opening, volume, offset);
    }

    boolean covers(RecordLocation record) {
      return record.volume() < volume || (record.volume() == volume && record.end() <= offset);
    }
  }

  @Override
  public String mark() {
    LogPosition end = index.position();
    return new Mark(opening, end.volume(), end.offset()).text();
  }

  @Override
  public Page lapsed(Wanted wanted, String from, int limit, BooleanSupplier isOver)
      throws StoreFault {
    Mark mark = Mark.parse(wanted.mark());
    if (mark.opening() != opening) {
      return END;
    }
    health.checkReadable();
    try {
      while (!isWhole(wanted.policy())) {
        if (!addPiece(wanted.policy(), isOver)) {
          return END;
        }
        if (isOver.getAsBoolean()) {
          return new Page(List.of(), Optional.of(BY_TIME));
        }
      }
      return byTime(wanted, mark, from, limit);
    } catch (KeyValueFault e) {
      throw ObjectReads.indexFault(health, e);
    } catch (IllegalStateException e) {
      throw new StoreFault("the device is closed", e);
    }
  }

  private Page byTime(Wanted wanted, Mark mark, String from, int limit) throws KeyValueFault {
    TombstoneIndex.Position position = null;
    if (from.startsWith(BY_TIME) && !from.equals(BY_TIME)) {
      ByteBuffer given = bytes(from.substring(1), Integer.BYTES + RecordName.BYTES);
      position =
          new TombstoneIndex.Position(
              given.getInt(), ObjectKey.whole(wanted.policy(), RecordName.read(given)));
    }
    TombstoneIndex.Page page =
        byTime.upTo(wanted.policy(), wanted.since(), wanted.before(), position, limit);
    return new Page(
        lapsedAmong(page.entries(), wanted, mark),
        Optional.ofNullable(page.next())
            .map(next -> BY_TIME + "%08x".formatted(next.hour()) + text(next.key().name())));
  }

  private ObjectIndex.Page scan(int policy, RecordName first, int limit, BooleanSupplier isOver)
      throws KeyValueFault {
    return index.scan(
        policy,
        new RecordRange(first, null),
        limit,
        entry -> entry.clocks() != null && entry.clocks().deleted() && !entry.clocks().isMarker(),
        isOver);
  }

  private static List<IndexedObject> lapsedAmong(
      List<ObjectIndex.KeyedEntry> tombstones, Wanted wanted, Mark mark) {
    List<IndexedObject> lapsed = new ArrayList<>();
    for (ObjectIndex.KeyedEntry found : tombstones) {
      IndexEntry entry = found.entry();
      ObjectClocks clocks = entry.clocks();
      if (clocks != null
          && !wanted.since().isAfter(clocks.newest())
          && wanted.before().isAfter(clocks.newest())
          && mark.covers(entry.record())) {
        lapsed.add(new IndexedObject(found.key(), clocks, entry.sequence(), entry.due() != 0));
      }
    }
    return lapsed;
  }

  private boolean hasNone(int policy) {
    return index.counts(policy).tombstones() == 0;
  }

  private boolean isWhole(int policy) {
    return byTime.progress(policy).filter(progress -> progress.next() == null).isPresent();
  }

  /// The first piece is empty: the scan must not begin before changes keep the index up.
  ///
  /// @return false if the committer has no room for it
  private boolean addPiece(int policy, BooleanSupplier isOver) throws KeyValueFault {
    long asOf = index.changes();
    Optional<TombstoneIndex.Progress> progress = byTime.progress(policy);
    RecordName first = progress.map(TombstoneIndex.Progress::next).orElse(null);
    boolean scans = first != null && !hasNone(policy);
    ObjectIndex.Page piece =
        first != null && scans
            ? scan(policy, first, PIECE, isOver)
            : new ObjectIndex.Page(List.of(), progress.isEmpty() ? FIRST : null);
    CompletableFuture<Boolean> answer = new CompletableFuture<>();
    TombstoneIndex.Progress reached = new TombstoneIndex.Progress(policy, piece.next());
    if (queue.add(new Request.IndexTombstones(piece.entries(), asOf, reached, answer)) != null
        || !answer.join()) {
      return false;
    }
    if (scans && (pieces.incrementAndGet() % PIECES_PER_FLUSH == 0 || piece.next() == null)) {
      flusher.flushNow();
    }
    return true;
  }

  private static String text(RecordName name) {
    ByteBuffer to = ByteBuffer.allocate(RecordName.BYTES);
    name.write(to);
    return HexFormat.of().formatHex(to.array());
  }

  private static ByteBuffer bytes(String hex, int count) {
    if (hex.length() != 2 * count) {
      throw new IllegalArgumentException("no device has given " + hex);
    }
    return ByteBuffer.wrap(HexFormat.of().parseHex(hex));
  }
}
