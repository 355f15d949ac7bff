package org.martlet.e2e.chaos;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/// What clients of the cluster send: no retries, and patience that is longer than the proxy's, so
/// that an operation is over when its answer came or the proxy died.
///
/// Threads: any.
final class ProxyClient {
  static final String ACCOUNT = "AUTH_test";
  private static final Duration PATIENCE = Duration.ofSeconds(120);

  private final Wire wire;
  private final String account;
  private final String user;
  private final String key;
  private final AtomicReference<String> token;

  ProxyClient(String url) {
    this(url, ACCOUNT, "test:tester", "testing");
  }

  /// A client of an account that need not be the user's own.
  ///
  /// @param user with its account, `account:user`
  ProxyClient(String url, String account, String user, String key) {
    this(new Wire(url), account, user, key);
  }

  ProxyClient(Wire wire, String account, String user, String key) {
    this(wire, account, user, key, new AtomicReference<>(""));
  }

  private ProxyClient(
      Wire wire, String account, String user, String key, AtomicReference<String> token) {
    this.wire = wire;
    this.token = token;
    this.account = account;
    this.user = user;
    this.key = key;
  }

  /// A client of another proxy, with the same token: to check a stored user's key takes long.
  ProxyClient via(Wire other) {
    return new ProxyClient(other, account, user, key, token);
  }

  private void login() throws IOException {
    HttpResponse<byte[]> response =
        wire.exchange(
            HttpRequest.newBuilder(wire.uri("/auth/v1.0"))
                .timeout(PATIENCE)
                .header("X-Auth-User", user)
                .header("X-Auth-Key", key)
                .build());
    token.set(
        response
            .headers()
            .firstValue("X-Auth-Token")
            .orElseThrow(() -> new IOException("login answered " + response.statusCode())));
  }

  /// @param path below the account, with its leading slash and any query
  HttpResponse<byte[]> send(String method, String path, byte[] body, String... headers)
      throws IOException {
    return call(method, "/v1/" + account + path, body, headers);
  }

  /// The same for any path of the proxy.
  HttpResponse<byte[]> call(String method, String path, byte[] body, String... headers)
      throws IOException {
    if (token.get().isEmpty()) {
      login();
    }
    HttpResponse<byte[]> response = attempt(method, path, body, headers);
    if (response.statusCode() == 401) {
      // The token's day is over; nothing was done.
      login();
      response = attempt(method, path, body, headers);
    }
    return response;
  }

  /// Begins a GET, which goes on only as fast as the caller reads.
  InputStream download(String path) throws IOException, InterruptedException {
    login();
    URI uri = wire.uri("/v1/" + account + path);
    return wire.open(HttpRequest.newBuilder(uri).header("X-Auth-Token", token.get()).build());
  }

  HttpResponse<byte[]> sendAnonymously(String method, String path) throws IOException {
    return wire.exchange(
        HttpRequest.newBuilder(wire.uri("/v1/" + account + path))
            .method(method, BodyPublishers.noBody())
            .timeout(PATIENCE)
            .build());
  }

  private HttpResponse<byte[]> attempt(String method, String path, byte[] body, String... headers)
      throws IOException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(wire.uri(path))
            .method(
                method,
                method.equals("PUT") ? BodyPublishers.ofByteArray(body) : BodyPublishers.noBody())
            .timeout(PATIENCE)
            .header("X-Auth-Token", token.get());
    for (int i = 0; i < headers.length; i += 2) {
      request.header(headers[i], headers[i + 1]);
    }
    return wire.exchange(request.build());
  }
}
