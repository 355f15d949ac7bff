package org.martlet.identity.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.json.Json;
import org.martlet.identity.ProviderCalls;
import org.martlet.identity.ProviderHttp;
import org.martlet.identity.ProviderUnavailable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/// Asks the UserInfo endpoint, where some providers tell what their ID tokens lack.
///
/// - Source: OpenID Connect Core 1.0, 5.3.
/// - Threads: any; blocks.
record UserInfo(Jwts jwts, ProviderHttp http, ProviderCalls calls) {
  /// Empty if the provider has none, or it is not to be asked.
  private Optional<String> endpoint() {
    return jwts.published()
        .current()
        .userInfo()
        .filter(any -> jwts.config().claims().asksUserInfo());
  }

  /// A failure does not end the log-in: it may need no further claim.
  Claims addTo(Claims token, String accessToken) {
    if (endpoint().isEmpty()) {
      return token;
    }
    try {
      return token.and(ask(token.get("sub"), accessToken));
    } catch (IOException e) {
      return token.partial("UserInfo has failed, because " + e.getMessage());
    }
  }

  /// @param sub of the user about whom it must be
  /// @throws IOException with the cause
  Claims ask(List<String> sub, String accessToken) throws IOException {
    String endpoint = endpoint().orElseThrow(() -> new IOException("it is not in use"));
    if (!accessToken.matches("[!-~]{1," + Jwts.MAX_LENGTH + "}")) {
      throw new IOException("there is no usable access token");
    }
    HttpRequest request =
        HttpRequest.newBuilder(checked(endpoint))
            .header("Authorization", "Bearer " + accessToken)
            .header("Accept", "application/json, application/jwt")
            .build();
    Claims said;
    try {
      said = Claims.of(content(calls.make(() -> http.send(request))));
    } catch (ProviderUnavailable e) {
      throw new IOException(e.problem(), e);
    }
    if (sub.isEmpty() || !said.get("sub").equals(sub)) {
      throw new IOException("its response is not about this user");
    }
    return said;
  }

  private URI checked(String endpoint) throws IOException {
    try {
      return jwts.config().source().link().checked("userinfo_endpoint", endpoint);
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private Map<String, Object> content(HttpResponse<byte[]> response) throws IOException {
    if (response.statusCode() == 200
        && response.headers().firstValue("Content-Type").orElse("").startsWith("application/jwt")) {
      return jwts.signedPayload(new String(response.body(), UTF_8))
          .orElseThrow(() -> new IOException("no current key has signed its response"));
    }
    JsonNode json = ProviderHttp.json(response, 200);
    if (!json.isObject()) {
      throw new IOException("its response is no JSON object");
    }
    return Json.MAPPER.convertValue(json, new TypeReference<Map<String, Object>>() {});
  }
}
