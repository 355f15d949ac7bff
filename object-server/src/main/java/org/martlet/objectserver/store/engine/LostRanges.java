package org.martlet.objectserver.store.engine;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.martlet.objectserver.index.IndexChange;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.index.LogPosition;
import org.martlet.objectserver.index.ObjectIndex;
import org.martlet.objectserver.index.ObjectIndex.KeyedEntry;
import org.martlet.objectserver.index.SummaryItems;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.volume.BodyChecksums;
import org.martlet.objectserver.volume.LogEntry;
import org.martlet.objectserver.volume.RecordKind;
import org.martlet.objectserver.volume.Summaries;
import org.martlet.objectserver.volume.VolumeWriter;

/// What only the index still knows of volumes that are missing or cut short. It must be in the log
/// before the index is rebuilt, or earlier states would come back.
///
/// @param ends of the volumes that are there
record LostRanges(ObjectIndex index, Map<Integer, Long> ends) {
  /// No other loss record has this kind. The volume may come back, and a rebuild then prefers the
  /// record whose place this one has taken.
  static final RecordKind KIND = RecordKind.PUT_BLOB;

  /// Gives the index the lost records that it had not reached, from the summary of their volume.
  ///
  /// @param size of the volume's file; 0 if it is missing
  /// @return whether there were any
  static boolean learn(ObjectIndex index, Summaries summaries, int volume, long size)
      throws IOException {
    LogPosition position = index.position();
    long from = Math.max(size, volume == position.volume() ? position.offset() : 0);
    AtomicBoolean hasAny = new AtomicBoolean();
    summaries.readUnverified(
        volume,
        block -> {
          IndexChange change = index.change();
          for (KeyedEntry item : SummaryItems.decode(volume, block).orElse(List.of())) {
            IndexEntry before = change.get(item.key());
            if (item.entry().record().end() > from
                && (before == null || before.sequence() < item.entry().sequence())) {
              change.set(item.key(), before, item.entry());
              hasAny.set(true);
            }
          }
          change.commit(position);
        });
    return hasAny.get();
  }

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
