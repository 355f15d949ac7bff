package org.martlet.proxyserver.front;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.FieldName;

/// Reads `multipart/form-data` as a stream, part by part.
///
/// - Source: RFC 7578, RFC 2046 §5.1.
/// - Bounds: one buffer, which grows with the bytes that arrive, up to 64 KiB. Heads of parts and
///   values of fields have a common limit of [#MAX_OVERHEAD] bytes; files have none.
/// - Errors: [FormProblem] if the content is malformed or ends too early; exceptions of the stream.
/// - Threads: one at a time.
public final class MultipartReader {
  public static final int MAX_OVERHEAD = 1 << 20;

  private static final int FIRST_BUFFER = 1024;
  private static final int BUFFER = 65_536;
  private static final int MAX_LINE = 16_384;
  private static final Set<String> FIELDS =
      Set.of("content-disposition", "content-type", "content-encoding");

  private final InputStream in;
  private final byte[] delimiter;
  private byte[] buffer = new byte[FIRST_BUFFER];
  private int from;
  private int to;
  private int overhead;
  private boolean begun;
  private boolean partEnded = true;
  private boolean ended;

  /// @param boundary from the content type, with one char for each byte; shorter than [#MAX_LINE]
  public MultipartReader(InputStream in, String boundary) {
    this.in = in;
    this.delimiter = ("\r\n--" + boundary).getBytes(StandardCharsets.ISO_8859_1);
  }

  /// The next part. Skips the rest of the previous one.
  public Optional<FormPart> next() throws IOException {
    if (!begun) {
      begin();
    }
    byte[] rest = new byte[partEnded ? 0 : buffer.length];
    while (!partEnded) {
      count(Math.max(0, read(rest, 0, rest.length)));
    }
    if (ended) {
      return Optional.empty();
    }
    if (isLast()) {
      ended = true;
      return Optional.empty();
    }
    partEnded = false;
    return Optional.of(FormPart.of(head()));
  }

  /// Prepares for the first delimiter, which has no line break before it.
  private void begin() throws IOException {
    begun = true;
    String opening = new String(delimiter, 2, delimiter.length - 2, StandardCharsets.ISO_8859_1);
    String line = line("invalid starting boundary");
    while (line.isEmpty()) {
      line = line("invalid starting boundary");
    }
    if (!line.stripTrailing().equals(opening)) {
      throw FormProblem.invalid("invalid starting boundary");
    }
    // Acts as if the delimiter had been found, and the end of its line were still to come.
    from -= 2;
    buffer[from] = '\r';
    buffer[from + 1] = '\n';
  }

  /// Skips the rest of a delimiter's line, and returns whether it was the last delimiter.
  private boolean isLast() throws IOException {
    while (to - from < 2 && fill()) {
      // Reads on until there are two bytes to look at.
    }
    if (to - from >= 2 && buffer[from] == '-' && buffer[from + 1] == '-') {
      return true;
    }
    if (!line("incomplete form").isBlank()) {
      throw FormProblem.invalid("invalid boundary");
    }
    return false;
  }

  private Map<String, String> head() throws IOException {
    Map<String, String> fields = new HashMap<>();
    String line = line("incomplete form");
    while (!line.isEmpty()) {
      int colon = line.indexOf(':');
      String name = FieldName.lower(line.substring(0, Math.max(0, colon)).strip());
      if (FIELDS.contains(name)) {
        fields.putIfAbsent(name, line.substring(colon + 1).strip());
      }
      line = line("incomplete form");
    }
    return fields;
  }

  /// The next line without its end.
  ///
  /// @param problem the error if there is none
  private String line(String problem) throws IOException {
    int looked = from;
    while (true) {
      for (int i = looked; i < Math.min(to, from + MAX_LINE); i++) {
        if (buffer[i] == '\n') {
          int end = i > from && buffer[i - 1] == '\r' ? i - 1 : i;
          String line = new String(buffer, from, end - from, StandardCharsets.ISO_8859_1);
          count(i + 1 - from);
          from = i + 1;
          return line;
        }
      }
      int length = to - from;
      if (length >= MAX_LINE || !fill()) {
        throw FormProblem.invalid(problem);
      }
      looked = from + length;
    }
  }

  private void count(int bytes) throws FormProblem {
    overhead += bytes;
    if (overhead > MAX_OVERHEAD) {
      throw FormProblem.invalid("too many fields");
    }
  }

  /// The value of a field, cut after `max` bytes.
  public String value(int max) throws IOException {
    StringBuilder value = new StringBuilder();
    byte[] piece = new byte[FIRST_BUFFER];
    int count = read(piece, 0, Math.min(piece.length, max));
    while (count > 0) {
      count(count);
      value.append(new String(piece, 0, count, StandardCharsets.ISO_8859_1));
      count =
          value.length() < max ? read(piece, 0, Math.min(piece.length, max - value.length())) : 0;
    }
    return value.toString();
  }

  /// Reads content of the current part, as much as is available.
  ///
  /// @return the number of bytes, at least one; -1 at the end of the part
  public int read(byte[] into, int offset, int max) throws IOException {
    while (!partEnded) {
      int found = find();
      int free = found >= 0 ? found - from : to - from - delimiter.length + 1;
      if (free > 0) {
        int count = Math.min(free, max);
        System.arraycopy(buffer, from, into, offset, count);
        from += count;
        return count;
      }
      if (found >= 0) {
        from += delimiter.length;
        partEnded = true;
      } else if (!fill()) {
        throw FormProblem.invalid("incomplete form");
      }
    }
    return -1;
  }

  /// The position of the next delimiter in the buffer, or -1. A boundary contains no line break, so
  /// no byte is compared more than twice.
  private int find() {
    int last = to - delimiter.length;
    for (int i = from; i <= last; i++) {
      if (buffer[i] == '\r' && isDelimiter(i)) {
        return i;
      }
    }
    return -1;
  }

  private boolean isDelimiter(int at) {
    for (int i = 1; i < delimiter.length; i++) {
      if (buffer[at + i] != delimiter[i]) {
        return false;
      }
    }
    return true;
  }

  /// Reads more; false at the end of the stream, or if there is no room.
  private boolean fill() throws IOException {
    // Two bytes before the content stay free: begin() writes there.
    if (from > 2) {
      System.arraycopy(buffer, from, buffer, 2, to - from);
      to = to - from + 2;
      from = 2;
    } else if (to == 0) {
      from = 2;
      to = 2;
    }
    int count = to == buffer.length ? -1 : in.read(buffer, to, buffer.length - to);
    to += Math.max(0, count);
    if (to == buffer.length && to < BUFFER) {
      buffer = Arrays.copyOf(buffer, 2 * to);
    }
    return count > 0;
  }
}
