package org.martlet.objectserver.index;

import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.model.Facet;
import org.martlet.common.model.Timestamp;
import org.martlet.objectserver.state.Etag;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;

/// The index's note about a name with versions: the newest one, and whether an older one was ever
/// chosen. With it, a read finds the current version without a search.
///
/// It follows from the entries, and changes in the same batch.
///
/// - Shape: u8 version (1), u8 flags (1 always, 2 chosen), the moment's u64 ticks and u64 offset;
///   big-endian.
///
/// @param newest the moment of the newest version that is a body or a delete marker
/// @param chosen whether there is a choice
public record CurrentVersion(Timestamp newest, boolean chosen) {
  private static final byte VERSION = 1;
  private static final int ALWAYS = 1;
  private static final int CHOSEN = 2;
  private static final int BYTES = 2 + 2 * Long.BYTES;

  /// Looks entries up.
  interface Entries {
    @Nullable IndexEntry get(ObjectKey key) throws KeyValueFault;
  }

  byte[] encode() {
    return ByteBuffer.allocate(BYTES)
        .put(VERSION)
        .put((byte) (ALWAYS | (chosen ? CHOSEN : 0)))
        .putLong(newest.ticks())
        .putLong(newest.offset())
        .array();
  }

  static @Nullable CurrentVersion decode(byte @Nullable [] bytes) throws KeyValueFault {
    if (bytes == null) {
      return null;
    }
    if (bytes.length != BYTES || bytes[0] != VERSION) {
      throw new KeyValueFault(KeyValueFault.Kind.CORRUPT, "what is kept of a name cannot be read");
    }
    ByteBuffer from = ByteBuffer.wrap(bytes, 2, BYTES - 2);
    return new CurrentVersion(
        new Timestamp(from.getLong(), from.getLong()), (bytes[1] & CHOSEN) != 0);
  }

  /// Whether an entry can be the current version: a body that is not removed, or a delete marker.
  public static boolean isCandidate(@Nullable IndexEntry entry) {
    if (entry == null) {
      return false;
    }
    ObjectClocks clocks = entry.clocks();
    return clocks != null && (clocks.isLive() ? !entry.isRemoved() : clocks.isMarker());
  }

  /// The record of the current version, for a reader that has all entries of a name and no index.
  public static ObjectKey among(ObjectKey own, Map<ObjectKey, IndexEntry> entries)
      throws KeyValueFault {
    Timestamp newest =
        entries.keySet().stream()
            .filter(key -> key.facet() == Facet.VERSION && isCandidate(entries.get(key)))
            .map(ObjectKey::moment)
            .reduce(Timestamp.ZERO, Timestamp::max);
    ObjectKey current = new CurrentVersion(newest, true).of(own, entries::get);
    return current == null ? own : current;
  }

  /// The record of the current version.
  ///
  /// @param own the key of the name's own record
  /// @return null if this note no longer fits the entries: read it again
  @Nullable ObjectKey of(ObjectKey own, Entries entries) throws KeyValueFault {
    ObjectKey version = own.with(Facet.VERSION, newest);
    if (!isCandidate(entries.get(version))) {
      return null;
    }
    IndexEntry itself = entries.get(own);
    ObjectClocks clocks = itself == null || !isCandidate(itself) ? null : itself.clocks();
    Timestamp latest = clocks != null && clocks.data().isAfter(newest) ? clocks.data() : newest;
    boolean ownIsNewer = latest.isAfter(newest);
    ObjectKey choice = chosen ? chosen(own, latest, entries) : null;
    if (choice != null) {
      return choice;
    }
    return ownIsNewer ? own : version;
  }

  /// A version that was made current after the last write, if it still exists.
  private static @Nullable ObjectKey chosen(ObjectKey own, Timestamp latest, Entries entries)
      throws KeyValueFault {
    IndexEntry choice = entries.get(own.with(Facet.CHOICE, Timestamp.ZERO));
    ObjectClocks clocks = choice == null ? null : choice.clocks();
    if (clocks == null || !clocks.isLive() || !clocks.data().isAfter(latest)) {
      return null;
    }
    Timestamp moment = chosenBy(clocks.etag());
    ObjectKey key = moment.equals(Timestamp.ZERO) ? own : own.with(Facet.VERSION, moment);
    return isCandidate(entries.get(key)) ? key : null;
  }

  /// The moment of the chosen version, which a choice has instead of an ETag; zero for the name's
  /// own record.
  private static Timestamp chosenBy(Etag etag) throws KeyValueFault {
    try {
      return new Timestamp(etag.high(), etag.low());
    } catch (IllegalArgumentException e) {
      throw new KeyValueFault(KeyValueFault.Kind.CORRUPT, "a choice names no moment", e);
    }
  }
}
