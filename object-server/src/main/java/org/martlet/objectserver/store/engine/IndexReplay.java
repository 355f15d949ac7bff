package org.martlet.objectserver.store.engine;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.replication.Loss;
import org.martlet.objectserver.index.IndexChange;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.index.LogPosition;
import org.martlet.objectserver.index.ObjectIndex;
import org.martlet.objectserver.index.ObjectIndex.KeyedEntry;
import org.martlet.objectserver.index.SummaryItems;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.volume.BodyLocation;
import org.martlet.objectserver.volume.DamagedEntry;
import org.martlet.objectserver.volume.Envelope;
import org.martlet.objectserver.volume.KnownVolume;
import org.martlet.objectserver.volume.MalformedRecord;
import org.martlet.objectserver.volume.RecordHeader;
import org.martlet.objectserver.volume.RecordKind;
import org.martlet.objectserver.volume.RecordLocation;
import org.martlet.objectserver.volume.RecordReader;
import org.martlet.objectserver.volume.Summaries;
import org.martlet.objectserver.volume.VolumeScanner;
import org.martlet.objectserver.volume.Volumes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings the index up to date with the log: for each key, the record with the highest sequence
/// counts. It takes the records from the summaries of the volumes, and reads the volumes themselves
/// only where these have gaps.
final class IndexReplay implements VolumeScanner.Visitor {
  private static final Logger LOG = LoggerFactory.getLogger(IndexReplay.class);
  private static final int BATCH = 1024;

  /// A start looks at all blobs instead of keeping more ids.
  private static final int MAX_RELEASED = 1 << 20;

  private final ObjectIndex index;
  private final VolumeScanner scanner;
  private final Summaries summaries;
  private final DamageListener listener;
  private final Remains remains;
  private final Set<ObjectKey> survivors = new HashSet<>();
  private final Volumes volumes;
  private final List<Integer> returned;
  private final ReplayFindings findings = new ReplayFindings();
  private @Nullable List<Long> released;
  private IndexChange change;
  private LogPosition position;
  private long records;
  private long damagedBytes;

  /// How far the current volume is done.
  private long reached;

  /// Hears of damage before the index passes it.
  interface DamageListener {
    /// @param isGap false if it is known which record the damage has hit
    void found(int volume, boolean isGap) throws IOException;
  }

  /// @param returned the volumes that were away while later ones were written
  /// @param keepsReleased whether the caller wants [#releasedBlobs]
  IndexReplay(
      ObjectIndex index,
      Volumes volumes,
      List<Integer> returned,
      Summaries summaries,
      boolean keepsReleased,
      DamageListener listener,
      Remains remains) {
    this.remains = remains;
    this.listener = listener;
    this.index = index;
    this.scanner = new VolumeScanner(volumes);
    this.volumes = volumes;
    this.returned = returned;
    this.summaries = summaries;
    this.released = keepsReleased ? new ArrayList<>() : null;
    this.change = index.change();
    this.position = index.position();
  }

  /// Applies the records in a range of a volume.
  ///
  /// @param end exclusive
  void volume(KnownVolume volume, long from, long end) throws IOException {
    reached = from;
    if (from < end) {
      summaries.read(volume, block -> take(volume.number(), block, Math.min(end, volume.size())));
      scanner.scan(volume.number(), reached, end, this);
    }
  }

  private void take(int volume, Summaries.Block block, long end) throws IOException {
    if (block.to() <= reached || block.to() > end) {
      return;
    }
    for (KeyedEntry item : SummaryItems.decode(volume, block).orElse(List.of())) {
      RecordLocation at = item.entry().record();
      if (at.offset() > reached) {
        scanner.scan(volume, reached, at.offset(), this);
      }
      if (at.offset() >= reached) {
        apply(item.key(), item.entry());
        reached = at.end();
      }
    }
  }

  @Override
  public void record(RecordHeader header, @Nullable Envelope envelope, RecordLocation at)
      throws IOException {
    IndexEntry entry = IndexEntry.of(header, envelope, at);
    IndexEntry before = header.kind() == LostRanges.KIND ? change.get(header.key()) : null;
    if (before == null || !isLossOf(before, entry)) {
      apply(header.key(), entry);
    } else if (before.sequence() >= entry.sequence()) {
      survivors.add(header.key());
      apply(header.key(), entry);
    } else {
      // Only a change of the attributes is missing. The copy says that its entry was the last.
      remains.keep(at.volume(), at.offset(), at.end());
      applyUnknown(header.key(), entry);
    }
  }

  /// Applies an entry whose state is unknown. It may only have changed the attributes of the body
  /// before it, so that is kept for a salvage. A rebuild must not restore the earlier attributes.
  private void applyUnknown(ObjectKey key, IndexEntry entry) throws IOException {
    IndexEntry before = change.get(key);
    if (before != null && before.isLive() && !before.isLoss()) {
      remains.keep(before);
    }
    apply(key, entry);
    findings.lost(key, entry.sequence(), entry.record());
  }

  private void apply(ObjectKey key, IndexEntry entry) throws IOException {
    records++;
    IndexEntry before = change.get(key);
    if (before == null
        || (!hasSurvived(key, before, entry) && before.sequence() < entry.sequence())) {
      change.set(key, before, entry);
      if (entry.body() instanceof BodyLocation.InRecord(RecordLocation body)
          && volumes.get(body.volume()) == null) {
        findings.damaged(key, Optional.empty());
        findings.lost(key, entry.sequence(), entry.record());
      } else if (!isLoss(key, before, entry)) {
        findings.replaced(key);
        if (before != null && wasOverlooked(before, entry)) {
          findings.overlooked(key, before.record());
        }
      } else if (before != null && before.isPresent() && !before.isLoss()) {
        // A loss with another clock is that of a later write, which is not in the log.
        boolean isOfBefore = entry.clocks() == null || hasSameData(before, entry);
        IndexEntry last = isOfBefore ? before : entry;
        findings.lost(key, last.sequence(), last.record());
      }
    }
    position = new LogPosition(entry.record().volume(), entry.record().end(), position.epoch());
    if (change.size() >= BATCH) {
      commit();
    }
  }

  /// Whether an entry was away when the next one was written, which may then lack its change.
  private boolean wasOverlooked(IndexEntry before, IndexEntry next) {
    return returned.contains(before.record().volume())
        && before.record().volume() != next.record().volume()
        && !before.isLoss()
        && before.clocks() != null
        && next.clocks() != null
        && !next.clocks().data().isAfter(before.clocks().data());
  }

  private static boolean hasSameData(IndexEntry one, IndexEntry other) {
    return one.clocks() != null
        && other.clocks() != null
        && one.clocks().data().equals(other.clocks().data());
  }

  /// A damaged fragment leaves a gone record in place of a loss record. So does an open upload,
  /// when its loss record learns the name.
  private boolean isLoss(ObjectKey key, @Nullable IndexEntry before, IndexEntry entry)
      throws IOException {
    boolean mayBeUpload = key.isOwn() && before != null && before.isLive();
    try {
      return ((key.isFragment() || mayBeUpload) && !entry.isPresent())
          ? new RecordReader(volumes).readKind(key, entry.record()) == RecordKind.QUARANTINE
          : entry.isLoss();
    } catch (MalformedRecord damaged) {
      return true;
    }
  }

  /// Whether a loss record yields to the record of a volume that is back: see [LostRanges].
  private boolean hasSurvived(ObjectKey key, IndexEntry before, IndexEntry entry) {
    return survivors.contains(key) && isLossOf(before, entry);
  }

  private static boolean isLossOf(@Nullable IndexEntry sound, IndexEntry loss) {
    return loss.isLoss()
        && loss.clocks() != null
        && sound != null
        && !sound.isLoss()
        && hasSameData(sound, loss)
        && !loss.clocks().loss().equals(Optional.of(Loss.BODY));
  }

  @Override
  public void damaged(int volume, long from, long to) throws IOException {
    LOG.error("volume {} is damaged from {} to {}: skipped", volume, from, to);
    count(volume, from, to, true);
  }

  /// The index points to the damaged record as to any other, so whoever reads it finds the damage.
  @Override
  public void damagedEntry(DamagedEntry damaged) throws IOException {
    ObjectKey key = damaged.header().key();
    RecordLocation at = damaged.at();
    LOG.error("the record of {} is damaged at {}", key, at);
    count(at.volume(), at.offset(), at.end(), !damaged.isCorrected() && !key.isOfVersion());
    if (damaged.isCorrected()) {
      apply(key, IndexEntry.of(damaged));
      findings.lost(key, damaged.header().sequence(), at);
    } else {
      applyUnknown(key, IndexEntry.of(damaged));
    }
    findings.damaged(key, Optional.ofNullable(damaged.envelope()).map(one -> one.record().path()));
  }

  private void count(int volume, long from, long to, boolean isGap) throws IOException {
    listener.found(volume, isGap);
    damagedBytes += to - from;
    remains.keep(volume, from, to);
  }

  ReplayFindings findings() {
    return findings;
  }

  /// Called when all volumes have been visited.
  ///
  /// @param end where the log ends
  void finish(LogPosition end) throws IOException {
    position = end;
    commit();
  }

  private void commit() throws IOException {
    change.commit(position);
    if (released != null) {
      released.addAll(change.releasedBlobs());
      released = released.size() > MAX_RELEASED ? null : released;
    }
    change = index.change();
  }

  /// The blobs that the records have made superfluous; empty if there were too many.
  Optional<List<Long>> releasedBlobs() {
    return Optional.ofNullable(released);
  }

  long records() {
    return records;
  }

  long damagedBytes() {
    return damagedBytes;
  }
}
