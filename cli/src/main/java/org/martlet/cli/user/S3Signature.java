package org.martlet.cli.user;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.model.Macs;
import org.martlet.common.model.Sha256;

/// Signs requests to the S3 API with version 4.
///
/// - Range: paths that need no encoding, with one parameter without a value at most. It works for
///   a quarter of an hour, which is how far servers allow a clock to be wrong.
/// - Threads: any.
public final class S3Signature {
  private static final String ALGORITHM = "AWS4-HMAC-SHA256";
  private static final String SIGNED = "host;x-amz-content-sha256;x-amz-date";
  private static final String PAYLOAD = "UNSIGNED-PAYLOAD";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  private final String id;
  private final String host;
  private final String time;
  private final String scope;
  private final byte[] key;

  /// @param host as in the requests
  public S3Signature(String id, String secret, String host, Instant now) {
    this.id = id;
    this.host = host;
    this.time = TIME.format(now);
    String day = time.substring(0, 8);
    this.scope = day + "/us-east-1/s3/aws4_request";
    byte[] ofRegion = hmac(hmac(bytes("AWS4" + secret), day), "us-east-1");
    this.key = hmac(hmac(ofRegion, "s3"), "aws4_request");
  }

  /// A request whose body is not signed.
  public Request request(String method, String path, Body body) {
    return new Request(method, path, of(method, path, PAYLOAD).set("Host", host), body);
  }

  /// The headers that a request needs besides `Host`.
  ///
  /// @param payload the SHA-256 of the body, in hexadecimal
  public Headers of(String method, String target, String payload) {
    int mark = target.indexOf('?');
    String canonical =
        String.join(
            "\n",
            method,
            mark < 0 ? target : target.substring(0, mark),
            mark < 0 ? "" : target.substring(mark + 1) + "=",
            "host:" + host,
            "x-amz-content-sha256:" + payload,
            "x-amz-date:" + time,
            "",
            SIGNED,
            payload);
    String toSign = String.join("\n", ALGORITHM, time, scope, sha256(canonical));
    String authorization =
        "%s Credential=%s/%s, SignedHeaders=%s, Signature=%s"
            .formatted(ALGORITHM, id, scope, SIGNED, HexFormat.of().formatHex(hmac(key, toSign)));
    return Headers.of("X-Amz-Content-Sha256", payload, "X-Amz-Date", time)
        .add("Authorization", authorization);
  }

  private static String sha256(String text) {
    return Sha256.hex(bytes(text));
  }

  private static byte[] hmac(byte[] key, String text) {
    return Macs.sha256(key, bytes(text));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
