package org.martlet.e2e.fuzz;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Signs requests to the S3 API with version 4, by the letter of Amazon's documentation, so that
/// what is behind the signature is reached. Texts hold one byte a char.
final class S3Signer {
  private static final String KEY = "test:tester";
  private static final String SECRET = "testing";
  private static final String REGION = "us-east-1";
  private static final int LEAST_CHUNK = 8192;

  private final String time =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'")
          .format(Instant.now().atOffset(ZoneOffset.UTC));
  private final String keyId;
  private final String scope;
  private final byte[] key;

  S3Signer() {
    this("s3", KEY, SECRET);
  }

  S3Signer(String service, String keyId, String secret) {
    this.keyId = keyId;
    this.scope = String.join("/", time.substring(0, 8), REGION, service, "aws4_request");
    this.key = key(service, secret);
  }

  /// How a body comes.
  enum Form {
    HASHED,
    UNSIGNED,
    SIGNED_CHUNKS,
    SIGNED_CHUNKS_AND_TRAILER,
    CHUNKS_AND_TRAILER;

    private boolean isFramed() {
      return ordinal() >= SIGNED_CHUNKS.ordinal();
    }

    private boolean hasTrailer() {
      return ordinal() >= SIGNED_CHUNKS_AND_TRAILER.ordinal();
    }

    private String name(byte[] content) {
      return switch (this) {
        case HASHED -> sha256(content);
        case UNSIGNED -> "UNSIGNED-PAYLOAD";
        case SIGNED_CHUNKS -> "STREAMING-AWS4-HMAC-SHA256-PAYLOAD";
        case SIGNED_CHUNKS_AND_TRAILER -> "STREAMING-AWS4-HMAC-SHA256-PAYLOAD-TRAILER";
        case CHUNKS_AND_TRAILER -> "STREAMING-UNSIGNED-PAYLOAD-TRAILER";
      };
    }
  }

  /// @param path not encoded
  /// @param query not encoded
  Shot header(
      String method,
      String path,
      Map<String, String> query,
      Map<String, String> fields,
      Form form,
      byte[] content) {
    TreeMap<String, String> signed = new TreeMap<>(Map.of("host", "localhost", "x-amz-date", time));
    String payload = form.name(content);
    signed.put("x-amz-content-sha256", payload);
    if (form.isFramed()) {
      signed.put("x-amz-decoded-content-length", Integer.toString(content.length));
    }
    if (form.hasTrailer()) {
      signed.put("x-amz-trailer", "x-amz-checksum-crc32");
    }
    Shot shot = new Shot(method + " " + target(path, query(query)));
    fields.forEach(
        (name, value) -> {
          String lower = name.toLowerCase(Locale.ROOT);
          if (!lower.startsWith("x-amz-")) {
            shot.with(name, value);
          } else if (!value.isBlank()) {
            signed.putIfAbsent(lower, value);
          }
        });
    String names = String.join(";", signed.keySet());
    String signature = signature(method, path, query(query), signed, payload);
    signed.remove("host");
    signed.forEach(shot::with);
    shot.with(
        "Authorization",
        "AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%s"
            .formatted(keyId, scope, names, signature));
    return shot.body(form.isFramed() ? framed(form, content, signature) : content);
  }

  /// The same with the signature in the URL.
  Shot url(String method, String path, Map<String, String> query, String expires) {
    Map<String, String> all = new TreeMap<>(query);
    all.put("X-Amz-Algorithm", "AWS4-HMAC-SHA256");
    all.put("X-Amz-Credential", keyId + "/" + scope);
    all.put("X-Amz-Date", time);
    all.put("X-Amz-Expires", expires);
    all.put("X-Amz-SignedHeaders", "host");
    TreeMap<String, String> host = new TreeMap<>(Map.of("host", "localhost"));
    String signature = signature(method, path, query(all), host, "UNSIGNED-PAYLOAD");
    return new Shot(method + " " + target(path, query(all)) + "&X-Amz-Signature=" + signature);
  }

  /// The fields that sign a browser's form.
  ///
  /// @param policy in Base64
  Map<String, String> formFields(String policy) {
    return Map.of(
        "policy",
        policy,
        "x-amz-algorithm",
        "AWS4-HMAC-SHA256",
        "x-amz-credential",
        keyId + "/" + scope,
        "x-amz-date",
        time,
        "x-amz-signature",
        HexFormat.of().formatHex(hmac(key, policy)));
  }

  private String signature(
      String method, String path, String query, TreeMap<String, String> fields, String payload) {
    StringBuilder request =
        new StringBuilder(String.join("\n", method, encoded(path, "/"), query, ""));
    fields.forEach(
        (name, value) ->
            request
                .append(name)
                .append(':')
                .append(value.strip().replaceAll(" +", " "))
                .append('\n'));
    request.append('\n').append(String.join(";", fields.keySet())).append('\n').append(payload);
    return hmac("AWS4-HMAC-SHA256", sha256(bytes(request.toString())));
  }

  private String hmac(String algorithm, String rest) {
    String text = String.join("\n", algorithm, time, scope, rest);
    return HexFormat.of().formatHex(hmac(key, text));
  }

  private byte[] framed(Form form, byte[] content, String seed) {
    boolean isSigned = form != Form.CHUNKS_AND_TRAILER;
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    String last = seed;
    for (int at = 0; at <= content.length; ) {
      int size = Math.min(LEAST_CHUNK, content.length - at);
      byte[] chunk = Arrays.copyOfRange(content, at, at + size);
      last =
          hmac(
              "AWS4-HMAC-SHA256-PAYLOAD", last + "\n" + sha256(new byte[0]) + "\n" + sha256(chunk));
      String head = Integer.toHexString(size) + (isSigned ? ";chunk-signature=" + last : "");
      out.writeBytes(bytes(head + "\r\n"));
      if (size == 0) {
        break;
      }
      out.writeBytes(chunk);
      out.writeBytes(bytes("\r\n"));
      at += size;
    }
    if (form.hasTrailer()) {
      String line = "x-amz-checksum-crc32:" + crc32(content);
      out.writeBytes(bytes(line + "\r\n"));
      if (isSigned) {
        last = hmac("AWS4-HMAC-SHA256-TRAILER", last + "\n" + sha256(bytes(line + "\n")));
        out.writeBytes(bytes("x-amz-trailer-signature:" + last + "\r\n"));
      }
    }
    out.writeBytes(bytes("\r\n"));
    return out.toByteArray();
  }

  static String crc32(byte[] content) {
    CRC32 crc = new CRC32();
    crc.update(content);
    byte[] value = ByteBuffer.allocate(4).putInt((int) crc.getValue()).array();
    return Base64.getEncoder().encodeToString(value);
  }

  private static String target(String path, String query) {
    return encoded(path, "/") + (query.isEmpty() ? "" : "?" + query);
  }

  private static String query(Map<String, String> query) {
    List<String> pairs = new ArrayList<>();
    // A character below all others keeps the order of names before that of values.
    query.forEach((name, value) -> pairs.add(encoded(name, "") + "\u0001" + encoded(value, "")));
    pairs.sort(null);
    return String.join("&", pairs).replace('\u0001', '=');
  }

  private static String encoded(String text, String kept) {
    StringBuilder out = new StringBuilder();
    for (byte b : bytes(text)) {
      char c = (char) (b & 0xff);
      boolean isPlain = c < 0x80 && Character.isLetterOrDigit(c);
      if (isPlain || "-._~".indexOf(c) >= 0 || kept.indexOf(c) >= 0) {
        out.append(c);
      } else {
        out.append("%%%02X".formatted((int) c));
      }
    }
    return out.toString();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  private byte[] key(String service, String secret) {
    byte[] ofDay = hmac(bytes("AWS4" + secret), time.substring(0, 8));
    return hmac(hmac(hmac(ofDay, REGION), service), "aws4_request");
  }

  private static String sha256(byte[] content) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static byte[] hmac(byte[] key, String text) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, "HmacSHA256"));
      return mac.doFinal(bytes(text));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
