package org.martlet.objectserver.store.engine;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.index.ObjectIndex;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.volume.BodyChecksums;
import org.martlet.objectserver.volume.LogEntry;
import org.martlet.objectserver.volume.RecordKind;
import org.martlet.objectserver.volume.VolumeWriter;

/// What only the index still knows of volumes that are missing or cut short. It must be in the log
/// before the index is rebuilt, or earlier states would come back.
///
/// @param ends of the volumes that are there
record LostRanges(ObjectIndex index, Map<Integer, Long> ends) {
  /// No other loss record has this kind. The volume may come back, and a rebuild then prefers the
  /// record whose place this one has taken.
  static final RecordKind KIND = RecordKind.PUT_BLOB;

  /// Writes the successors into a new volume, if there are any. Each gets the sequence of its lost
  /// record, so that the later records of its key win.
  ///
  /// @return whether there were any
  boolean record(VolumeWriter writer) throws IOException {
    int before = writer.number();
    try (writer) {
      index.forEach(
          (key, entry) -> {
            if (entry.record().end() > ends.getOrDefault(entry.record().volume(), 0L)) {
              if (writer.number() == before) {
                writer.begin();
              }
              writer.append(successor(key, entry));
            }
          });
      if (writer.number() == before) {
        return false;
      }
      writer.sync();
      writer.finish();
      return true;
    }
  }

  private static LogEntry successor(ObjectKey key, IndexEntry lost) {
    RecordKind gone = lost.isLive() ? RecordKind.QUARANTINE : RecordKind.DROP;
    return Successors.of(key, lost, Optional.empty())
        .map(
            by ->
                new LogEntry(
                    by.body() == null ? RecordKind.RELOCATE : KIND,
                    key,
                    lost.sequence(),
                    by.encode(),
                    List.of(),
                    BodyChecksums.EMPTY,
                    lost.oldestVolume()))
        .orElseGet(() -> LogEntry.gone(gone, key, lost.sequence(), lost.oldestVolume(), 0));
  }
}
