package org.martlet.proxyserver.swift.bulk;

import com.google.common.io.CountingInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.tar.TarUtils;
import org.apache.commons.compress.archivers.zip.ZipEncoding;
import org.apache.commons.compress.archivers.zip.ZipEncodingHelper;
import org.apache.commons.compress.utils.ArchiveUtils;
import org.jspecify.annotations.Nullable;

/// Reads an archive as a stream: an entry, its content, then the next entry.
///
/// Commons Compress decodes each header. Its `TarArchiveInputStream` (1.28) does not fit: it
/// replaces the bytes of a pax name that are not UTF-8, so that two files can become one object. It
/// fails on sparse files from 2 GiB on, and reads extended headers of any size and number.
///
/// - Shape: ustar, the extended headers of POSIX.1-2001 (pax), GNU's long names.
/// - Bounds: extended headers, and the number of skipped bytes beyond those that the client has
///   sent: a small upload cannot keep a thread busy by unpacking gigabytes of zeros.
/// - Threads: one at a time.
final class TarReader {
  private static final int BLOCK = TarConstants.DEFAULT_RCDSIZE;
  private static final ZipEncoding LATIN_1 =
      ZipEncodingHelper.getZipEncoding(StandardCharsets.ISO_8859_1);

  /// The offset of a sparse file's full size in GNU's header.
  private static final int FULL_SIZE = 483;

  /// The most bytes in a long name, and in all extended headers of an entry.
  static final int MAX_EXTENDED = 64 << 10;

  /// The most fields in the extended headers of an entry.
  private static final int MAX_FIELDS = 1024;

  /// The most fields in global headers. Each entry pays for all of them again.
  private static final int MAX_GLOBAL_FIELDS = 32;

  /// The most unpacked bytes that are skipped, besides as many as were received.
  static final long MAX_SKIPPED = 1 << 30;

  /// The same until the sender has shown the right to store a file.
  static final long MAX_SKIPPED_AT_FIRST = 32 << 20;

  private final InputStream in;
  private final CountingInputStream received;
  private final Map<String, String> global = new HashMap<>();
  private final byte[] scrap = new byte[8192];
  private boolean begun;
  private long skipped;
  private long maxSkipped = MAX_SKIPPED_AT_FIRST;

  /// Bytes of the entry that were not read yet, with the padding up to a whole block.
  private long left;

  private long padding;

  /// @param in the archive, unpacked
  /// @param received the request's body, to count its bytes
  TarReader(InputStream in, CountingInputStream received) {
    this.in = in;
    this.received = received;
  }

  /// Notes that a file was stored, so the sender has rights.
  void fileStored() {
    maxSkipped = MAX_SKIPPED;
  }

  /// The next entry, or null at the end; skips the unread rest of the previous one.
  ///
  /// @throws BadArchive if the content is no archive, is damaged or breaks off
  @Nullable TarEntry next() throws IOException {
    Map<String, String> fields = new HashMap<>(global);
    while (true) {
      skip(left + padding);
      TarArchiveEntry header = header();
      if (header == null) {
        return null;
      }
      switch (header.getLinkFlag()) {
        case TarConstants.LF_PAX_EXTENDED_HEADER_LC -> {
          PaxFields.read(extended(), fields);
          bound(fields, MAX_FIELDS);
        }
        case TarConstants.LF_PAX_GLOBAL_EXTENDED_HEADER -> {
          PaxFields.read(extended(), global);
          bound(global, MAX_GLOBAL_FIELDS);
          fields.putAll(global);
        }
        case TarConstants.LF_GNUTYPE_LONGNAME -> {
          byte[] name = extended();
          fields.put(PaxFields.PATH, TarUtils.parseName(name, 0, name.length, LATIN_1));
        }
        case TarConstants.LF_GNUTYPE_LONGLINK -> extended();
        default -> {
          return entry(header, fields);
        }
      }
    }
  }

  private static void bound(Map<String, String> fields, int maxCount) throws BadArchive {
    long size = 0;
    for (Map.Entry<String, String> field : fields.entrySet()) {
      size += field.getKey().length() + field.getValue().length();
    }
    if (size > MAX_EXTENDED || fields.size() > maxCount) {
      throw new BadArchive("a header is too long");
    }
  }

  private TarEntry entry(TarArchiveEntry header, Map<String, String> fields) throws IOException {
    String name = fields.getOrDefault(PaxFields.PATH, header.getName());
    String size = fields.get(PaxFields.SIZE);
    if (size != null) {
      expect(PaxFields.number(size));
    }
    byte type = header.getLinkFlag();
    // Links, devices, folders and pipes have no content, whatever their size field says.
    if (type >= TarConstants.LF_LINK && type <= TarConstants.LF_FIFO) {
      expect(0);
    }
    // The map of a sparse file's holes may continue in further blocks.
    boolean more = header.isOldGNUSparse() && header.isExtended();
    while (more) {
      more = TarUtils.parseBoolean(read(BLOCK), TarConstants.SPARSELEN_GNU_SPARSE);
    }
    return new TarEntry(name, left, type(type, name, fields), fields);
  }

  private static TarEntry.Type type(byte type, String name, Map<String, String> fields) {
    if (type == TarConstants.LF_GNUTYPE_SPARSE || PaxFields.isSparse(fields)) {
      return TarEntry.Type.SPARSE;
    }
    return switch (type) {
      case TarConstants.LF_NORMAL, TarConstants.LF_CONTIG -> TarEntry.Type.FILE;
      case TarConstants.LF_OLDNORM -> name.endsWith("/") ? TarEntry.Type.OTHER : TarEntry.Type.FILE;
      default -> TarEntry.Type.OTHER;
    };
  }

  /// The next header. Null at the end, which is two empty blocks or just the end of the stream.
  private @Nullable TarArchiveEntry header() throws IOException {
    byte[] block = in.readNBytes(BLOCK);
    if (block.length == 0 && !begun) {
      throw new BadArchive("empty file");
    }
    if (block.length > 0 && block.length < BLOCK) {
      throw begun ? BadArchive.cutOff() : new BadArchive("truncated header");
    }
    begun = true;
    if (ArchiveUtils.isArrayZero(block, block.length)) {
      return null;
    }
    TarArchiveEntry header = decode(block);
    count(BLOCK);
    expect(header.getSize());
    return header;
  }

  private static TarArchiveEntry decode(byte[] block) throws BadArchive {
    try {
      if (TarUtils.verifyCheckSum(block)) {
        if (block[TarConstants.LF_OFFSET] == TarConstants.LF_GNUTYPE_SPARSE) {
          // Nothing here needs the full size, and the library cannot read it from 8 GiB on.
          Arrays.fill(block, FULL_SIZE, FULL_SIZE + TarConstants.REALSIZELEN_GNU, (byte) 0);
        }
        return new TarArchiveEntry(block, LATIN_1, /* lenient= */ true);
      }
    } catch (IOException | IllegalArgumentException e) {
      // A field is malformed, which the sender is told in the same words as a wrong checksum.
    }
    throw new BadArchive("invalid header");
  }

  private void expect(long size) throws BadArchive {
    if (size < 0 || size > Long.MAX_VALUE - BLOCK) {
      throw new BadArchive("invalid header");
    }
    left = size;
    padding = -size & (BLOCK - 1);
  }

  private byte[] extended() throws IOException {
    if (left > MAX_EXTENDED) {
      throw new BadArchive("a header is too long");
    }
    byte[] bytes = read((int) left);
    left = 0;
    return bytes;
  }

  /// Reads bytes that belong to no file.
  private byte[] read(int size) throws IOException {
    byte[] bytes = in.readNBytes(size);
    if (bytes.length < size) {
      throw BadArchive.cutOff();
    }
    count(size);
    return bytes;
  }

  /// More of the entry's content; an empty array at its end.
  ///
  /// @throws BadArchive if the archive ends before it
  byte[] content(int max) throws IOException {
    byte[] bytes = in.readNBytes((int) Math.min(left, max));
    left -= bytes.length;
    if (bytes.length == 0 && left > 0) {
      throw BadArchive.cutOff();
    }
    return bytes;
  }

  private void skip(long size) throws IOException {
    long rest = size;
    while (rest > 0) {
      int n = in.read(scrap, 0, (int) Math.min(scrap.length, rest));
      if (n < 0) {
        // Some programs leave out the padding of the last entry.
        if (rest <= padding) {
          break;
        }
        throw BadArchive.cutOff();
      }
      rest -= n;
      count(n);
    }
    left = 0;
    padding = 0;
  }

  private void count(long bytes) throws BadArchive {
    skipped += bytes;
    if (skipped - received.getCount() > maxSkipped) {
      throw new BadArchive("too much that is no file");
    }
  }
}
