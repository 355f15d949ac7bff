package org.martlet.proxyserver.swift.bulk;

import com.google.common.io.CountingInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads an archive as a stream: an entry, its content, then the next entry.
///
/// - Shape: ustar, the extended headers of POSIX.1-2001 (pax), GNU's long names.
/// - Bounds: extended headers, and the number of skipped bytes beyond those that the client has
///   sent: a small upload cannot keep a thread busy by unpacking gigabytes of zeros.
/// - Threads: one at a time.
final class TarReader {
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
      TarHeader header = header();
      if (header == null) {
        return null;
      }
      switch (header.type()) {
        case 'x' -> {
          PaxFields.read(extended(), fields);
          bound(fields, MAX_FIELDS);
        }
        case 'g' -> {
          PaxFields.read(extended(), global);
          bound(global, MAX_GLOBAL_FIELDS);
          fields.putAll(global);
        }
        case 'L' -> fields.put(PaxFields.PATH, cut(extended()));
        case 'K' -> extended();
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

  private TarEntry entry(TarHeader header, Map<String, String> fields) throws IOException {
    String name = fields.getOrDefault(PaxFields.PATH, header.name());
    String size = fields.get(PaxFields.SIZE);
    if (size != null) {
      expect(PaxFields.number(size));
    }
    if (header.isWithoutContent()) {
      expect(0);
    }
    boolean more = header.isMapContinued();
    while (more) {
      byte[] map = in.readNBytes(TarHeader.SIZE);
      if (map.length < TarHeader.SIZE) {
        throw BadArchive.cutOff();
      }
      count(map.length);
      more = map[504] != 0;
    }
    return new TarEntry(name, left, type(header.type(), name, fields), fields);
  }

  private static TarEntry.Type type(char type, String name, Map<String, String> fields) {
    if (type == 'S' || PaxFields.isSparse(fields)) {
      return TarEntry.Type.SPARSE;
    }
    boolean isOldFolder = type == 0 && name.endsWith("/");
    boolean isFile = type == '0' || type == 0 || type == '7';
    return isFile && !isOldFolder ? TarEntry.Type.FILE : TarEntry.Type.OTHER;
  }

  /// The next header. Null at the end, which is two empty blocks or just the end of the stream.
  private @Nullable TarHeader header() throws IOException {
    byte[] block = in.readNBytes(TarHeader.SIZE);
    if (block.length == 0 && !begun) {
      throw new BadArchive("empty file");
    }
    if (block.length > 0 && block.length < TarHeader.SIZE) {
      throw begun ? BadArchive.cutOff() : new BadArchive("truncated header");
    }
    begun = true;
    TarHeader header = new TarHeader(block);
    if (block.length == 0 || header.isEnd()) {
      return null;
    }
    if (!header.isIntact()) {
      throw new BadArchive("invalid header");
    }
    count(TarHeader.SIZE);
    expect(header.size());
    return header;
  }

  private void expect(long size) throws BadArchive {
    if (size < 0 || size > Long.MAX_VALUE - TarHeader.SIZE) {
      throw new BadArchive("invalid header");
    }
    left = size;
    padding = -size & (TarHeader.SIZE - 1);
  }

  private byte[] extended() throws IOException {
    if (left > MAX_EXTENDED) {
      throw new BadArchive("a header is too long");
    }
    byte[] bytes = in.readNBytes((int) left);
    if (bytes.length < left) {
      throw BadArchive.cutOff();
    }
    count(left);
    left = 0;
    return bytes;
  }

  /// The name before the zero byte that ends it.
  private static String cut(byte[] name) {
    String text = new String(name, StandardCharsets.ISO_8859_1);
    int end = text.indexOf('\0');
    return end < 0 ? text : text.substring(0, end);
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
