package org.martlet.proxyserver.s3.sign;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.stream.Collectors;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Request;

/// The text that a signature of version 4 covers. Client and server both derive it from the
/// request.
///
/// - Source: Amazon's page "Authenticating Requests: Using the Authorization Header (AWS Signature
///   Version 4)". S3 alone encodes the path once, and leaves `.`, `..` and `//` as they are.
/// - Shape: one char for each byte.
final class CanonicalRequest {
  private static final String SIGNATURE = "X-Amz-Signature";

  private final Request request;
  private final SortedSet<String> signedHeaders;
  private final String payload;
  private final String head;

  /// @param signedHeaders their names in lower case
  /// @param inUrl whether the query holds the signature, which cannot cover itself
  /// @param payload the text that represents the body
  CanonicalRequest(
      Request request, SortedSet<String> signedHeaders, boolean inUrl, String payload) {
    this(
        request, signedHeaders, payload, path(request.rawPath()), query(request.rawQuery(), inUrl));
  }

  private CanonicalRequest(
      Request request, SortedSet<String> signedHeaders, String payload, String path, String query) {
    this.request = request;
    this.signedHeaders = signedHeaders;
    this.payload = payload;
    this.head = request.method() + "\n" + path + "\n" + query + "\n";
  }

  /// For services other than S3, the path as it was sent is encoded once more.
  CanonicalRequest ofOtherService(boolean inUrl) {
    return with(
        PercentCoding.encodeLatin1(request.rawPath(), "/"), query(request.rawQuery(), inUrl));
  }

  /// Some releases of curl sign the path as they send it, and older ones the query, too. A path
  /// with an encoded percent sign cannot be signed so: it is the canonical form of another path.
  List<CanonicalRequest> asCurlSigns() {
    String path = request.rawPath();
    return path.contains("%25")
        ? List.of()
        : List.of(with(path, query(request.rawQuery(), false)), with(path, request.rawQuery()));
  }

  private CanonicalRequest with(String path, String query) {
    return new CanonicalRequest(request, signedHeaders, payload, path, query);
  }

  /// @param instead values of fields that replace the received ones
  String text(Map<String, String> instead) {
    StringBuilder text = new StringBuilder(head);
    for (String name : signedHeaders) {
      String value = instead.get(name);
      text.append(name).append(':').append(value == null ? value(name) : value).append('\n');
    }
    return text.append('\n')
        .append(String.join(";", signedHeaders))
        .append('\n')
        .append(payload)
        .toString();
  }

  private String value(String name) {
    List<String> values = request.headers().all(name);
    if (values.size() == 1) {
      return trimmed(values.getFirst());
    }
    if (!values.isEmpty()) {
      return String.join(",", values.stream().map(CanonicalRequest::trimmed).toList());
    }
    // HTTP parsing may have removed these fields, or the client omitted a length of zero.
    long length = request.body().length();
    return switch (name) {
      case "content-length" -> length < 0 ? "" : Long.toString(length);
      case "transfer-encoding" -> length < 0 ? "chunked" : "";
      default -> "";
    };
  }

  /// Removes white space at both ends, and reduces each inner run to one space.
  static String trimmed(String value) {
    if (value.equals(value.strip()) && !value.contains("  ") && value.indexOf('\t') < 0) {
      return value;
    }
    StringBuilder trimmed = new StringBuilder(value.length());
    boolean blank = false;
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (c == ' ' || c == '\t') {
        blank = true;
        continue;
      }
      if (blank && !trimmed.isEmpty()) {
        trimmed.append(' ');
      }
      blank = false;
      trimmed.append(c);
    }
    return trimmed.toString();
  }

  private static String query(String raw, boolean inUrl) {
    if (raw.isEmpty()) {
      return "";
    }
    return Parameter.of(raw).stream()
        .filter(parameter -> !(inUrl && parameter.name().equals(SIGNATURE)))
        .map(CanonicalRequest::encoded)
        .sorted(Comparator.comparing(Parameter::name).thenComparing(Parameter::value))
        .map(parameter -> parameter.name() + "=" + parameter.value())
        .collect(Collectors.joining("&"));
  }

  private static Parameter encoded(Parameter parameter) {
    return new Parameter(
        PercentCoding.encodeLatin1(parameter.name(), ""),
        PercentCoding.encodeLatin1(parameter.value(), ""),
        true);
  }

  /// The path in canonical encoding. Clients encode some characters in the signed text but not in
  /// the URL, or the other way round.
  private static String path(String raw) {
    return PercentCoding.encodeLatin1(PercentCoding.decodeLatin1(raw), "/");
  }
}
