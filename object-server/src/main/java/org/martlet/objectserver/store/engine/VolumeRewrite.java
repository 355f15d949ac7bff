package org.martlet.objectserver.store.engine;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.SpaceUse;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.volume.BodyChecksums;
import org.martlet.objectserver.volume.BodyLocation;
import org.martlet.objectserver.volume.Envelope;
import org.martlet.objectserver.volume.MalformedRecord;
import org.martlet.objectserver.volume.RecordHeader;
import org.martlet.objectserver.volume.RecordKind;
import org.martlet.objectserver.volume.RecordLocation;
import org.martlet.objectserver.volume.RecordReader.WholeRecord;
import org.martlet.objectserver.volume.VolumeInfo;
import org.martlet.objectserver.volume.VolumeScanner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Moves the live data out of one volume, or out of its end. It walks the records there, and lets
/// the committer write each record again to which the index still points.
///
/// It walks a stretch of the volume, looks its keys up in the order of the index, and then copies
/// in the order of the log. So the head does not jump between log and index for each record, and
/// the committer finds the entries in the cache.
///
/// Every byte is verified before it is written again: damaged data is quarantined, never copied. At
/// most [#BATCH_BYTES] of bodies, and one body more, are in memory at a time.
///
/// Threads: one.
final class VolumeRewrite implements VolumeScanner.Visitor {
  private static final Logger LOG = LoggerFactory.getLogger(VolumeRewrite.class);
  private static final long BATCH_BYTES = 1 << 20;
  private static final int BATCH_RECORDS = 128;
  private static final long STRETCH_BYTES = 256 << 20;
  private static final int STRETCH_RECORDS = 4096;

  /// Each may be a seek, and all are one step.
  private static final int KEYS_AT_ONCE = 8;

  private final DeviceParts parts;
  private final CommitQueue queue;
  private final ObjectReads.Damage damage;
  private final BufferPool buffers;
  private final Pace pace;
  private final LongPredicate goesOn;
  private final int volume;
  private final long from;
  private final List<Request.Relocate> batch = new ArrayList<>();
  private final List<ByteBuffer> taken = new ArrayList<>();
  private final List<Walked> stretch = new ArrayList<>();

  /// Keys whose entries had changed when the committer came to them.
  private final List<ObjectKey> changed = new ArrayList<>();

  private long batchBytes;
  private long movedBytes;
  private long walkedBytes;
  private boolean foundDamage;
  private boolean foundNeeded;

  private record Walked(ObjectKey key, RecordKind kind, RecordLocation at) {}

  /// Slows down reads and writes; called before each step.
  interface Pace {
    void bytes(long count);
  }

  /// The rewrite was given up, because the device is being closed, or accepts no changes now.
  static final class Stopped extends IOException {
    Stopped(int volume) {
      super("the rewrite of volume " + volume + " was stopped");
    }
  }

  /// The parts of the device that a rewrite needs.
  ///
  /// @param goesOn called with the number of walked bytes; false means to give up
  record Tools(
      DeviceParts parts,
      CommitQueue queue,
      ObjectReads.Damage damage,
      BufferPool buffers,
      Pace pace,
      LongPredicate goesOn) {}

  /// @param from the offset of the first record to look at
  VolumeRewrite(Tools tools, int volume, long from) {
    this.from = from;
    this.parts = tools.parts();
    this.queue = tools.queue();
    this.damage = tools.damage();
    this.buffers = tools.buffers();
    this.pace = tools.pace();
    this.goesOn = tools.goesOn();
    this.volume = volume;
  }

  /// Walks the volume's records, and moves the live ones.
  ///
  /// @param size of the volume
  /// @return the bytes of bodies that were moved
  long run(long size) throws IOException {
    return moving(
        () -> {
          new VolumeScanner(parts.volumes()).scan(volume, from, size, this);
          moveStretch();
        });
  }

  /// Finds the remaining live records through the index: if headers are damaged, the walk does not
  /// reach all records. Quarantines data that it cannot read.
  long runOverIndex() throws IOException {
    return moving(() -> parts.index().forEach(this::moveIfHere));
  }

  /// Whether the walk skipped bytes that should be records.
  boolean foundDamage() {
    return foundDamage;
  }

  /// Whether the index pointed to any of the records. If not, it never will again.
  boolean foundNeeded() {
    return foundNeeded;
  }

  private interface Walk {
    void go() throws IOException;
  }

  private long moving(Walk walk) throws IOException {
    movedBytes = 0;
    try {
      walk.go();
      submitBatch();
      return movedBytes;
    } finally {
      taken.forEach(buffers::give);
      taken.clear();
    }
  }

  private void moveIfHere(ObjectKey key, IndexEntry entry) throws IOException {
    checkStopped(walkedBytes);
    pace.bytes(0);
    if (isHere(entry)) {
      move(key, entry, RecordKind.QUARANTINE);
    }
  }

  private boolean isHere(IndexEntry entry) {
    return isHere(entry.record())
        || (entry.body() instanceof BodyLocation.InRecord body && isHere(body.at()));
  }

  private boolean isHere(RecordLocation at) {
    return at.volume() == volume && at.end() > from;
  }

  @Override
  public void record(RecordHeader header, @Nullable Envelope envelope, RecordLocation at)
      throws IOException {
    checkStopped(at.offset());
    pace.bytes(at.length());
    stretch.add(new Walked(header.key(), header.kind(), at));
    if (stretch.size() == STRETCH_RECORDS
        || at.end() - stretch.getFirst().at().offset() >= STRETCH_BYTES) {
      moveStretch();
    }
  }

  private void moveStretch() throws IOException {
    Map<ObjectKey, IndexEntry> entries = new HashMap<>();
    List<ObjectKey> keys = stretch.stream().map(Walked::key).distinct().sorted().toList();
    for (List<ObjectKey> some : Lists.partition(keys, KEYS_AT_ONCE)) {
      checkStopped(walkedBytes);
      pace.bytes(0);
      entries.putAll(parts.index().getAll(some));
    }
    for (Walked walked : stretch) {
      checkStopped(walkedBytes);
      IndexEntry entry = entries.get(walked.key());
      RecordLocation at = walked.at();
      if (entry != null && (entry.record().equals(at) || entry.body().equals(inRecord(at)))) {
        entries.remove(walked.key());
        move(walked.key(), entry, walked.kind());
      }
    }
    stretch.clear();
    submitBatch();
    moveChanged();
  }

  /// New metadata since the lookup leaves the body where it is, so these get a second try.
  private void moveChanged() throws IOException {
    for (ObjectKey key : List.copyOf(changed)) {
      IndexEntry entry = parts.index().get(key);
      if (entry != null && entry.isPresent() && isHere(entry)) {
        move(key, entry, RecordKind.RELOCATE);
      }
    }
    submitBatch();
    changed.clear();
  }

  private static BodyLocation inRecord(RecordLocation at) {
    return new BodyLocation.InRecord(at);
  }

  @Override
  public void damaged(int damagedVolume, long start, long to) {
    LOG.error("volume {} is damaged from {} to {}: not copied", damagedVolume, start, to);
    foundDamage = true;
  }

  private void move(ObjectKey key, IndexEntry entry, RecordKind kind) throws IOException {
    pace.bytes(0);
    foundNeeded = true;
    Request.Copy copy;
    try {
      copy =
          entry.isPresent()
              ? whole(key, entry)
              : new Request.Copy.Gone(kind, from > VolumeInfo.FIRST_RECORD);
    } catch (MalformedRecord e) {
      if (entry.equals(parts.index().get(key))) {
        damage.report(key, entry, e);
      }
      return;
    }
    Request.Relocate request = new Request.Relocate(key, entry, copy, new CompletableFuture<>());
    batch.add(request);
    batchBytes += request.bytes();
    if (batchBytes >= BATCH_BYTES || batch.size() >= BATCH_RECORDS) {
      submitBatch();
    }
  }

  private Request.Copy whole(ObjectKey key, IndexEntry entry) throws DiskFault, MalformedRecord {
    if (!(entry.body() instanceof BodyLocation.InRecord body)) {
      Envelope envelope = parts.records().readEnvelope(key, entry.record());
      return new Request.Copy.Whole(envelope, entry.body(), List.of(), BodyChecksums.EMPTY);
    }
    ByteBuffer buffer = buffers.take(body.at().length());
    taken.add(buffer);
    WholeRecord read = parts.records().readWhole(key, body.at(), buffer);
    Envelope newest =
        body.at().equals(entry.record())
            ? read.envelope()
            : parts.records().readEnvelope(key, entry.record());
    return new Request.Copy.Whole(newest, null, List.of(read.body()), read.checksums());
  }

  private void checkStopped(long walked) throws Stopped {
    walkedBytes = walked;
    if (!goesOn.test(walked)) {
      throw new Stopped(volume);
    }
  }

  private void submitBatch() throws IOException {
    if (batch.isEmpty()) {
      return;
    }
    pace.bytes(batchBytes);
    if (parts.health().refusal(SpaceUse.CLUSTER, batchBytes) != null) {
      throw new Stopped(volume);
    }
    queue.addAll(batch);
    for (Request.Relocate request : batch) {
      if (request.answer().join()) {
        movedBytes += request.bytes();
      } else {
        changed.add(request.key());
      }
    }
    batch.clear();
    batchBytes = 0;
    taken.forEach(buffers::give);
    taken.clear();
  }
}
