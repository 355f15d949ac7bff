package org.martlet.objectserver.state;

import com.google.common.hash.Hashing;
import java.util.Map;
import org.martlet.common.model.Facet;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;

/// A change for the queue of one mirror, and the records that stand for it.
///
/// - Shape: `docs/internals/disk-format.md`, "Queues of mirrors".
///
/// @param changed the key of the record that it changes
/// @param at the clock of the change
/// @param bytes of a new body
public record MirroredChange(
    QueueId queue, ObjectKey changed, ObjectPath path, Timestamp at, long bytes) {
  private static final String RECORD = "Record";
  private static final String CLOCK = "Clock";
  private static final ObjectPath OF_GAPS = ObjectPath.object(".mirrors", "queues", "gap");

  /// The same on all replicas. The clock alone would not do: lifecycle rules remove several
  /// versions with one.
  public ObjectKey key() {
    long digest =
        Hashing.farmHashFingerprint64()
            .newHasher()
            .putLong(at.ticks())
            .putLong(at.offset())
            .putInt(changed.facet().code())
            .putLong(changed.moment().ticks())
            .putLong(changed.moment().offset())
            .hash()
            .asLong();
    return changed.with(
        Facet.MIRROR,
        new Timestamp(1 + Long.remainderUnsigned(digest, Timestamp.MAX_TICKS), queue.value()));
  }

  /// The entry. Position and bytes are among its clocks, so the index has them.
  public ObjectRecord record(Timestamp position) {
    HeaderMap facts = HeaderMap.of(Map.of(RECORD, changed.name().toString(), CLOCK, at.internal()));
    return new ObjectRecord(
        key(), path, ObjectState.put(position, new Etag(bytes, 0), 0, facts, "", HeaderMap.EMPTY));
  }

  /// Reads the result of [#record].
  public static MirroredChange of(ObjectRecord entry) {
    HeaderMap facts = entry.state().data().headers();
    return new MirroredChange(
        queueOf(entry.key()),
        ObjectKey.whole(entry.key().policy(), RecordName.parse(String.valueOf(facts.get(RECORD)))),
        entry.path(),
        Timestamp.parse(String.valueOf(facts.get(CLOCK))),
        bytesOf(entry.state().clocks()));
  }

  public static QueueId queueOf(ObjectKey entry) {
    return new QueueId(entry.moment().offset());
  }

  public static long bytesOf(ObjectClocks entry) {
    return entry.etag().high();
  }

  /// The mark which says that a queue lacks entries. Each queue has at most one.
  public static ObjectRecord gap(QueueId queue, Timestamp at) {
    return new ObjectRecord(
        gapKey(queue),
        OF_GAPS,
        ObjectState.put(at, Etag.NONE, 0, HeaderMap.EMPTY, "", HeaderMap.EMPTY));
  }

  public static ObjectKey gapKey(QueueId queue) {
    return ObjectKey.whole(0, new ObjectHash(0, 0))
        .with(Facet.MIRROR, new Timestamp(0, queue.value()));
  }

  public static boolean isGap(ObjectKey entry) {
    return entry.moment().ticks() == 0;
  }
}
