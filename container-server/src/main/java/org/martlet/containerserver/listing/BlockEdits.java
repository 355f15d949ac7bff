package org.martlet.containerserver.listing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.model.Digest;
import org.martlet.common.replication.RowNames;
import org.martlet.containerserver.listing.row.BlockEnd;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.RowPosition;

/// Changes the [BlockEnd]s of one listing in one commit. It reads no row.
///
/// - Cost: a seek and a write for each block that changes; one lookup for a listing without ends.
/// - Threads: one.
final class BlockEdits implements AutoCloseable {
  private static final byte[] EMPTY = {};

  private final KeyValueReader stored;
  private final ListingId id;
  private final boolean hasEnds;

  /// The stored ends that have changed; null for those that are removed.
  private final Map<String, @Nullable BlockEnd> changed = new HashMap<>();

  private final Map<String, BlockEnd> begun = new HashMap<>();
  private final List<String> settled = new ArrayList<>();
  private @Nullable KeyValueCursor cursor;

  private LastSeeks.Seek last;

  BlockEdits(KeyValueReader stored, ListingId id, LastSeeks.Seek last) throws KeyValueFault {
    this.last = last;
    this.stored = stored;
    this.id = id;
    this.hasEnds = hasEnds(stored, id);
  }

  static boolean hasEnds(KeyValueReader stored, ListingId id) throws KeyValueFault {
    return stored.get(ListingKeys.DIGESTS, ListingKeys.blockEnd(id, "")) != null;
  }

  /// Follows all changes that a commit makes to the listing's rows.
  void follow(List<RowChange> changes, StateHasher hasher) throws KeyValueFault {
    List<RowChange> inOrder = new ArrayList<>(changes);
    inOrder.sort(Comparator.comparing(RowChange::name, RowNames::compare));
    for (RowChange change : inOrder) {
      add(change.name(), change.delta());
      if (change.vanished()) {
        joinToNext(change.name());
      } else if (change.appeared()) {
        begin(change.name(), hasher.edge(id, change.name()));
      }
    }
  }

  /// Changes the digest of the block that has a name. The rows after the last end have none.
  void add(String name, Digest delta) throws KeyValueFault {
    changed.computeIfPresent(endFrom(name), (same, end) -> end.plus(delta));
  }

  /// Lets a block end at a name, if the name has the edge for it and none ends there yet.
  void begin(String name, int edge) throws KeyValueFault {
    if (edge >= BlockEnd.EDGE && !endFrom(name).equals(name)) {
      begun.put(name, new BlockEnd(false, edge, Digest.ZERO));
    }
  }

  /// Moves the share of the rows up to a new end out of the next one.
  ///
  /// @param error by which the ends up to it differ from these rows. No change of a row, and no
  ///     other end that comes or goes, alters it. So it may be from any snapshot that has this end
  void settle(String name, Digest error) throws KeyValueFault {
    BlockEnd end = endAt(name);
    if (end != null && !end.isSettled()) {
      changed.put(name, end.plus(error).settled());
      add(name + '\0', error);
      settled.add(name);
    }
  }

  /// An end that is not settled stays without its row, since its error may have been read already.
  private void joinToNext(String name) throws KeyValueFault {
    BlockEnd end = endAt(name);
    if (end != null && end.isSettled()) {
      changed.put(name, null);
      add(name + '\0', end.digest());
    }
  }

  private @Nullable BlockEnd endAt(String name) throws KeyValueFault {
    return endFrom(name).equals(name) ? changed.get(name) : null;
  }

  /// Finds the first stored end at or after a name, and puts it into [#changed].
  ///
  /// @return [RowNames#PAST_ALL] if there is none
  private String endFrom(String name) throws KeyValueFault {
    if (!hasEnds) {
      return RowNames.PAST_ALL;
    }
    if (last.covers(name) && isLoaded(last.found())) {
      return last.found();
    }
    if (cursor == null) {
      cursor = stored.cursor(ListingKeys.DIGESTS, ListingKeys.blockEnds(id));
    }
    String found = RowNames.PAST_ALL;
    if (cursor.seek(ListingKeys.blockEnd(id, name))) {
      found = ListingKeys.nameOfBlockEnd(cursor.key());
      if (!changed.containsKey(found)) {
        changed.put(found, BlockEnd.decode(cursor.value()));
      }
    }
    last = new LastSeeks.Seek(name, found);
    return found;
  }

  /// Puts an end that an earlier commit has found into [#changed].
  ///
  /// @return false if it was removed since
  private boolean isLoaded(String end) throws KeyValueFault {
    if (end.equals(RowNames.PAST_ALL) || changed.containsKey(end)) {
      return true;
    }
    byte @Nullable [] value = stored.get(ListingKeys.DIGESTS, ListingKeys.blockEnd(id, end));
    if (value != null) {
      changed.put(end, BlockEnd.decode(value));
    }
    return value != null;
  }

  /// What the next commit may begin with.
  LastSeeks.Seek lastSeek() {
    return begun.isEmpty() ? last : LastSeeks.Seek.NONE;
  }

  /// May be called after [#close].
  void writeTo(KeyValueBatch batch) {
    changed.forEach(
        (name, end) -> {
          if (end == null) {
            batch.delete(ListingKeys.DIGESTS, ListingKeys.blockEnd(id, name));
          } else {
            batch.put(ListingKeys.DIGESTS, ListingKeys.blockEnd(id, name), end.encode());
          }
        });
    settled.forEach(name -> batch.delete(ListingKeys.DIGESTS, unsettled(name)));
    begun.forEach(
        (name, end) -> {
          batch.put(ListingKeys.DIGESTS, ListingKeys.blockEnd(id, name), end.encode());
          batch.put(ListingKeys.DIGESTS, unsettled(name), EMPTY);
        });
    if (!hasEnds && !begun.isEmpty()) {
      batch.put(ListingKeys.DIGESTS, ListingKeys.blockEnd(id, ""), EMPTY);
    }
  }

  private byte[] unsettled(String name) {
    return ListingKeys.unsettled(RowPosition.of(id, name));
  }

  @Override
  public void close() {
    if (cursor != null) {
      cursor.close();
    }
  }
}
