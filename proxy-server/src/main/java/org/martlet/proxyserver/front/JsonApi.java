package org.martlet.proxyserver.front;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Response;
import org.martlet.common.json.Json;

/// What the requests below `/api/v1` have in common: JSON in, JSON out.
public final class JsonApi {
  public static final String ROOT = "/api/v1";

  private static final int MAX_BODY = 64 << 10;

  private JsonApi() {}

  /// Reads the request's body.
  ///
  /// @throws ApiException if it is too long for this API
  public static byte[] bytes(RequestContext request) throws IOException {
    try {
      return request.heldBody().readAll(MAX_BODY);
    } catch (HttpFault e) {
      if (e.kind() == HttpFault.Kind.TOO_LARGE) {
        throw new ApiException(413);
      }
      throw e;
    }
  }

  /// @param answer a message, or its bytes
  public static Response answer(int status, Object answer) {
    Headers headers =
        Headers.of("Content-Type", "application/json; charset=utf-8", "Cache-Control", "no-store");
    byte[] body =
        answer instanceof byte[] encoded
            ? encoded
            : (Json.text(answer) + "\n").getBytes(StandardCharsets.UTF_8);
    return new Response(status, headers, Body.of(body));
  }
}
