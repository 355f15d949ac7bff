package org.martlet.objectserver.volume;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.DiskFault;

/// Walks the records of a volume after a restart, and distinguishes damage from the incomplete end
/// that a crash leaves.
///
/// Records state up to which offset the log was synced. Invalid bytes at or above the last such
/// offset were left by a crash. Nobody got an answer for them, and they are cut off. Invalid bytes
/// below are damage: they are skipped and reported.
///
/// Threads: one at a time; blocks.
public final class VolumeScanner {
  private final Volumes volumes;

  public VolumeScanner(Volumes volumes) {
    this.volumes = volumes;
  }

  /// Receives the findings of a scan, in the order of the log.
  public interface Visitor {
    /// @param envelope null for a gone record
    void record(RecordHeader header, @Nullable Envelope envelope, RecordLocation at)
        throws IOException;

    /// Bytes that should be records but are not.
    ///
    /// @param to exclusive
    void damaged(int volume, long from, long to) throws IOException;

    /// A damaged record whose header is sound, or wrong in only one bit.
    default void damagedEntry(DamagedEntry entry) throws IOException {
      damaged(entry.at().volume(), entry.at().offset(), entry.at().end());
    }
  }

  /// The end of a volume's records.
  ///
  /// @param offset the first byte behind them
  /// @param synced they are known to be on stable storage up to here; not above `offset`
  public record End(long offset, long synced) {}

  /// Finds the end of the records in the device's newest volume. This includes complete records
  /// that were never acknowledged: they then count.
  ///
  /// @param from where to begin: the first record, or any known record's offset
  /// @param floor the log is known to be synced up to here
  public End findEnd(VolumeInfo volume, long from, long floor)
      throws DiskFault, NoSuchFileException {
    try (Volumes.Pin pin = volumes.pin(volume.number())) {
      return new TailSearch(pin, volume.size(), floor).run(from);
    }
  }

  /// Visits the records of a volume, without reading their bodies.
  ///
  /// @param from the first record, or any known record's offset
  /// @param end where the records end
  public void scan(int volume, long from, long end, Visitor visitor) throws IOException {
    try (Volumes.Pin pin = volumes.pin(volume)) {
      ScanWindow window = new ScanWindow(pin.file());
      Seal seal = pin.newSeal();
      long offset = from;
      while (offset < end) {
        RecordHeader sound = headerAt(window, seal, offset, end);
        RecordHeader header = sound == null ? correctedAt(window, seal, offset, end) : sound;
        if (header == null) {
          long next = nextHeader(window, seal, offset + RecordHeader.ALIGNMENT, end, 0);
          visitor.damaged(volume, offset, next < 0 ? end : next);
          offset = next < 0 ? end : next;
        } else if (sound == null) {
          visitor.damagedEntry(damagedEntry(window, header, header.at(volume, offset)));
          offset += header.length();
        } else {
          visit(window, header, header.at(volume, offset), visitor);
          offset += header.length();
        }
      }
    }
  }

  private static void visit(
      ScanWindow window, RecordHeader header, RecordLocation at, Visitor visitor)
      throws IOException {
    if (header.kind().isGone()) {
      visitor.record(header, null, at);
      return;
    }
    Envelope envelope;
    try {
      ByteBuffer head = window.at(at.offset(), at.headLength());
      envelope = envelope(header, head);
    } catch (MalformedRecord e) {
      visitor.damagedEntry(damagedEntry(window, header, at));
      return;
    }
    visitor.record(header, envelope, at);
  }

  private static DamagedEntry damagedEntry(
      ScanWindow window, RecordHeader header, RecordLocation at) throws DiskFault {
    ByteBuffer head = window.at(at.offset(), at.headLength());
    head.limit(Math.min(head.limit(), at.headLength()));
    ByteBuffer bytes = head.position(header.bytes()).slice();
    return new DamagedEntry(
        header,
        at,
        Envelope.corrected(header.key(), bytes, header.envelopeCrc()).orElse(null),
        Envelope.confirmedDataClock(bytes));
  }

  /// The header at an offset, if it is wrong in exactly one bit and its record ends within the log.
  private static @Nullable RecordHeader correctedAt(
      ScanWindow window, Seal seal, long offset, long end) throws DiskFault {
    ByteBuffer bytes = window.at(offset, RecordHeader.MAX_BYTES);
    RecordHeader header =
        bytes.remaining() < RecordHeader.BYTES ? null : RecordHeader.corrected(bytes, seal, offset);
    return header == null || offset + header.length() > end ? null : header;
  }

  private static Envelope envelope(RecordHeader header, ByteBuffer head) throws MalformedRecord {
    if (head.limit() < header.headLength()) {
      throw new MalformedRecord("envelope is cut short", null);
    }
    ByteBuffer bytes = head.slice(header.bytes(), header.envelopeLength());
    if (!RecordReader.envelopeMatches(header, bytes)) {
      throw new MalformedRecord("envelope is damaged", null);
    }
    return Envelope.decode(header.key(), bytes);
  }

  /// The header at an offset, if there is a valid one whose record ends within the log.
  private static @Nullable RecordHeader headerAt(
      ScanWindow window, Seal seal, long offset, long end) throws DiskFault {
    if (offset + RecordHeader.BYTES > end) {
      return null;
    }
    ByteBuffer bytes = window.at(offset, RecordHeader.MAX_BYTES);
    if (bytes.remaining() < RecordHeader.BYTES) {
      return null;
    }
    RecordHeader header = RecordHeader.decode(bytes, seal, offset);
    return header == null || offset + header.length() > end ? null : header;
  }

  /// The offset of the next valid header that states that at least `statesSynced` was synced; -1 if
  /// there is none.
  private static long nextHeader(
      ScanWindow window, Seal seal, long from, long end, long statesSynced) throws DiskFault {
    for (long offset = from; offset + RecordHeader.BYTES <= end; ) {
      ByteBuffer bytes = window.at(offset, RecordHeader.BYTES).order(ByteOrder.LITTLE_ENDIAN);
      int here = 0;
      while (here + RecordHeader.BYTES <= bytes.remaining()
          && !RecordHeader.mayBeginAt(bytes, here)) {
        here += RecordHeader.ALIGNMENT;
      }
      offset += here;
      if (here + RecordHeader.BYTES > bytes.remaining()) {
        if (here == 0) {
          return -1;
        }
        continue;
      }
      RecordHeader header = headerAt(window, seal, offset, end);
      if (header != null && header.syncedTo() >= statesSynced) {
        return offset;
      }
      offset += RecordHeader.ALIGNMENT;
    }
    return -1;
  }

  /// One search for the end of a volume.
  private static final class TailSearch {
    private final ScanWindow window;
    private final Seal seal;
    private final long size;
    private final ArrayDeque<Long> unsynced = new ArrayDeque<>();
    private long synced;

    TailSearch(Volumes.Pin pin, long size, long floor) {
      this.window = new ScanWindow(pin.file());
      this.seal = pin.newSeal();
      this.size = size;
      this.synced = floor;
    }

    End run(long from) throws DiskFault {
      long end = walk(from);
      for (long offset : unsynced) {
        if (offset < end && !isWhole(offset)) {
          return end(offset);
        }
      }
      return end(end);
    }

    private End end(long offset) {
      return new End(offset, Math.min(synced, offset));
    }

    /// Follows the headers to their end, and keeps the offsets of records that may be incomplete.
    private long walk(long from) throws DiskFault {
      long offset = from;
      while (offset < size) {
        RecordHeader header = header(offset);
        if (header == null) {
          long next = behindDamage(offset);
          if (next < 0) {
            break;
          }
          offset = next;
        } else {
          state(header.syncedTo());
          unsynced.addLast(offset);
          offset += header.length();
        }
      }
      return Math.min(offset, size);
    }

    private void state(long syncedTo) {
      synced = Math.max(synced, syncedTo);
      while (!unsynced.isEmpty() && unsynced.getFirst() < synced) {
        unsynced.removeFirst();
      }
    }

    /// Where the log continues after invalid bytes; -1 if a crash left them.
    private long behindDamage(long offset) throws DiskFault {
      long from = offset + RecordHeader.ALIGNMENT;
      if (offset < synced) {
        long next = nextHeader(window, seal, from, size, 0);
        return next < 0 ? Math.min(synced, size) : next;
      }
      return nextHeader(window, seal, from, size, from);
    }

    private @Nullable RecordHeader header(long offset) throws DiskFault {
      RecordHeader sound = headerAt(window, seal, offset, size);
      return sound == null ? correctedAt(window, seal, offset, size) : sound;
    }

    /// Whether a record was written to its end. A flipped bit is damage, not the work of a crash.
    private boolean isWhole(long offset) throws DiskFault {
      RecordHeader header = header(offset);
      if (header == null) {
        return false;
      }
      ByteBuffer record = window.at(offset, header.length());
      try {
        if (!header.kind().isGone()) {
          envelope(header, record);
        }
        RecordReader.verifyBody(header, record, seal, offset);
        return true;
      } catch (MalformedRecord e) {
        return SingleBitErrors.explain(header, record, seal, offset);
      }
    }
  }
}
