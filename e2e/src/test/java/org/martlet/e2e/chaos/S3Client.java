package org.martlet.e2e.chaos;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Speaks the S3 API to a proxy, signed by version 2; as patient as [ProxyClient], and without
/// retries of its own.
///
/// Threads: any.
final class S3Client {
  private static final String MD5 = "Content-MD5";
  private static final Set<String> UNSIGNED = Set.of("encryption", "list-type", "prefix");

  private final Wire wire;
  private final Credentials keys;

  S3Client(Wire wire, Credentials keys) {
    this.wire = wire;
    this.keys = keys;
  }

  S3Client via(Wire other) {
    return new S3Client(other, keys);
  }

  /// @param path bucket, key and query, which need no encoding
  /// @param headers names and values; those of Amazon in lower case
  HttpResponse<byte[]> send(String method, String path, byte[] body, String... headers)
      throws IOException {
    Map<String, String> all = new TreeMap<>();
    for (int i = 0; i < headers.length; i += 2) {
      all.put(headers[i], headers[i + 1]);
    }
    all.put(
        "x-amz-date",
        DateTimeFormatter.RFC_1123_DATE_TIME.format(ZonedDateTime.now(ZoneOffset.UTC)));
    if (body.length > 0) {
      all.put(MD5, Base64.getEncoder().encodeToString(HexFormat.of().parseHex(Content.etag(body))));
    }
    URI uri = wire.uri(path);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri)
            .method(
                method,
                method.startsWith("P") ? BodyPublishers.ofByteArray(body) : BodyPublishers.noBody())
            .timeout(Duration.ofSeconds(120))
            .header(
                "Authorization",
                "AWS " + keys.accessKey() + ":" + signature(toSign(method, uri, all)));
    all.forEach(request::header);
    return wire.exchange(request.build());
  }

  /// @param headers sorted by name
  private static String toSign(String method, URI uri, Map<String, String> headers) {
    StringBuilder text =
        new StringBuilder(method + "\n" + headers.getOrDefault(MD5, "") + "\n\n\n");
    headers.forEach(
        (name, value) -> text.append(name.startsWith("x-amz-") ? name + ":" + value + "\n" : ""));
    String query =
        Stream.ofNullable(uri.getRawQuery())
            .flatMap(parameters -> Stream.of(parameters.split("&")))
            .filter(parameter -> !UNSIGNED.contains(parameter.split("=", 2)[0]))
            .sorted()
            .collect(Collectors.joining("&"));
    return text + uri.getRawPath() + (query.isEmpty() ? "" : "?" + query);
  }

  private String signature(String text) {
    try {
      Mac mac = Mac.getInstance("HmacSHA1");
      mac.init(new SecretKeySpec(keys.secretKey().getBytes(StandardCharsets.UTF_8), "HmacSHA1"));
      return Base64.getEncoder().encodeToString(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
