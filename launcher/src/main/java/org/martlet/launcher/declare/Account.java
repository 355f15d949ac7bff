package org.martlet.launcher.declare;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.Sha256;
import org.martlet.launcher.user.ProxyClient.Call;
import org.martlet.launcher.user.S3Signature;
import org.martlet.launcher.user.UserApi;
import org.martlet.launcher.user.UserApi.Refused;
import tools.jackson.databind.JsonNode;

/// Sends an operator's requests about one account and its buckets, to either API.
///
/// - Threads: one.
final class Account {
  /// Half the life of a borrowed key.
  private static final Duration RENEWAL = Duration.ofMinutes(5);

  private final UserApi api;
  private final String name;
  private JsonNode key;
  private Instant borrowed = Instant.now();

  /// @param name as before the colon of a login
  Account(UserApi api, String name) throws Refused {
    this.api = api;
    this.name = name;
    this.key = api.accountKey(name);
  }

  /// Sends a request to Swift's API.
  ///
  /// @param path after the account's: empty, or `/BUCKET`
  HttpResponse<String> swift(String method, String path, Headers headers) throws Refused {
    String account = PercentCoding.encode(key.path("storage_account").asString(""));
    return api.send(new Call(method, "/v1/" + account + path, headers, ""));
  }

  /// Sends a request to the S3 API.
  HttpResponse<String> s3(Call call) throws Refused {
    Instant now = Instant.now();
    if (now.isAfter(borrowed.plus(RENEWAL))) {
      key = api.accountKey(name);
      borrowed = now;
    }
    S3Signature signature =
        new S3Signature(
            key.path("access_key_id").asString(""),
            key.path("secret_access_key").asString(""),
            api.proxy().host(),
            now);
    Headers signed = signature.of(call.method(), call.target(), Sha256.hex(call.bytes()));
    return api.proxy()
        .send(new Call(call.method(), call.target(), signed.addAll(call.headers()), call.body()));
  }

  /// The body of a successful response of the S3 API.
  static String body(HttpResponse<String> answer) throws Refused {
    String message = Xml.text(answer.body(), "Message");
    if (answer.statusCode() / 100 != 2 && !message.isEmpty()) {
      throw new Refused(answer.statusCode(), message);
    }
    return UserApi.body(answer);
  }
}
