package org.martlet.proxyserver.swift.bulk;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.martlet.common.http.PercentCoding;
import org.martlet.storageservice.container.SharedMemory;

/// The names in the body of a bulk delete: one for each line, percent-encoded.
///
/// - Bounds: lines, bytes in a line, and the memory that all lists share.
final class NameList implements AutoCloseable {
  /// Bytes in a decoded line with its end: twice as much as Swift's longest names have.
  static final int MAX_LINE = 2 * (1024 + 256 + 2);

  /// The same as it is received, where each byte may be percent-encoded.
  private static final int MAX_ENCODED_LINE = 3 * MAX_LINE;

  /// Memory for a line besides its text.
  private static final int LINE_BYTES = 64;

  private final List<Name> names = new ArrayList<>();
  private final SharedMemory.Part memory;

  private NameList(SharedMemory.Part memory) {
    this.memory = memory;
  }

  /// @param bytes decoded, with one char for each byte
  record Name(String bytes) {
    /// The name for answers, always encoded in the same way, whatever the client's encoding was.
    String shown() {
      return PercentCoding.encodeLatin1(bytes, "/");
    }

    /// The path after the account in a URL; empty if the line has no name.
    String path() {
      int start = 0;
      while (start < bytes.length() && bytes.charAt(start) == '/') {
        start++;
      }
      return PercentCoding.encodeLatin1(bytes.substring(start), "/");
    }

    boolean isContainer() {
      String path = path();
      int slash = path.indexOf('/');
      return slash < 0 || slash == path.length() - 1;
    }
  }

  /// Reads a body to its end.
  ///
  /// @param max the most names
  /// @param memory released when the list is closed or refused
  /// @throws BulkRefusal if there are too many, one is too long or memory runs out
  static NameList read(InputStream body, int max, SharedMemory.Part memory)
      throws IOException, BulkRefusal {
    NameList list = new NameList(memory);
    try {
      list.readLines(body, max);
      return list;
    } catch (IOException | BulkRefusal | RuntimeException e) {
      list.close();
      throw e;
    }
  }

  private void readLines(InputStream body, int max) throws IOException, BulkRefusal {
    ByteArrayOutputStream line = new ByteArrayOutputStream(128);
    byte[] buffer = new byte[8192];
    for (int n = body.read(buffer); n >= 0; n = body.read(buffer)) {
      for (int i = 0; i < n; i++) {
        line.write(buffer[i]);
        if (line.size() > MAX_ENCODED_LINE) {
          throw tooLong();
        }
        if (buffer[i] == '\n') {
          add(line, max);
        }
      }
    }
    add(line, max);
  }

  private void add(ByteArrayOutputStream line, int max) throws BulkRefusal {
    byte[] decoded = PercentCoding.decodeBytes(line.toString(StandardCharsets.ISO_8859_1).strip());
    String name = new String(decoded, StandardCharsets.ISO_8859_1);
    line.reset();
    if (name.length() >= MAX_LINE) {
      throw tooLong();
    }
    if (name.isEmpty()) {
      return;
    }
    if (names.size() == max) {
      throw new BulkRefusal(413, "Maximum Bulk Deletes: " + max + " per request");
    }
    if (!memory.take(name.length() + LINE_BYTES)) {
      throw new BulkRefusal(503, "Too many bulk deletes are running now: try again later");
    }
    names.add(new Name(name));
  }

  private static BulkRefusal tooLong() {
    return new BulkRefusal(400, "Invalid File Name");
  }

  List<Name> names() {
    return names;
  }

  /// Releases the memory.
  @Override
  public void close() {
    memory.close();
  }
}
