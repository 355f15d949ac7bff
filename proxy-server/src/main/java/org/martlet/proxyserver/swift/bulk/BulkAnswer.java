package org.martlet.proxyserver.swift.bulk;

import static org.martlet.common.http.Markup.XML_CONTENT;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.martlet.common.json.Json;
import org.martlet.proxyserver.front.ErrorResponses;

/// The outcome of a request with many operations. The answer's own status is always a success; the
/// outcome is in its body, which [#in] writes.
///
/// @param element the root element in XML, e.g. `delete`
/// @param facts further numbers and texts, under Swift's names, e.g. `Number Deleted`
/// @param status the outcome, e.g. 400 if something failed
/// @param text the reason if it ended early; otherwise empty
/// @param failed the failed operations, with reasons
public record BulkAnswer(
    String element,
    SequencedMap<String, Object> facts,
    int status,
    String text,
    List<Failed> failed) {
  private static final String BODY = "Response Body";
  private static final String STATUS = "Response Status";

  /// @param name as the client gave it, percent-encoded
  /// @param why a status with its words, e.g. `409 Conflict`, or a sentence
  public record Failed(String name, String why) {
    public static Failed of(String name, int status) {
      return new Failed(name, ErrorResponses.statusLine(status));
    }
  }

  /// The outcome of a deletion: of `?bulk-delete`, or of a large object with its segments.
  public static BulkAnswer ofDeletion(
      long deleted, long notFound, int status, String text, List<Failed> failed) {
    SequencedMap<String, Object> facts = new LinkedHashMap<>();
    facts.put("Number Deleted", deleted);
    facts.put("Number Not Found", notFound);
    return new BulkAnswer("delete", facts, status, text, failed);
  }

  /// The outcome of creating a large object from others.
  ///
  /// @param facts facts about the large object, if it was created
  public static BulkAnswer ofUpload(
      SequencedMap<String, Object> facts, int status, String text, List<Failed> failed) {
    return new BulkAnswer("upload", facts, status, text, failed);
  }

  /// Writes the body of the answer.
  public String in(BulkForm form) {
    return switch (form) {
      case TEXT -> text(sorted());
      case JSON -> json();
      case XML, TEXT_XML -> xml(sorted());
    };
  }

  /// Writes only the failed operations: the body of an answer whose own status is the outcome.
  public String failedIn(BulkForm form) {
    return switch (form) {
      case TEXT -> text(Map.of());
      case JSON -> Json.text(Map.of("Errors", errors()));
      case XML, TEXT_XML -> xml(Map.of());
    };
  }

  /// The facts in the order of text and XML.
  private Map<String, Object> sorted() {
    Map<String, Object> all = new TreeMap<>(facts);
    all.put(BODY, text);
    all.put(STATUS, ErrorResponses.statusLine(status));
    return all;
  }

  private String text(Map<String, Object> told) {
    StringBuilder out = new StringBuilder();
    told.forEach((name, value) -> out.append(name).append(": ").append(value).append('\n'));
    out.append("Errors:\n");
    for (Failed one : failed) {
      out.append(one.name).append(", ").append(one.why).append('\n');
    }
    return out.toString();
  }

  private String json() {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put(STATUS, ErrorResponses.statusLine(status));
    all.put(BODY, text);
    all.putAll(facts);
    all.put("Errors", errors());
    return Json.text(all);
  }

  private List<List<String>> errors() {
    return failed.stream().map(one -> List.of(one.name, one.why)).toList();
  }

  private String xml(Map<String, Object> told) {
    StringBuilder out = new StringBuilder().append('<').append(element).append(">\n");
    told.forEach(
        (name, value) -> {
          String tag = name.toLowerCase(Locale.ROOT).replace(' ', '_');
          XML_CONTENT.element(out, tag, String.valueOf(value)).append('\n');
        });
    out.append("<errors>\n");
    for (Failed one : failed) {
      XML_CONTENT.element(out.append("<object>"), "name", one.name);
      XML_CONTENT.element(out, "status", one.why).append("</object>\n");
    }
    return out.append("</errors>\n</").append(element).append(">\n").toString();
  }
}
