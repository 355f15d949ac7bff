package org.martlet.objectserver.store.engine;

import com.google.common.util.concurrent.RateLimiter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskOutOfHandles;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.recon.AuditNote;
import org.martlet.common.recon.AuditReport;
import org.martlet.common.runtime.DirectMemory;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.index.LogPosition;
import org.martlet.objectserver.index.ObjectIndex;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.martlet.objectserver.store.Scrubber;
import org.martlet.objectserver.volume.BlobReader;
import org.martlet.objectserver.volume.BlockChecksums;
import org.martlet.objectserver.volume.BodyLocation;
import org.martlet.objectserver.volume.Envelope;
import org.martlet.objectserver.volume.MalformedRecord;
import org.martlet.objectserver.volume.RecordHeader;
import org.martlet.objectserver.volume.RecordLocation;
import org.martlet.objectserver.volume.VolumeInfo;
import org.martlet.objectserver.volume.VolumeScanner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds damaged data before a client reads it. A pass verifies every byte that the index refers
/// to: the volumes from front to back, then the blobs in the order in which they were written. At
/// its end it checks that the index is consistent with itself.
///
/// Damaged objects go to quarantine, as when a client reads them. Data that cannot be read (EIO) is
/// counted and left alone. After a restart, a pass continues behind the last volume or blob that it
/// finished.
final class Auditor implements Scrubber {
  private static final Logger LOG = LoggerFactory.getLogger(Auditor.class);
  private static final int BUFFER_BYTES = 4 * BlockChecksums.BLOCK_BYTES;
  private static final int BLOBS_PER_LOOK = 64;
  private static final Duration LOOK = Duration.ofMinutes(1);

  private final DeviceParts parts;
  private final ObjectIndex index;
  private final ObjectReads.Damage damage;
  private final Orphans orphans;
  private final InstantSource clock;
  private final Duration interval;
  private final RateLimiter limiter;
  private final BufferPool buffers = new BufferPool();
  private final BackgroundLoop loop;
  private AuditNote note;
  private volatile AuditReport report;
  private volatile boolean isPaused;
  private volatile boolean isRunning;

  /// Decides about blob files that no object refers to.
  interface Orphans {
    /// Removes the files to which no running upload will refer. Returns when that is decided.
    ///
    /// @return how many were removed
    int remove(List<Long> blobs);
  }

  /// @param name of the thread
  /// @param damage handles damaged objects
  /// @param orphans handles files that no object refers to
  Auditor(
      String name,
      DeviceParts parts,
      ObjectReads.Damage damage,
      Orphans orphans,
      InstantSource clock,
      DeviceStoreConfig.Audit config)
      throws KeyValueFault {
    this.parts = parts;
    this.index = parts.index();
    this.damage = damage;
    this.orphans = orphans;
    this.clock = clock;
    this.interval = config.interval();
    this.limiter = RateLimiter.create((double) config.bytesPerSecond().bytes());
    this.note =
        index.position().equals(LogPosition.START)
            ? AuditNote.NONE.notBefore(clock.millis())
            : AuditNote.decode(index.auditNote());
    Duration look = interval.compareTo(LOOK) < 0 ? interval : LOOK;
    this.loop = new BackgroundLoop(name, look, this::passIfDue);
    this.report = new AuditReport(note, 0, 0, 0, List.of());
  }

  /// The device is being closed, or an operator wants a pause.
  private static final class Stopped extends IOException {
    Stopped() {
      super("the audit was stopped");
    }
  }

  private void passIfDue() {
    if (!isPaused && isDue()) {
      pass();
    }
  }

  /// An unfinished pass is always due. A new one is due when the interval since the last has
  /// passed.
  private boolean isDue() {
    boolean begun = note.volume() != 0 || note.blob() != 0;
    return begun || clock.millis() - note.finishedMillis() >= interval.toMillis();
  }

  /// Finishes the current pass, or makes a whole new one.
  synchronized void pass() {
    isRunning = true;
    try {
      auditVolumes();
      auditBlobs();
      auditFiles();
      List<String> alarms = index.check(this::paceOfCheck);
      alarms.forEach(alarm -> LOG.error("the index contradicts itself: {}", alarm));
      LOG.info(
          "audit finished: {} bytes verified, {} damaged", note.verifiedBytes(), note.damaged());
      progress(note.finished(clock.millis()));
      report = report.withAlarms(alarms);
    } catch (Stopped e) {
      LOG.debug("{}", e.getMessage());
      // What is read again must not count twice.
      note = report.progress();
    } catch (KeyValueFault e) {
      parts.health().offline("auditing the index failed", e);
    } catch (RuntimeException | Error e) {
      parts.health().offline("the audit failed", e);
      throw e;
    } catch (IOException e) {
      LOG.error("the audit stopped and will be tried again later", e);
    } finally {
      isRunning = false;
    }
  }

  private void auditVolumes() throws IOException {
    SortedMap<Integer, Long> ends = new TreeMap<>(parts.volumes().sealed());
    LogPosition newest = index.position();
    ends.put(newest.volume(), newest.offset());
    for (Map.Entry<Integer, Long> end : ends.tailMap(note.volume() + 1).entrySet()) {
      int volume = end.getKey();
      try {
        new VolumeScanner(parts.volumes())
            .scan(volume, VolumeInfo.FIRST_RECORD, end.getValue(), new RecordCheck());
      } catch (NoSuchFileException e) {
        LOG.debug("volume {} was removed meanwhile", volume);
      } catch (DiskFault e) {
        unreadable("volume " + volume, e);
      }
      progress(note.afterVolume(volume));
    }
  }

  /// Counts data that the disk could not read. If this process has run out of file handles or
  /// memory, the disk is not to blame, and the next pass continues from here.
  private void unreadable(String what, DiskFault e) throws DiskOutOfHandles {
    if (e instanceof DiskOutOfHandles busy) {
      throw busy;
    }
    LOG.error("{} cannot be read", what, e);
    report = report.withUnreadable();
  }

  private void found(ObjectKey key, IndexEntry entry, IOException reason) throws KeyValueFault {
    if (entry.equals(index.get(key))) {
      damage.report(key, entry, reason);
      note = note.foundDamage();
      report = report.withDamage(note);
    }
  }

  private void pace(long bytes) {
    if (bytes > 0) {
      limiter.acquire(Math.toIntExact(bytes));
    }
  }

  private void paceOfCheck(long bytes) throws Stopped {
    checkStopped();
    pace(bytes);
  }

  private void checkStopped() throws Stopped {
    if (isPaused || loop.isStopped() || parts.health().isOver()) {
      throw new Stopped();
    }
  }

  private void progress(AuditNote next) throws KeyValueFault {
    note = next;
    try {
      index.keepAuditNote(next.encode());
    } catch (KeyValueFault e) {
      if (e.kind() != KeyValueFault.Kind.NO_SPACE) {
        throw e;
      }
      LOG.warn("no space to save the audit's progress: {}", e.getMessage());
    }
    report = report.at(next);
  }

  /// Verifies the records of a volume that are in use.
  private final class RecordCheck implements VolumeScanner.Visitor {
    @Override
    public void record(RecordHeader header, @Nullable Envelope envelope, RecordLocation at)
        throws IOException {
      checkStopped();
      pace(at.length());
      ObjectKey key = header.key();
      IndexEntry entry = index.get(key);
      // A gone record has only a header, which the walk has verified.
      if (entry == null
          || !entry.isPresent()
          || !(entry.record().equals(at) || entry.body().equals(new BodyLocation.InRecord(at)))) {
        return;
      }
      ByteBuffer buffer = buffers.take(at.length());
      try {
        parts.records().readWhole(key, at, buffer);
        note = note.verified(at.length());
      } catch (MalformedRecord e) {
        found(key, entry, e);
      } catch (DiskFault e) {
        unreadable("a record of volume " + at.volume(), e);
      } finally {
        buffers.give(buffer);
      }
    }

    @Override
    public void damaged(int volume, long from, long to) throws IOException {
      LOG.error("volume {} is damaged from {} to {}", volume, from, to);
      index.forEach(
          (key, entry) -> {
            checkStopped();
            if (lies(entry.record(), volume, from, to)
                || (entry.body() instanceof BodyLocation.InRecord body
                    && lies(body.at(), volume, from, to))) {
              found(key, entry, new IOException("volume " + volume + " is damaged there"));
            }
          });
    }

    private static boolean lies(RecordLocation at, int volume, long from, long to) {
      return at.volume() == volume && at.offset() < to && at.end() > from;
    }
  }

  private void auditBlobs() throws IOException {
    List<ObjectIndex.BlobOwner> blobs = index.blobs(note.blob(), BLOBS_PER_LOOK);
    ByteBuffer buffer = DirectMemory.orHeap(blobs.isEmpty() ? 0 : BUFFER_BYTES);
    while (!blobs.isEmpty()) {
      for (ObjectIndex.BlobOwner blob : blobs) {
        checkStopped();
        auditBlob(blob, buffer);
      }
      progress(note.afterBlob(blobs.getLast().id()));
      blobs = index.blobs(note.blob(), BLOBS_PER_LOOK);
    }
  }

  /// Finds files that no object refers to. They are left when the file of a failed upload could not
  /// be removed.
  private void auditFiles() throws IOException {
    for (String directory : parts.blobs().directories()) {
      checkStopped();
      List<Long> suspects = new ArrayList<>();
      for (long id : parts.blobs().list(directory)) {
        if (!parts.blobs().isUnsettled(id) && !index.isReferenced(id)) {
          suspects.add(id);
        }
      }
      int removed = suspects.isEmpty() ? 0 : orphans.remove(suspects);
      if (removed > 0) {
        LOG.warn("removed {} blobs that no object refers to", removed);
        report = report.withOrphans(removed);
      }
    }
  }

  private void auditBlob(ObjectIndex.BlobOwner blob, ByteBuffer buffer) throws IOException {
    IndexEntry entry = index.get(blob.key());
    if (entry == null
        || entry.clocks() == null
        || !entry.body().equals(new BodyLocation.InBlob(blob.id()))) {
      return;
    }
    try {
      int crc32c = parts.records().readEnvelope(blob.key(), entry.record()).bodyCrc();
      long size = entry.clocks().size();
      try (BlobReader reader = BlobReader.open(parts.blobs(), blob.id(), size, crc32c)) {
        verify(reader, size, buffer);
      }
    } catch (MalformedRecord | NoSuchFileException e) {
      found(blob.key(), entry, e);
    } catch (DiskFault e) {
      unreadable("a blob", e);
    }
  }

  private void verify(BlobReader reader, long size, ByteBuffer buffer) throws IOException {
    for (long offset = 0; offset < size; offset += BUFFER_BYTES) {
      checkStopped();
      int length = (int) Math.min(BUFFER_BYTES, size - offset);
      pace(length);
      reader.readBlocks((int) (offset / BlockChecksums.BLOCK_BYTES), buffer.clear());
      note = note.verified(length);
    }
  }

  @Override
  public void setPaused(boolean paused) {
    isPaused = paused;
    loop.wake();
  }

  @Override
  public boolean isPaused() {
    return isPaused;
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  @Override
  public void limit(long bytesPerSecond) {
    limiter.setRate((double) bytesPerSecond);
  }

  @Override
  public long bytesPerSecond() {
    return Math.round(limiter.getRate());
  }

  AuditReport report() {
    return report;
  }

  /// The auditor's thread. When it is stopped, it ends the pass as soon as it can.
  BackgroundLoop loop() {
    return loop;
  }
}
