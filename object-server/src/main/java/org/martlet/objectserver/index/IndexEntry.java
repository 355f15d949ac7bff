package org.martlet.objectserver.index;

import org.jspecify.annotations.Nullable;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.replication.Loss;
import org.martlet.objectserver.state.LossRecords;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.volume.BodyLocation;
import org.martlet.objectserver.volume.DamagedEntry;
import org.martlet.objectserver.volume.Envelope;
import org.martlet.objectserver.volume.RecordHeader;
import org.martlet.objectserver.volume.RecordLocation;

/// The index's entry for one key.
///
/// @param clocks null: gone (dropped, purged or quarantined); the entry only keeps the gone record
///     in use, so that a rebuild does not bring back older records of the key
/// @param sequence of the record
/// @param record the newest record of the key
/// @param due bit n: a listing update to target n is due
/// @param deleteAt seconds since the epoch at which the object expires; 0 for never
/// @param oldestVolume the oldest volume that may have a record of this key
/// @param clearVolumes see [org.martlet.objectserver.volume.RecordHeader#clearVolumes]
/// @param traits a set of [#WATCHED] and [#REMOVED]
public record IndexEntry(
    @Nullable ObjectClocks clocks,
    long sequence,
    RecordLocation record,
    BodyLocation body,
    long due,
    long deleteAt,
    int oldestVolume,
    int clearVolumes,
    int traits) {

  /// If this object is replaced, the device keeps a note about it.
  public static final int WATCHED = 1;

  /// The object is removed but still stored, until its time has come: [Registers#isRemoved].
  public static final int REMOVED = 2;

  /// An entry without traits.
  public IndexEntry(
      @Nullable ObjectClocks clocks,
      long sequence,
      RecordLocation record,
      BodyLocation body,
      long due,
      long deleteAt,
      int oldestVolume) {
    this(clocks, sequence, record, body, due, deleteAt, oldestVolume, 0, 0);
  }

  /// The entry for a record of an object or tombstone.
  ///
  /// @param at the place of the record
  public static IndexEntry of(
      Envelope envelope, long sequence, RecordLocation at, long due, int oldestVolume) {
    ObjectState state = envelope.record().state();
    int traits =
        (state.data().headers().get(Attributes.QUEUE_IF_REPLACED) == null ? 0 : WATCHED)
            | (state.registers().isRemoved() ? REMOVED : 0);
    return new IndexEntry(
        state.clocks(),
        sequence,
        at,
        envelope.bodyOf(at),
        due,
        state.dueAt(),
        oldestVolume,
        0,
        envelope.record().key().facet().isQueued() ? 0 : traits);
  }

  /// The entry for what a scan of the log has found.
  public static IndexEntry of(RecordHeader header, @Nullable Envelope envelope, RecordLocation at) {
    return envelope == null
        ? gone(header.sequence(), at, header.oldestVolume(), header.clearVolumes())
        : of(envelope, header.sequence(), at, envelope.due(), header.oldestVolume());
  }

  /// The entry for a damaged record, which hides the earlier ones of its key. A version whose clock
  /// is unknown gets the lowest, so that it loses against every sound replica.
  public static IndexEntry of(DamagedEntry damaged) {
    RecordHeader header = damaged.header();
    ObjectKey key = header.key();
    if (damaged.isCorrected() || !key.isOfVersion()) {
      return of(header, damaged.envelope(), damaged.at());
    }
    Timestamp clock = key.isOwn() ? damaged.dataClock().orElse(Timestamp.ofTicks(1)) : key.moment();
    return new IndexEntry(
        LossRecords.withOnlyItsClock(clock, Loss.NAME).clocks(),
        header.sequence(),
        damaged.at(),
        BodyLocation.LOST,
        0,
        0,
        header.oldestVolume());
  }

  /// The entry for a key that is gone.
  public static IndexEntry gone(
      long sequence, RecordLocation record, int oldestVolume, int clearVolumes) {
    return new IndexEntry(
        null, sequence, record, BodyLocation.NONE, 0, 0, oldestVolume, clearVolumes, 0);
  }

  /// The newest volume that may have an object or a tombstone of this key.
  public int newestVolume() {
    return clearVolumes == 0 ? record.volume() : record.volume() - clearVolumes - 1;
  }

  /// Whether the device must keep a note when this object is replaced.
  public boolean isWatched() {
    return (traits & WATCHED) != 0;
  }

  /// Whether it has a body that clients no longer see.
  public boolean isRemoved() {
    return (traits & REMOVED) != 0;
  }

  /// The coded body that the record names; null for none.
  public @Nullable BodyId codedBody() {
    return body instanceof BodyLocation.InFragments fragments ? fragments.body() : null;
  }

  /// Whether there is an object or a tombstone.
  public boolean isPresent() {
    return clocks != null;
  }

  /// Whether there is a body to serve.
  public boolean isLive() {
    return clocks != null && clocks.isLive();
  }

  /// Whether it is that of a loss record.
  public boolean isLoss() {
    return body.equals(BodyLocation.LOST);
  }

  /// The same without these due marks.
  public IndexEntry withoutDue(long marks) {
    return new IndexEntry(
        clocks, sequence, record, body, due & ~marks, deleteAt, oldestVolume, clearVolumes, traits);
  }
}
