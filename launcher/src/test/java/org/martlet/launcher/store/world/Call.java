package org.martlet.launcher.store.world;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// A client's request.
public record Call(
    Api api, String method, String target, Map<String, String> headers, byte[] body) {
  public static final String ACCOUNT = "/v1/AUTH_main";

  public enum Api {
    S3,
    SWIFT,
    ADMIN,
    UNSIGNED
  }

  public static Call of(Api api, String method, String target) {
    return new Call(api, method, target, Map.of(), new byte[0]);
  }

  public static Call s3(String method, String target) {
    return of(Api.S3, method, target);
  }

  public static Call swift(String method, String target) {
    return of(Api.SWIFT, method, ACCOUNT + target);
  }

  public static Call admin(String method, String target) {
    return of(Api.ADMIN, method, "/api/v1" + target).with("Accept", "application/json");
  }

  public Call with(String header, Object value) {
    Map<String, String> more = new TreeMap<>(headers);
    more.put(header, value.toString());
    return new Call(api, method, target, more, body);
  }

  public Call with(Map<String, String> others) {
    Map<String, String> more = new TreeMap<>(headers);
    more.putAll(others);
    return new Call(api, method, target, more, body);
  }

  public Call body(byte[] bytes) {
    return new Call(api, method, target, headers, bytes);
  }

  /// With a document of XML or JSON, in which `'` stands for `"`.
  public Call document(String format, Object... values) {
    byte[] bytes =
        String.format(Locale.ROOT, format.replace('\'', '"'), values)
            .getBytes(StandardCharsets.UTF_8);
    return api == Api.S3
        ? body(bytes).checked()
        : body(bytes).with("Content-Type", "application/json");
  }

  @SuppressWarnings("deprecation") // S3 asks for MD5
  public Call checked() {
    return with(
        "Content-MD5", Base64.getEncoder().encodeToString(Hashing.md5().hashBytes(body).asBytes()));
  }

  @Override
  public String toString() {
    return api + " " + method + " " + target + " " + headers;
  }
}
