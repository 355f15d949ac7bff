package org.martlet.proxyserver.swift.large;

import static org.martlet.common.http.Markup.HTML_CONTENT;

import com.google.common.base.Ascii;
import com.google.common.base.Utf8;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.martlet.common.http.Headers;
import org.martlet.common.http.RangeSelection;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.RowLimits;
import org.martlet.common.runtime.JsonFaults;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.large.WantedPiece;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.node.ObjectNode;

/// Reads a client's manifest, entry by entry: a list of objects with `path` and optionally `etag`,
/// `size_bytes` and `range`, or with `data`. The errors of all entries are reported together, in
/// Swift's words.
final class ManifestParser {
  private static final String NOT_JSON = "Manifest must be valid JSON.\n";

  /// Reads single values from the middle of a document.
  private static final ObjectReader JSON =
      Json.MAPPER.reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  private static final Set<String> OF_SEGMENT = Set.of("path", "etag", "size_bytes", "range");
  private static final Set<String> OF_DATA = Set.of("data");

  /// The most entries whose errors are reported.
  static final int MAX_TOLD = 1000;

  /// The most entries of any kind, for each object that a manifest may name.
  private static final int ENTRIES_PER_SEGMENT = 10;

  private static final int MAX_FIELDS = 32;

  /// The most characters of a range, and of a name that an error repeats.
  private static final int MAX_TEXT = 256;

  private final ObjectPath path;
  private final int maxSegments;
  private final List<WantedPiece> pieces = new ArrayList<>();
  private final List<String> names = new ArrayList<>();
  private final StringBuilder mistakes = new StringBuilder();
  private int told;
  private int segments;

  /// @param path of the large object
  /// @param maxSegments the most objects that it may name
  ManifestParser(ObjectPath path, int maxSegments) {
    this.path = path;
    this.maxSegments = maxSegments;
  }

  /// An error in one entry.
  private static final class Mistake extends Exception {
    private static final long serialVersionUID = 1;

    Mistake(String text) {
      super(text, null, false, false);
    }
  }

  /// Reads the manifest. Call this once.
  ///
  /// @throws ApiException 400 or 413 with the errors
  AskedManifest parse(byte[] json) {
    boolean isList = false;
    try (JsonParser in = JSON.createParser(json)) {
      isList = in.nextToken() == JsonToken.START_ARRAY;
      if (!isList && in.currentToken() == null) {
        throw notJson();
      }
      if (isList) {
        entries(in);
      } else {
        in.skipChildren();
      }
      if (in.nextToken() != null) {
        throw notJson();
      }
      if (!isList) {
        throw html(400, "Manifest must be a list.\n");
      }
    } catch (JacksonException e) {
      // What does not even begin as a manifest gets Swift's answer.
      throw isList
          ? html(400, NOT_JSON + HTML_CONTENT.escape(JsonFaults.inWords(e)) + "\n")
          : notJson();
    }
    check();
    return new AskedManifest(pieces, names);
  }

  private static ApiException notJson() {
    return html(400, NOT_JSON);
  }

  /// An error whose plain text is declared as HTML, as in Swift.
  static ApiException html(int status, String text) {
    return new ApiException(status, text, Headers.of("Content-Type", "text/html; charset=UTF-8"));
  }

  static ApiException plain(String text) {
    return new ApiException(400, text, Headers.of("Content-Type", "text/plain"));
  }

  private void entries(JsonParser in) {
    for (int index = 0; in.nextToken() != JsonToken.END_ARRAY; index++) {
      JsonNode row = flat(in);
      if (index >= (long) ENTRIES_PER_SEGMENT * maxSegments) {
        throw tooMany();
      }
      try {
        entry(row);
      } catch (Mistake mistake) {
        if (told++ < MAX_TOLD) {
          mistakes.append("Index ").append(index).append(": ");
          mistakes.append(mistake.getMessage()).append('\n');
        }
      }
    }
  }

  /// Reads an entry without the content of nested values, and without the fields after
  /// [#MAX_FIELDS]. No valid entry has either, and a tree takes many times the memory of its text.
  private static JsonNode flat(JsonParser in) {
    if (!in.hasToken(JsonToken.START_OBJECT)) {
      return scalar(in);
    }
    ObjectNode row = Json.MAPPER.createObjectNode();
    for (String name = in.nextName(); name != null; name = in.nextName()) {
      in.nextToken();
      if (row.size() < MAX_FIELDS) {
        row.set(name, scalar(in));
      } else {
        in.skipChildren();
      }
    }
    return row;
  }

  /// Reads a value. An empty list takes the place of any list or object.
  private static JsonNode scalar(JsonParser in) {
    if (in.hasToken(JsonToken.START_ARRAY) || in.hasToken(JsonToken.START_OBJECT)) {
      in.skipChildren();
      return Json.MAPPER.createArrayNode();
    }
    return JSON.readTree(in);
  }

  private void check() {
    if (told > 0) {
      throw plain(mistakes.toString());
    }
    if (segments > maxSegments) {
      throw tooMany();
    }
    if (segments == 0 && !pieces.isEmpty()) {
      throw plain("Inline data segments require at least one object-backed segment.\n");
    }
  }

  private ApiException tooMany() {
    return html(413, "Number of object-backed segments must be <= " + maxSegments);
  }

  private void entry(JsonNode row) throws Mistake {
    if (!row.isObject()) {
      throw new Mistake("not a JSON object");
    }
    boolean isData = row.has("data");
    refuseOthers(row, isData ? OF_DATA : OF_SEGMENT);
    pieces.add(isData ? data(row.path("data")) : segment(row));
    names.add(isData ? "" : row.path("path").asString(""));
    segments += isData ? 0 : 1;
  }

  private static void refuseOthers(JsonNode row, Set<String> known) throws Mistake {
    TreeSet<String> others = new TreeSet<>(row.propertyNames());
    others.removeAll(known);
    if (!others.isEmpty()) {
      String list =
          others.stream()
              .limit(10)
              .map(name -> '"' + Ascii.truncate(name, MAX_TEXT, "...") + '"')
              .collect(Collectors.joining(", "));
      throw new Mistake("extraneous keys " + list);
    }
  }

  private static WantedPiece data(JsonNode value) throws Mistake {
    String text = value.isString() ? value.stringValue() : "-";
    byte[] bytes;
    try {
      // Java accepts base64 without padding, but Swift does not.
      bytes = Base64.getDecoder().decode(text.length() % 4 == 0 ? text : "-");
    } catch (IllegalArgumentException e) {
      throw new Mistake("data must be valid base64");
    }
    if (bytes.length == 0) {
      throw new Mistake("too small; each segment must be at least 1 byte.");
    }
    return new WantedPiece.Data(bytes);
  }

  private WantedPiece segment(JsonNode row) throws Mistake {
    if (!row.has("path")) {
      throw new Mistake("missing keys \"path\"");
    }
    if (!row.path("path").isString()) {
      throw new Mistake("\"path\" must be a string");
    }
    JsonNode etag = row.path("etag");
    if (isGiven(etag) && !etag.isString()) {
      throw new Mistake("\"etag\" must be a string or null (if provided)");
    }
    String[] parts = row.path("path").stringValue().replaceFirst("^/+", "").split("/", 2);
    if (parts.length < 2 || parts[0].isEmpty() || parts[1].isEmpty() || !isName(parts)) {
      throw new Mistake(
          "path does not refer to an object. Path must be of the form /container/object.");
    }
    OptionalLong size = size(row.path("size_bytes"));
    Optional<String> range = range(row.path("range"));
    if (parts[0].equals(path.container()) && parts[1].equals(path.object())) {
      throw new Mistake("manifest must not include itself as a segment");
    }
    return new WantedPiece.Segment(
        parts[0],
        parts[1],
        isGiven(etag) ? Optional.of(etag.stringValue()) : Optional.empty(),
        size,
        range);
  }

  private static boolean isGiven(JsonNode value) {
    return !value.isMissingNode() && !value.isNull();
  }

  /// Whether a name is valid: not too long, without NUL, and without half of a surrogate pair.
  private static boolean isName(String[] parts) {
    for (String part : parts) {
      if (part.codePoints().anyMatch(c -> c == 0 || (c >= 0xd800 && c <= 0xdfff))
          || Utf8.encodedLength(part) > RowLimits.MAX_NAME_BYTES) {
        return false;
      }
    }
    return true;
  }

  /// Reads a size in every form that Python accepts as a whole number.
  private static OptionalLong size(JsonNode value) throws Mistake {
    if (!isGiven(value)) {
      return OptionalLong.empty();
    }
    if (value.isBoolean()) {
      return OptionalLong.of(value.booleanValue() ? 1 : 0);
    }
    if (value.isNumber()) {
      return OptionalLong.of(
          value.canConvertToLong() && value.isIntegralNumber()
              ? value.longValue()
              : (long) value.doubleValue());
    }
    try {
      return OptionalLong.of(Long.parseLong(value.asString("-").strip()));
    } catch (NumberFormatException e) {
      throw new Mistake("invalid size_bytes");
    }
  }

  private static Optional<String> range(JsonNode value) throws Mistake {
    if (!isGiven(value) || (value.isString() && value.stringValue().isEmpty())) {
      return Optional.empty();
    }
    String text = value.isString() ? value.stringValue() : "-";
    if (text.length() > MAX_TEXT
        || RangeSelection.of("bytes=" + text, Long.MAX_VALUE / 4) instanceof RangeSelection.Whole) {
      throw new Mistake("invalid range");
    }
    if (text.indexOf(',') >= 0) {
      throw new Mistake("multiple ranges (only one allowed)");
    }
    return Optional.of(text);
  }
}
