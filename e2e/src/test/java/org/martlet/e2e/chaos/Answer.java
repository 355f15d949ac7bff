package org.martlet.e2e.chaos;

import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// What came of one request.
///
/// @param status of HTTP, or [#UNSENT], or [#LOST]
record Answer(int status, HttpHeaders headers, String body) {
  /// No connection was made.
  static final int UNSENT = 0;

  /// The connection broke.
  static final int LOST = -1;

  /// A body has one character for each byte.
  static Answer of(HttpResponse<byte[]> response) {
    String body = new String(response.body(), StandardCharsets.ISO_8859_1);
    // S3 can tell of a failure after it has sent 200, and a listing that it could not get a key.
    boolean failedLate =
        response.statusCode() == 200
            && (body.contains("<Error><Code>") || body.contains("withheld.unavailable."));
    return new Answer(failedLate ? 503 : response.statusCode(), response.headers(), body);
  }

  static Answer none(int status) {
    return new Answer(status, HttpHeaders.of(Map.of(), (name, value) -> true), "");
  }

  boolean isSuccess() {
    return status / 100 == 2;
  }

  /// Whether the cluster could not say.
  boolean isOpen() {
    return status <= UNSENT || status >= 500 || status == 408 || status == 499;
  }

  /// The first of these headers that is there, or the empty text.
  String header(String... names) {
    return Stream.of(names).flatMap(n -> headers.firstValue(n).stream()).findFirst().orElse("");
  }

  String etag() {
    return header("ETag").replace("\"", "");
  }

  String version() {
    return header("x-amz-version-id", "X-Object-Version-Id");
  }

  String transaction() {
    return header("X-Trans-Id", "x-amz-request-id");
  }

  /// The MD5 of the body.
  String digest() {
    return Content.etag(body.getBytes(StandardCharsets.ISO_8859_1));
  }

  /// The text of the first such element of XML, or the empty text.
  String element(String name) {
    return element(body, name);
  }

  /// The rows of a listing in XML: of each such element, one field by another.
  Map<String, String> xmlRows(String row, String key, String value) {
    Map<String, String> rows = new HashMap<>();
    xmlRows(row, List.of(key, value)).forEach(each -> rows.put(each.get(0), each.get(1)));
    return rows;
  }

  /// These fields of each such element.
  List<List<String>> xmlRows(String row, List<String> fields) {
    return elements(body, row)
        .map(each -> fields.stream().map(field -> element(each, field)).toList())
        .toList();
  }

  /// The rows of a listing in JSON: one field by another.
  Map<String, String> jsonRows(String key, String value) {
    Map<String, String> rows = new HashMap<>();
    for (JsonNode row : JsonMapper.shared().readTree(body)) {
      rows.put(row.path(key).asString(""), row.path(value).asString(""));
    }
    return rows;
  }

  private static String element(String xml, String name) {
    return elements(xml, name).findFirst().orElse("").replaceAll("&quot;|&#34;|\"", "");
  }

  private static Stream<String> elements(String xml, String name) {
    Pattern element = Pattern.compile("<" + name + ">(.*?)</" + name + ">", Pattern.DOTALL);
    return element.matcher(xml).results().map(match -> match.group(1));
  }
}
