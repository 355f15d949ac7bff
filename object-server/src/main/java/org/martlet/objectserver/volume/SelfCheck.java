package org.martlet.objectserver.volume;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.NoSuchFileException;
import java.util.OptionalLong;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.runtime.DirectMemory;

/// Verifies volumes and blobs by their own checksums, in the order of their bytes. It needs no
/// index, and so does not know whether anybody needs the bytes that fail.
///
/// - Bound: one buffer of 256 KiB, or of the longest log entry.
/// - Threads: one; blocks.
public final class SelfCheck {
  private final ReadPace pace;
  private ByteBuffer buffer = DirectMemory.orHeap(ScrubbedFile.PIECE);

  public SelfCheck(ReadPace pace) {
    this.pace = pace;
  }

  /// Receives the findings in a volume, in the order of the log.
  public interface Findings {
    void sound(RecordLocation at);

    /// An entry whose header is sound, and whose rest is not.
    void damaged(RecordHeader header, RecordLocation at, MalformedRecord reason) throws IOException;

    /// An entry whose header is sound, and whose rest the disk cannot read.
    void unreadable(RecordLocation at, DiskFault fault) throws IOException;

    /// Bytes that should be entries, but have no header.
    ///
    /// @param to exclusive
    void headless(long from, long to);
  }

  /// @param end where the entries end
  /// @throws DiskFault if a header cannot be read
  public void volume(Volumes volumes, int volume, long end, Findings findings) throws IOException {
    try (Volumes.Pin pin = volumes.pin(volume);
        ScrubbedFile file = new ScrubbedFile(pin.file(), end, buffer, pace)) {
      Seal seal = pin.newSeal();
      long soundTo = VolumeInfo.FIRST_RECORD;
      for (long offset = soundTo; offset < end; ) {
        ByteBuffer bytes = file.at(offset, RecordHeader.MAX_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        if (bytes.remaining() < RecordHeader.BYTES) {
          break;
        }
        RecordHeader header =
            RecordHeader.mayBeginAt(bytes, 0) ? RecordHeader.decode(bytes, seal, offset) : null;
        if (header == null || offset + header.length() > end) {
          offset += RecordHeader.ALIGNMENT;
          continue;
        }
        if (soundTo < offset) {
          findings.headless(soundTo, offset);
        }
        entry(file, seal, header, header.at(volume, offset), findings);
        offset += header.length();
        soundTo = offset;
      }
      if (soundTo < Math.min(end, volumes.keptTo(volume))) {
        findings.headless(soundTo, end);
      }
      buffer = file.buffer();
    }
  }

  private static void entry(
      ScrubbedFile file, Seal seal, RecordHeader header, RecordLocation at, Findings findings)
      throws IOException {
    try {
      // Only the header of a gone entry means anything.
      if (!header.kind().isGone()) {
        verify(file.at(at.offset(), at.length()), seal, header, at);
      }
      findings.sound(at);
    } catch (MalformedRecord e) {
      findings.damaged(header, at, e);
    } catch (DiskFault e) {
      findings.unreadable(at, e);
    }
  }

  private static void verify(ByteBuffer entry, Seal seal, RecordHeader header, RecordLocation at)
      throws MalformedRecord {
    if (entry.remaining() < at.length()) {
      throw new MalformedRecord("record is cut short: " + at, null);
    }
    ByteBuffer envelope = entry.slice(header.bytes(), header.envelopeLength());
    if (!RecordReader.envelopeMatches(header, envelope)) {
      throw new MalformedRecord("envelope is damaged: " + at, null);
    }
    Envelope.decode(header.key(), envelope);
    RecordReader.verifyBody(header, entry, seal, at.offset());
  }

  /// Checks that a blob ends with the very footer that its id and its body give.
  ///
  /// @return the size of the body; empty if the file is missing or does not end so
  public OptionalLong blob(BlobFiles blobs, long id) throws IOException {
    try (DiskFile opened = blobs.openForRead(id)) {
      long length = opened.size();
      long size = BlobFooter.bodyBytes(length);
      try (ScrubbedFile file = new ScrubbedFile(opened, length, buffer, pace)) {
        BlockChecksums sums = new BlockChecksums();
        for (long offset = 0; offset < size; offset += ScrubbedFile.PIECE) {
          sums.update(file.at(offset, (int) Math.min(ScrubbedFile.PIECE, size - offset)));
        }
        ByteBuffer footer = BlobFooter.encode(id, sums.finish());
        boolean isSound = sums.size() == size && footer.equals(file.at(size, footer.remaining()));
        return isSound ? OptionalLong.of(size) : OptionalLong.empty();
      }
    } catch (NoSuchFileException e) {
      return OptionalLong.empty();
    }
  }
}
