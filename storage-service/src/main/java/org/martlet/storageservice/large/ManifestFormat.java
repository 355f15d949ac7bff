package org.martlet.storageservice.large;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.HttpFault;
import org.martlet.common.json.Json;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.node.ObjectNode;

/// Writes and reads stored manifests. The JSON is the same as Swift's, byte for byte, since
/// containers count its length. Only parts of uploads have a `checksum`, which Swift does not know.
public final class ManifestFormat {
  private static final int MAX_FIELDS = 32;

  /// An entry takes five times its length while it is parsed. No client's manifest is longer.
  private static final int MAX_ENTRY_BYTES = 16 << 20;

  private static final ObjectReader ENTRIES = Json.MAPPER.readerFor(ObjectNode.class);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS", Locale.ROOT);

  private ManifestFormat() {}

  /// A manifest's text in ASCII, generated piece by piece, since it may be many times as long as
  /// the entries in memory.
  static final class Output {
    private static final int PIECE = 64 << 10;

    private final Iterator<ManifestEntry> left;
    private final BiConsumer<ManifestEntry.Segment, StringBuilder> form;
    private String before = "[";
    private boolean ended;

    private Output(
        List<ManifestEntry> entries, BiConsumer<ManifestEntry.Segment, StringBuilder> form) {
      this.left = entries.iterator();
      this.form = form;
    }

    /// The stored form.
    static Output stored(List<ManifestEntry> entries) {
      return new Output(entries, ManifestFormat::write);
    }

    /// The form that Swift's clients send.
    static Output asSent(List<ManifestEntry> entries) {
      return new Output(entries, ManifestFormat::writeAsSent);
    }

    /// The next bytes; empty at the end.
    public byte[] next() {
      StringBuilder out = new StringBuilder(1024);
      while (left.hasNext() && out.length() < PIECE) {
        out.append(before);
        before = ", ";
        entry(left.next(), out);
      }
      if (!left.hasNext() && !ended) {
        ended = true;
        out.append(before.equals("[") ? "[]" : "]");
      }
      return out.toString().getBytes(StandardCharsets.US_ASCII);
    }

    private void entry(ManifestEntry entry, StringBuilder out) {
      switch (entry) {
        case ManifestEntry.Data data ->
            out.append("{\"data\": \"")
                .append(Base64.getEncoder().encodeToString(data.bytes()))
                .append("\"}");
        case ManifestEntry.Segment segment -> form.accept(segment, out);
      }
    }
  }

  private static void write(ManifestEntry.Segment segment, StringBuilder out) {
    out.append("{\"name\": ");
    quote(segment.name(), out);
    out.append(", \"bytes\": ").append(segment.size()).append(", \"hash\": ");
    quote(segment.hash(), out);
    out.append(", \"content_type\": ");
    quote(text(segment.contentType()), out);
    out.append(", \"last_modified\": \"")
        .append(TIME.format(Instant.ofEpochSecond(segment.modified()).atOffset(ZoneOffset.UTC)))
        .append('"');
    segment
        .range()
        .ifPresent(part -> quote(ManifestEntry.Segment.text(part), out.append(", \"range\": ")));
    segment.checksum().ifPresent(text -> quote(text, out.append(", \"checksum\": ")));
    out.append(segment.isLarge() ? ", \"sub_slo\": true}" : "}");
  }

  private static void writeAsSent(ManifestEntry.Segment segment, StringBuilder out) {
    quote(segment.hash(), out.append("{\"etag\": "));
    quote(segment.name(), out.append(", \"path\": "));
    segment
        .range()
        .ifPresent(part -> quote(ManifestEntry.Segment.text(part), out.append(", \"range\": ")));
    out.append(", \"size_bytes\": ").append(segment.size()).append('}');
  }

  /// Writes a JSON string in ASCII.
  private static void quote(String text, StringBuilder out) {
    out.append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '"', '\\' -> out.append('\\').append(c);
        case '\n' -> out.append("\\n");
        case '\r' -> out.append("\\r");
        case '\t' -> out.append("\\t");
        case '\b' -> out.append("\\b");
        case '\f' -> out.append("\\f");
        default -> {
          if (c < ' ' || c > 0x7f) {
            out.append("\\u").append(String.format(Locale.ROOT, "%04x", (int) c));
          } else {
            out.append(c);
          }
        }
      }
    }
    out.append('"');
  }

  /// Reads entries one after the other, with as few of them in memory as possible.
  public static final class Entries implements AutoCloseable {
    private final MappingIterator<ObjectNode> rows;

    /// @param json the whole manifest; closed together with this object
    /// @throws HttpFault if it cannot be read
    public Entries(InputStream json) throws HttpFault {
      try {
        this.rows = ENTRIES.readValues(json);
      } catch (JacksonException e) {
        throw unreadable(e);
      }
    }

    /// For a text that this cluster has not written. It must be a list of short, flat entries with
    /// few fields, so that none takes much more memory than its text.
    public static Entries ofStranger(byte[] json) throws HttpFault {
      try (JsonParser tokens = Json.MAPPER.createParser(json)) {
        boolean isFlat = tokens.nextToken() == JsonToken.START_ARRAY;
        while (isFlat && tokens.nextToken() == JsonToken.START_OBJECT) {
          long start = tokens.currentTokenLocation().getByteOffset();
          for (int fields = 0; isFlat && tokens.nextName() != null; fields++) {
            isFlat = fields < MAX_FIELDS && tokens.nextToken().isScalarValue();
          }
          isFlat &= tokens.currentTokenLocation().getByteOffset() - start <= MAX_ENTRY_BYTES;
        }
        if (!isFlat || !tokens.hasToken(JsonToken.END_ARRAY) || tokens.nextToken() != null) {
          throw new IllegalArgumentException("it is no list of entries");
        }
      } catch (JacksonException | IllegalArgumentException e) {
        throw unreadable(e);
      }
      return new Entries(new ByteArrayInputStream(json));
    }

    /// The next entry; empty after the last.
    public Optional<ManifestEntry> next() throws HttpFault {
      try {
        return rows.hasNextValue() ? Optional.of(entry(rows.nextValue())) : Optional.empty();
      } catch (JacksonException | IllegalArgumentException | DateTimeParseException e) {
        throw unreadable(e);
      }
    }

    @Override
    public void close() {
      rows.close();
    }

    private static HttpFault unreadable(RuntimeException why) {
      return why.getCause() instanceof HttpFault fault
          ? fault
          : new HttpFault(HttpFault.Kind.CLOSED, "the manifest cannot be understood", why);
    }
  }

  private static ManifestEntry entry(ObjectNode row) {
    if (row.has("data")) {
      return new ManifestEntry.Data(Base64.getDecoder().decode(row.path("data").asString("")));
    }
    String[] name = row.path("name").asString("").split("/", 3);
    if (name.length < 3 || !name[0].isEmpty() || name[1].isEmpty() || name[2].isEmpty()) {
      throw new IllegalArgumentException("an entry names no object");
    }
    long size = row.path("bytes").asLong(-1);
    Optional<ByteRange> range =
        row.has("range") ? Optional.of(range(row.path("range").asString(""))) : Optional.empty();
    if (size < 0 || range.filter(part -> part.end() > size).isPresent()) {
      throw new IllegalArgumentException("an entry has no size");
    }
    return new ManifestEntry.Segment(
        name[1],
        name[2],
        size,
        row.path("hash").asString(""),
        wire(row.path("content_type").asString("")),
        seconds(row.path("last_modified").asString("")),
        range,
        row.path("sub_slo").asBoolean(false),
        Optional.of(row.path("checksum").asString("")).filter(text -> !text.isEmpty()));
  }

  private static String text(String wire) {
    return new String(wire.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }

  /// Encodes text for headers, with one char for each byte.
  private static String wire(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  private static long seconds(String time) {
    return time.isEmpty() ? 0 : LocalDateTime.parse(time).toEpochSecond(ZoneOffset.UTC);
  }

  private static ByteRange range(String text) {
    int dash = text.indexOf('-');
    long first = Long.parseLong(text.substring(0, Math.max(dash, 0)));
    long last = Long.parseLong(text.substring(dash + 1));
    if (first < 0 || last < first) {
      throw new IllegalArgumentException("an entry has no range");
    }
    return new ByteRange(first, last + 1);
  }
}
