package org.martlet.common.http;

import java.nio.charset.StandardCharsets;
import org.martlet.common.json.Json;

/// A response that will be sent or was received. The receiver must read its body to the end, or
/// close it.
///
/// - Content-Length: the server writes it from `body.length()` (chunked if -1). For an answer to
///   HEAD, the handler sets it in the headers and uses an empty body; the server keeps this value.
///   If the length is unknown, the handler uses [Body#ofUnknownLength], and the server writes none.
///
/// @param status 200 to 599
/// @param headers without `Transfer-Encoding` and `Connection`
/// @param body the content after the head
public record Response(int status, Headers headers, Body body) {
  public static Response empty(int status) {
    return new Response(status, new Headers(), Body.empty());
  }

  public static Response empty(int status, Headers headers) {
    return new Response(status, headers, Body.empty());
  }

  /// A short plain text.
  public static Response text(int status, String text) {
    return new Response(
        status,
        Headers.of("Content-Type", "text/plain; charset=utf-8"),
        Body.of(text.getBytes(StandardCharsets.UTF_8)));
  }

  /// A success with a message as JSON.
  public static Response json(Object message) {
    return new Response(
        200, Headers.of("Content-Type", "application/json"), Body.of(Json.bytes(message)));
  }

  /// Whether a status says that a server has failed. With 501, it only lacks what was asked for.
  public static boolean isServerError(int status) {
    return status >= 500 && status != 501;
  }

  public boolean isSuccess() {
    return status / 100 == 2;
  }
}
