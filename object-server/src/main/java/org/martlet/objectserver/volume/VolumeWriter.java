package org.martlet.objectserver.volume;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.disk.DiskKind;
import org.martlet.common.runtime.DirectMemory;

/// Appends records to the device's newest volume, in groups.
///
/// A group is begun, filled, and then either synced (all of it is durable) or undone (none of it is
/// left). Records are collected in one buffer, and written in as few calls as possible. The first
/// group creates a volume, and so does a group that finds the volume full.
///
/// - Threads: the committer's only.
/// - Errors: after a fault from [#sync] or [#append], only [#undo] may be called.
public final class VolumeWriter implements AutoCloseable {
  private static final int STAGING_BYTES = 1 << 20;

  private final VolumeDirectory directory;
  private final Volumes volumes;
  private final Settings settings;
  private final ZerosAhead zeros;
  private final SummaryWriter summary;

  /// Empty until the first group: a device that is only read needs none.
  private ByteBuffer staging = ByteBuffer.allocate(0);

  private final CRC32C envelopeCrc = new CRC32C();

  private @Nullable DiskFile file;
  private Seal seal = new Seal(0);
  private int number;
  private long end;
  private long groupStart;
  private long written;

  /// The settings of a writer.
  ///
  /// @param limit when a volume has this many bytes, a new one begins
  /// @param epoch of this start of the device
  /// @param salts gives an unpredictable number for each volume
  /// @param ticks the time in ticks of 10 µs
  public record Settings(
      UUID device, long limit, DiskKind kind, int epoch, LongSupplier salts, LongSupplier ticks) {}

  /// @param last the number of the newest volume, 0 for none
  /// @param lastEnd where it ends, all of it on stable storage
  public VolumeWriter(
      VolumeDirectory directory, Volumes volumes, Settings settings, int last, long lastEnd) {
    this.directory = directory;
    this.volumes = volumes;
    this.settings = settings;
    this.zeros = new ZerosAhead(settings.limit(), settings.kind());
    this.summary = new SummaryWriter(directory.summaries());
    this.number = last;
    this.end = lastEnd;
  }

  /// Begins a group. Creates a new volume if there is none, or if the last one is full.
  public void begin() throws IOException {
    if (file == null || end >= settings.limit()) {
      roll();
    }
    groupStart = end;
    written = end;
    staging.clear();
    summary.dropGroup();
  }

  /// Begins a group in a new volume.
  public void beginVolume() throws IOException {
    roll();
    begin();
  }

  private void roll() throws IOException {
    trim();
    if (!staging.isDirect()) {
      staging = DirectMemory.orHeap(STAGING_BYTES);
    }
    VolumeHeader header =
        new VolumeHeader(
            VolumeHeader.MAX_VERSION,
            number + 1,
            settings.device(),
            settings.salts().getAsLong(),
            settings.epoch(),
            number,
            end,
            settings.ticks().getAsLong(),
            0);
    DiskFile next = directory.create(header);
    DiskFile before = file;
    file = next;
    // Before compaction sees the volume as sealed, and may remove it.
    summary.finish();
    summary.begin(header);
    volumes.add(header);
    number = header.number();
    seal = new Seal(header.salt());
    end = VolumeHeader.BYTES;
    if (before != null) {
      before.close();
    }
  }

  /// The volume of the current group.
  public int number() {
    return number;
  }

  /// The first byte after the last record.
  public long end() {
    return end;
  }

  /// Limits the zeros behind the last record from now on, so that they leave a full disk its room.
  public void limitZeros(long bytes) {
    zeros.limitTo(bytes);
  }

  /// Adds a record to the group.
  public RecordLocation append(LogEntry entry) throws DiskFault {
    RecordHeader header = header(entry);
    long offset = end;
    byte[] head = header.encode(seal, offset);
    put(ByteBuffer.wrap(head));
    put(entry.envelope().duplicate());
    for (ByteBuffer chunk : entry.body()) {
      put(chunk.duplicate());
    }
    put(tail(header, head, entry.checksums(), offset));
    RecordLocation at = header.at(number, offset);
    end = at.end();
    return at;
  }

  /// Adds an item for a record of the group to the volume's summary.
  ///
  /// @param item at most a few hundred bytes
  public void summarize(RecordLocation at, byte[] item) {
    summary.add(at, item);
  }

  private RecordHeader header(LogEntry entry) {
    envelopeCrc.reset();
    envelopeCrc.update(entry.envelope().duplicate());
    return new RecordHeader(
        entry.kind(),
        entry.key(),
        entry.sequence(),
        entry.envelope().remaining(),
        Math.toIntExact(entry.checksums().size()),
        (int) envelopeCrc.getValue(),
        groupStart,
        entry.oldestVolume() == 0 ? number : entry.oldestVolume(),
        entry.clearVolumes());
  }

  /// Checksum table, record checksum and padding.
  private ByteBuffer tail(RecordHeader header, byte[] head, BodyChecksums checksums, long offset) {
    int length = header.length() - header.headLength() - header.bodyLength();
    ByteBuffer tail = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    checksums.write(tail);
    int table = tail.position();
    int crc =
        seal.begin(offset).update(head, 0, head.length).update(tail.array(), 0, table).value();
    return tail.putInt(crc).clear();
  }

  private void put(ByteBuffer bytes) throws DiskFault {
    while (bytes.hasRemaining()) {
      if (!staging.hasRemaining()) {
        writeStaged();
      }
      int part = Math.min(bytes.remaining(), staging.remaining());
      staging.put(staging.position(), bytes, bytes.position(), part);
      staging.position(staging.position() + part);
      bytes.position(bytes.position() + part);
    }
  }

  private void writeStaged() throws DiskFault {
    staging.flip();
    int length = staging.remaining();
    open().write(staging, written);
    written += length;
    staging.clear();
  }

  private DiskFile open() {
    if (file == null) {
      throw new IllegalStateException("no group was begun");
    }
    return file;
  }

  /// Writes the collected records, and returns when the whole group is on stable storage.
  public void sync() throws DiskFault {
    writeStaged();
    zeros.follow(open(), groupStart, end);
    open().force(false);
    groupStart = end;
    summary.keepGroup();
  }

  /// Cuts off the current group again, durably. Call this if there was no space for it.
  public void undo() throws DiskFault {
    staging.clear();
    end = groupStart;
    written = groupStart;
    if (open().size() > groupStart) {
      open().truncate(groupStart);
      open().force(true);
    }
  }

  /// Completes the volume and its summary. Call this after the last group.
  public void finish() throws DiskFault {
    trim();
    summary.finish();
  }

  /// Makes the file end with its last record. Call this between groups.
  public void trim() throws DiskFault {
    if (file != null) {
      zeros.cut(file, end);
    }
  }

  /// Releases the file, without a sync.
  @Override
  public void close() throws DiskFault {
    summary.close();
    if (file != null) {
      file.close();
      file = null;
    }
  }
}
