package org.martlet.objectserver.store.engine;

import java.io.IOException;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;
import org.martlet.objectserver.index.IndexChange;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.index.MirrorIndex;
import org.martlet.objectserver.state.MirroredChange;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.volume.BodyLocation;
import org.martlet.objectserver.volume.Envelope;
import org.martlet.objectserver.volume.RecordKind;

/// Writes the entries for mirrors into a group.
///
/// - Invariant: the log has an entry or a gap mark before the change that needs it.
/// - Threads: the committer's.
record MirrorLog(DeviceParts parts, IndexChange change, GroupLog log) {
  void add(MirroredChange mirrored) throws IOException {
    MirrorIndex queues = parts.index().mirrors();
    QueueId queue = mirrored.queue();
    if (parts
        .mirrorLimits()
        .admit(queues.backlog(queue).entries(), queues.entries(), parts.health().roomAtAll())) {
      put(mirrored.record(change.nextPosition(queue, now())));
    } else {
      markGap(queue);
    }
  }

  /// Each group writes the mark again, so that the report of an earlier gap cannot take it.
  void markGap(QueueId queue) throws IOException {
    if (log.written(MirroredChange.gapKey(queue)) == null) {
      put(MirroredChange.gap(queue, now()));
    }
  }

  private Timestamp now() {
    return Timestamp.of(parts.clock().instant());
  }

  private void put(ObjectRecord record) throws IOException {
    IndexEntry there = change.get(record.key());
    log.put(
        RecordKind.POST,
        new Envelope(record, BodyLocation.NONE, 0, 0),
        GroupLog.Content.NONE,
        there,
        there == null ? 0 : there.oldestVolume());
  }
}
