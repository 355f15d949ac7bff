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
  /// @throws Users.Refusal if the link would not work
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
    String user = author + etagOfLargeObject(from, token, path).map("~"::concat).orElse("");
    String signed = "user=" + user + "\nGET\n" + expires + "\n" + name;
    Optional<String> link =
        key.map(
            secret ->
                (DOTS.matcher(name).find() ? path : PercentCoding.encodePath(name))
                    + "?temp_url_sig="
                    + hmac(secret, signed)
                    + "&temp_url_expires="
                    + expires
                    + ("&temp_url_user=" + PercentCoding.encode(user))
                    + (shown ? "&inline" : ""));
    if (link.isPresent()) {
      mustWork(from, link.get());
    }
    return link;
  }

  /// With it, a link reaches the segments of a static large object in other buckets.
  private Optional<String> etagOfLargeObject(ServerRequest from, String token, String path)
      throws HttpFault {
    Headers head = ask(from, "HEAD", path, Headers.of("X-Auth-Token", token)).headers();
    return Optional.ofNullable(head.get("ETag"))
        .filter(_ -> head.contains("X-Static-Large-Object"))
        .map(etag -> etag.replace("\"", ""));
  }

  /// Reads the first byte as a stranger would. An empty file has none.
  private void mustWork(ServerRequest from, String link) throws HttpFault {
    int status = ask(from, "GET", link, Headers.of("Range", "bytes=0-0")).status();
    if (status < 300 || status == 416) {
      return;
    }
    throw switch (status) {
      case 404 -> new Users.Refusal(404, "This file no longer exists.");
      case 400, 401, 403, 409 ->
          new Users.Refusal(
              409,
              "A link cannot read this file (%d). A policy may deny it, its key may be missing, or it may refer to another bucket: then share a copy of it."
                  .formatted(status));
      default -> new Users.Refusal(503, "The file cannot be read now. Try again in a moment.");
    };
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
