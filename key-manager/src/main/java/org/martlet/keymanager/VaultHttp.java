package org.martlet.keymanager;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.config.Secret;
import org.martlet.common.json.Json;
import org.martlet.common.runtime.Failures;
import org.martlet.identity.ProviderHttp;
import org.martlet.keymanager.KeyManagerException.Kind;
import tools.jackson.databind.JsonNode;

/// Sends single requests to Vault.
///
/// - Threads: any; blocks.
final class VaultHttp {
  private final VaultConfig config;
  private final ProviderHttp http;

  /// @param path below `/v1/`
  record Call(String method, String path, Map<String, String> fields) {
    static final Call LOOKUP_SELF = get("auth/token/lookup-self");

    static Call get(String path) {
      return new Call("GET", path, Map.of());
    }

    static Call post(String path, Map<String, String> fields) {
      return new Call("POST", path, fields);
    }

    @Override
    public String toString() {
      return method + " " + path;
    }
  }

  /// @param summary for messages
  record Reply(int status, JsonNode json, String summary) {
    /// The body of a successful response.
    ///
    /// @param ifInvalid what Vault's 400 means for this call
    JsonNode body(Kind ifInvalid) throws KeyManagerException {
      return switch (status) {
        case 200 -> json;
        case 400 ->
            throw new KeyManagerException(
                json.has("errors") ? ifInvalid : Kind.UNAVAILABLE, summary);
        case 401, 403 ->
            throw new KeyManagerException(
                Kind.DENIED,
                summary + ": check Martlet's credentials, and its policy for this path");
        case 307 -> throw unavailable(": set url to the active server, or let standbys forward");
        case 404 -> throw unavailable(": check url, namespace and mount");
        default -> throw unavailable("");
      };
    }

    /// A field of that body, in printable ASCII.
    String word(String pointer, Kind ifInvalid) throws KeyManagerException {
      return body(ifInvalid)
          .at(pointer)
          .stringValueOpt()
          .filter(VaultCredential.WORD.asMatchPredicate())
          .orElseThrow(() -> unavailable(", but without " + pointer + ": check url and mount"));
    }

    KeyManagerException unavailable(String advice) {
      return new KeyManagerException(Kind.UNAVAILABLE, summary + advice);
    }

    @Override
    public String toString() {
      return summary;
    }
  }

  VaultHttp(VaultConfig config) {
    this.config = config;
    this.http = new ProviderHttp(config.link());
  }

  Reply send(Call call, Optional<Secret> token) throws KeyManagerException, InterruptedException {
    // Vault Agent and Vault Proxy can require this header.
    HttpRequest.Builder request =
        HttpRequest.newBuilder(config.url().resolve(call.path())).header("X-Vault-Request", "true");
    if (call.method().equals("POST")) {
      request
          .header("Content-Type", "application/json")
          .POST(BodyPublishers.ofByteArray(Json.bytes(call.fields())));
    }
    config.namespace().ifPresent(namespace -> request.header("X-Vault-Namespace", namespace));
    token.ifPresent(secret -> request.header("X-Vault-Token", secret.reveal()));
    HttpResponse<byte[]> response;
    try {
      response = http.send(request.build());
    } catch (IOException e) {
      throw new KeyManagerException(Kind.UNAVAILABLE, Failures.reason(e));
    }
    JsonNode json = Servers.json(response);
    List<String> sent =
        Stream.concat(token.map(Secret::reveal).stream(), call.fields().values().stream()).toList();
    String why = Servers.quoted(json.at("/errors/0").stringValueOpt().orElse(""), sent);
    int status = response.statusCode();
    return new Reply(
        status,
        json,
        "%s responds to %s with %s%s".formatted(config.url().getAuthority(), call, status, why));
  }
}
