package org.martlet.objectserver.store.engine;

import java.util.Optional;
import org.martlet.common.model.Facet;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.replication.Loss;
import org.martlet.objectserver.index.CurrentVersion;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.state.HeaderMap;
import org.martlet.objectserver.state.LossRecords;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.volume.BodyLocation;
import org.martlet.objectserver.volume.Envelope;

/// Decides what takes the place of a damaged record. Where that is empty, the record is gone.
final class Successors {
  private Successors() {}

  /// For a record whose envelope is sound.
  static Optional<Envelope> of(Envelope damaged) {
    ObjectRecord record = damaged.record();
    ObjectState state = record.state();
    if (!record.key().isOfVersion() && record.key().facet() != Facet.CHOICE) {
      return Optional.empty();
    }
    if (state.data().isMarker()
        || (state.isLive() && (state.data().size() == 0 || state.data().isCoded()))) {
      // The envelope is all that it has.
      BodyLocation place = damaged.body() instanceof BodyLocation.InRecord ? null : damaged.body();
      boolean hasFile = place instanceof BodyLocation.InBlob && !place.equals(BodyLocation.LOST);
      return Optional.of(new Envelope(record, hasFile ? null : place, damaged.bodyCrc(), 0));
    }
    return state.isShown() && LossRecords.areKept(record.path(), Loss.BODY)
        ? Optional.of(loss(record.withState(LossRecords.withoutBody(state)), 0))
        : Optional.empty();
  }

  /// For a record of which only its index entry is left, and perhaps its name.
  static Optional<Envelope> of(ObjectKey key, IndexEntry entry, Optional<ObjectPath> name) {
    ObjectClocks clocks = entry.clocks();
    if (clocks == null || !CurrentVersion.isCandidate(entry)) {
      return Optional.empty();
    }
    ObjectPath path = name.orElse(LossRecords.UNNAMED);
    if (key.facet() == Facet.CHOICE) {
      ObjectState whole =
          ObjectState.put(clocks.data(), clocks.etag(), 0, HeaderMap.EMPTY, "", HeaderMap.EMPTY);
      return Optional.of(new Envelope(new ObjectRecord(key, path, whole), null, 0, 0));
    }
    Loss loss = name.isPresent() ? Loss.ATTRIBUTES : Loss.NAME;
    return key.isOfVersion() && (name.isEmpty() || LossRecords.areKept(path, loss))
        ? Optional.of(
            loss(new ObjectRecord(key, path, LossRecords.withOnlyItsClock(clocks.data(), loss)), 0))
        : Optional.empty();
  }

  /// The envelope of a loss record.
  static Envelope loss(ObjectRecord record, long due) {
    return new Envelope(
        record, BodyLocation.LOST, LossRecords.BODY_CRC, LossRecords.hasRow(record) ? due : 0);
  }
}
