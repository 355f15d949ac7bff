package org.martlet.objectserver.store.engine;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskOutOfHandles;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.recon.AuditNote;
import org.martlet.common.recon.AuditReport;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.index.LogPosition;
import org.martlet.objectserver.index.ObjectIndex;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.martlet.objectserver.store.Scrubber;
import org.martlet.objectserver.volume.BlobReader;
import org.martlet.objectserver.volume.BlockChecksums;
import org.martlet.objectserver.volume.BodyLocation;
import org.martlet.objectserver.volume.MalformedRecord;
import org.martlet.objectserver.volume.RecordHeader;
import org.martlet.objectserver.volume.RecordLocation;
import org.martlet.objectserver.volume.SelfCheck;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds damaged data before a client reads it. A pass verifies the volumes from front to back,
/// and then the blobs, both by their own checksums: a lookup costs a hard disk more than a mebibyte
/// does. Only after a mismatch does it ask the index whether the bytes matter. At its end it checks
/// that the index is consistent with itself, and with the volumes that exist.
///
/// Damaged objects go to quarantine, as when a client reads them. Data that cannot be read (EIO) is
/// counted and left alone. After a restart, a pass continues behind the last volume or blob that it
/// finished.
final class Auditor implements Scrubber {
  private static final Logger LOG = LoggerFactory.getLogger(Auditor.class);
  private static final int BUFFER_BYTES = 4 * BlockChecksums.BLOCK_BYTES;

  /// The progress is noted after a page of blobs, which has about this size.
  private static final long PAGE_BYTES = 4L << 30;

  private static final int PAGE_BLOBS_MIN = 64;
  private static final int PAGE_BLOBS_MAX = 4096;

  /// One in so many sound blobs is compared with its record, in each pass another one.
  private static final int COMPARED = 64;

  private static final Duration LOOK = Duration.ofMinutes(1);

  private final DeviceParts parts;
  private final ObjectIndex index;
  private final ObjectReads.Damage damage;
  private final Orphans orphans;
  private final InstantSource clock;
  private final Duration interval;
  private final Pacer pacer;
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
      DeviceStoreConfig.Audit config,
      Pacer.Factory pacers)
      throws KeyValueFault {
    this.parts = parts;
    this.index = parts.index();
    this.damage = damage;
    this.orphans = orphans;
    this.clock = clock;
    this.interval = config.interval();
    this.pacer = pacers.of(config.bytesPerSecond(), () -> false);
    this.note =
        index.position().equals(LogPosition.START)
            ? AuditNote.NONE.notBefore(clock.millis())
            : AuditNote.decode(index.auditNote());
    Duration look = interval.compareTo(LOOK) < 0 ? interval : LOOK;
    this.loop = pacers.loop(name, look, this::passIfDue);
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
    return begun || Math.abs(clock.millis() - note.finishedMillis()) >= interval.toMillis();
  }

  /// Finishes the current pass, or makes a whole new one.
  synchronized void pass() {
    isRunning = true;
    try {
      SelfCheck check = new SelfCheck(this::pace);
      auditVolumes(check);
      auditBlobs(check);
      auditFiles();
      List<String> alarms = index.check(this::pace);
      auditReferences();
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
      pacer.rest();
      isRunning = false;
    }
  }

  private void auditVolumes(SelfCheck check) throws IOException {
    SortedMap<Integer, Long> ends = new TreeMap<>(parts.volumes().sealed());
    LogPosition newest = index.position();
    ends.put(newest.volume(), newest.offset());
    for (Map.Entry<Integer, Long> end : ends.tailMap(note.volume() + 1).entrySet()) {
      int volume = end.getKey();
      VolumeFindings findings = new VolumeFindings(volume);
      try {
        check.volume(parts.volumes(), volume, end.getValue(), findings);
      } catch (NoSuchFileException e) {
        LOG.debug("volume {} was removed meanwhile", volume);
      } catch (DiskFault e) {
        unreadable("volume " + volume, e);
      }
      findings.finish();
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

  private void pace(long bytes) throws Stopped {
    checkStopped();
    pacer.pace(bytes, this::isStopped);
  }

  private boolean isStopped() {
    return isPaused || loop.isStopped() || parts.health().isOver();
  }

  private void checkStopped() throws Stopped {
    if (isStopped()) {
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

  /// Finds the objects that the damage of a volume concerns.
  private final class VolumeFindings implements SelfCheck.Findings {
    private final int volume;
    private final RangeSet<Long> headless = TreeRangeSet.create();

    VolumeFindings(int volume) {
      this.volume = volume;
    }

    @Override
    public void sound(RecordLocation at) {
      note = note.verified(at.length());
    }

    @Override
    public void damaged(RecordHeader header, RecordLocation at, MalformedRecord reason)
        throws IOException {
      pace(0);
      IndexEntry entry = index.get(header.key());
      if (entry != null && refersTo(entry, at::equals)) {
        found(header.key(), entry, reason);
      }
    }

    @Override
    public void unreadable(RecordLocation at, DiskFault fault) throws DiskOutOfHandles {
      Auditor.this.unreadable("a record of volume " + volume, fault);
    }

    @Override
    public void headless(long from, long to) {
      LOG.error("volume {} is damaged from {} to {}", volume, from, to);
      headless.add(Range.closedOpen(from, to));
    }

    /// Without a header, only the index knows whose bytes they were.
    void finish() throws IOException {
      if (!headless.isEmpty() && index.refersTo(volume)) {
        findAll(
            at ->
                at.volume() == volume
                    && headless.intersects(Range.closedOpen(at.offset(), at.end())),
            "volume " + volume + " is damaged there");
      }
    }
  }

  private static boolean refersTo(IndexEntry entry, Predicate<RecordLocation> place) {
    return place.test(entry.record())
        || (entry.body() instanceof BodyLocation.InRecord body && place.test(body.at()));
  }

  /// Reads the whole index for the objects that have lost a record.
  private void findAll(Predicate<RecordLocation> isLost, String why) throws IOException {
    index.forEach(
        (key, entry) -> {
          pace(0);
          if (refersTo(entry, isLost)) {
            found(key, entry, new IOException(why));
          }
        });
  }

  /// Finds the objects in volumes that the device does not have.
  private void auditReferences() throws IOException {
    Set<Integer> missing = new HashSet<>();
    for (int volume : index.volumesInUse()) {
      pace(0);
      try {
        parts.volumes().pin(volume).close();
      } catch (NoSuchFileException e) {
        // Compaction removes a volume only when nothing refers to it any more.
        if (index.refersTo(volume)) {
          missing.add(volume);
        }
      } catch (DiskFault e) {
        unreadable("volume " + volume, e);
      }
    }
    if (!missing.isEmpty()) {
      findAll(at -> missing.contains(at.volume()), "its volume is missing");
    }
  }

  private void auditBlobs(SelfCheck check) throws IOException {
    long damagedBefore = report.damagedSinceOpen();
    long turn = note.passes();
    int limit = PAGE_BLOBS_MIN;
    List<ObjectIndex.BlobOwner> page = index.blobs(note.blob(), limit);
    while (!page.isEmpty()) {
      long before = note.verifiedBytes();
      for (ObjectIndex.BlobOwner blob : byDirectory(page)) {
        // A sound file of another body comes from an accident that has hardly met only one.
        auditBlob(check, blob, turn++ % COMPARED == 0 || report.damagedSinceOpen() > damagedBefore);
      }
      long bytes = Math.max(1, note.verifiedBytes() - before);
      limit = Math.clamp(PAGE_BYTES * page.size() / bytes, PAGE_BLOBS_MIN, PAGE_BLOBS_MAX);
      progress(note.afterBlob(page.getLast().id()));
      page = index.blobs(note.blob(), limit);
    }
  }

  /// File systems keep the files of a directory together.
  private List<ObjectIndex.BlobOwner> byDirectory(List<ObjectIndex.BlobOwner> page) {
    return page.stream().sorted(Comparator.comparing(of -> parts.blobs().path(of.id()))).toList();
  }

  private void auditBlob(SelfCheck check, ObjectIndex.BlobOwner blob, boolean isCompared)
      throws IOException {
    pace(0);
    if (isCompared) {
      // Before the pages of the file are dropped.
      compare(blob, false);
    }
    try {
      OptionalLong size = check.blob(parts.blobs(), blob.id());
      if (size.isPresent()) {
        note = note.verified(size.getAsLong());
      } else {
        compare(blob, true);
      }
    } catch (DiskFault e) {
      unreadable("a blob", e);
    }
  }

  /// Removes files that no object refers to. A crash leaves them, and a failed upload whose file
  /// could not be removed.
  private void auditFiles() throws IOException {
    int removed = new OrphanSearch(parts.blobs(), index, this::pace, orphans).run();
    if (removed > 0) {
      LOG.warn("removed {} blobs that no object refers to", removed);
      report = report.withOrphans(removed);
    }
  }

  /// Compares the footer of a blob with its record, and on request every block with the footer.
  private void compare(ObjectIndex.BlobOwner blob, boolean withBlocks) throws IOException {
    pace(0);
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
        if (withBlocks) {
          verify(reader, size);
        }
      }
    } catch (MalformedRecord | NoSuchFileException e) {
      found(blob.key(), entry, e);
    } catch (DiskFault e) {
      unreadable("a blob", e);
    }
  }

  private void verify(BlobReader reader, long size) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    for (long offset = 0; offset < size; offset += BUFFER_BYTES) {
      int length = (int) Math.min(BUFFER_BYTES, size - offset);
      pace(length);
      reader.readBlocks((int) (offset / BlockChecksums.BLOCK_BYTES), buffer.clear());
    }
  }

  @Override
  public void setPaused(boolean paused) {
    isPaused = paused;
    loop.wake();
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  @Override
  public void limit(long bytesPerSecond) {
    pacer.limit(bytesPerSecond);
  }

  @Override
  public long bytesPerSecond() {
    return pacer.bytesPerSecond();
  }

  AuditReport report() {
    return report;
  }

  /// The auditor's thread. When it is stopped, it ends the pass as soon as it can.
  BackgroundLoop loop() {
    return loop;
  }
}
