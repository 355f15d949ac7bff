package org.martlet.console;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.model.Macs;

/// Signs temporary URLs on the server, so that the browser never sees the key. If the container has
/// no key, it gets one.
///
/// - Threads: any; blocks.
final class ShareLinks {
  private static final String KEY = "X-Container-Meta-Temp-URL-Key";
  private static final int KEY_BYTES = 32;

  /// Browsers would shorten such a path, unless its slashes are encoded.
  private static final Pattern DOTS = Pattern.compile("/\\.\\.?(/|$)");

  private final HttpHandler api;
  private final SecureRandom random;

  ShareLinks(HttpHandler api, SecureRandom random) {
    this.api = api;
    this.random = random;
  }

  /// @param author see [Users#linkAuthor]
  /// @param container its path, percent-encoded
  /// @param path of the object, percent-encoded
  /// @param expires seconds since the epoch
  /// @return path and query; empty if the user has no right to it
  Optional<String> link(
      ServerRequest from, String author, String container, String path, long expires, boolean shown)
      throws HttpFault {
    String token = from.request().headers().getOr("X-Auth-Token", "");
    Optional<String> key = key(from, token, container);
    if (key.isEmpty()) {
      byte[] made = new byte[KEY_BYTES];
      random.nextBytes(made);
      String text = Base64.getUrlEncoder().withoutPadding().encodeToString(made);
      ask(from, "POST", container, Headers.of("X-Auth-Token", token, KEY, text));
      // If the user does not own the account, the API does not say that it ignored the key.
      key = key(from, token, container);
    }
    String name = PercentCoding.decodeLeniently(path);
    String signed = "user=" + author + "\nGET\n" + expires + "\n" + name;
    return key.map(
        secret ->
            (DOTS.matcher(name).find() ? path : PercentCoding.encodePath(name))
                + "?temp_url_sig="
                + hmac(secret, signed)
                + "&temp_url_expires="
                + expires
                + ("&temp_url_user=" + author)
                + (shown ? "&inline" : ""));
  }

  private Optional<String> key(ServerRequest from, String token, String container)
      throws HttpFault {
    Response told = ask(from, "HEAD", container, Headers.of("X-Auth-Token", token));
    return Optional.ofNullable(told.headers().get(KEY)).filter(key -> !key.isEmpty());
  }

  private Response ask(ServerRequest from, String method, String path, Headers headers)
      throws HttpFault {
    Response response =
        BlockingHandlers.await(api.handle(ApiRequest.by(from, method, path, headers)));
    response.body().close();
    return response;
  }

  private static String hmac(String key, String text) {
    byte[] secret = key.getBytes(StandardCharsets.ISO_8859_1);
    return HexFormat.of().formatHex(Macs.sha256(secret, text.getBytes(StandardCharsets.UTF_8)));
  }
}
