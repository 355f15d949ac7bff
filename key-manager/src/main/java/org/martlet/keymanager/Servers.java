package org.martlet.keymanager;

import com.google.common.base.Ascii;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.Collection;
import org.martlet.identity.ProviderHttp;
import org.martlet.identity.ProviderLink;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/// What the clients of several servers have in common.
final class Servers {
  private Servers() {}

  /// The URL of an API, which ends with `/v1/`.
  ///
  /// @throws IllegalArgumentException unless the key `url` may have this value
  static URI version1(ProviderLink link, String text) {
    URI url = link.checked("url", text);
    if (url.getRawQuery() != null
        || url.getRawFragment() != null
        || url.getPort() > 65535
        || url.getRawPath().matches(".*/v1/[^/].*")) {
      throw new IllegalArgumentException("url must be https://HOST:PORT, with nothing after /v1");
    }
    return URI.create(url.toASCIIString().replaceFirst("(/v1)?/*$", "/v1/"));
  }

  /// The body of a response; a missing node unless it is JSON.
  static JsonNode json(HttpResponse<byte[]> response) {
    try {
      return ProviderHttp.json(response, response.statusCode());
    } catch (IOException notJson) {
      return MissingNode.getInstance();
    }
  }

  /// A server's own explanation in brackets, as one short line without the secrets that it got.
  static String quoted(String explanation, Collection<String> secrets) {
    String text = explanation;
    for (String secret : secrets) {
      text = secret.isEmpty() ? text : text.replace(secret, "(hidden)");
    }
    text = text.replaceAll("[^!-~]+", " ").strip();
    return text.isEmpty() ? "" : " (" + Ascii.truncate(text, 200, "...") + ")";
  }
}
