package org.martlet.identity.keystone;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.config.Secret;
import org.martlet.common.json.Json;
import org.martlet.identity.ProviderHttp;
import org.martlet.identity.RefusedCredential;

/// Sends requests to OpenStack's services with Martlet's own token, and logs in when that is due.
///
/// - Threads: any; blocks. One logs in for all.
public final class ServiceSession {
  static final String SUBJECT = "X-Subject-Token";

  /// After a failed log-in. Otherwise each waiting request would try in turn.
  private static final Duration PAUSE = Duration.ofSeconds(5);

  private final ServiceUser user;
  private final ProviderHttp http;
  private final InstantSource clock;
  private final RefusedCredential credential;
  private @Nullable LogIn current;
  private @Nullable Failed failed;

  record LogIn(Secret token, KeystoneToken holder, Instant renewal) {}

  private record Failed(IOException cause, Instant retry) {}

  /// The failure, or its cause, if Keystone responds and says no.
  public static final class LogInRefused extends IOException {
    private LogInRefused(String more) {
      super(
          "Keystone refuses Martlet's own log-in: check its names, its secret, and its role in the project"
              + more);
    }

    private static LogInRefused during(String pause) {
      return new LogInRefused(". " + pause + "; after a restart, it tries at once");
    }
  }

  public ServiceSession(ServiceUser user, ProviderHttp http, InstantSource clock) {
    this(user, http, clock, new RefusedCredential(clock));
  }

  /// A session that has not logged in yet, but keeps the pause after a refusal.
  ServiceSession another() {
    return new ServiceSession(user, http, clock, credential);
  }

  private ServiceSession(
      ServiceUser user, ProviderHttp http, InstantSource clock, RefusedCredential credential) {
    this.credential = credential;
    this.user = user;
    this.http = http;
    this.clock = clock;
  }

  /// After a 401, logs in again and repeats the request once.
  public HttpResponse<byte[]> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    LogIn used = current();
    HttpResponse<byte[]> response = send(request, used);
    if (response.statusCode() != 401) {
      return response;
    }
    forget(used);
    return sendOnce(request);
  }

  /// For a request whose 401 is about somebody else.
  HttpResponse<byte[]> sendOnce(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return send(request, current());
  }

  private HttpResponse<byte[]> send(HttpRequest.Builder request, LogIn as)
      throws IOException, InterruptedException {
    return http.send(request.setHeader("X-Auth-Token", as.token().reveal()).build());
  }

  /// @param path below Keystone's `/v3/`
  HttpRequest.Builder get(String path) {
    return HttpRequest.newBuilder(user.url().resolve(path));
  }

  HttpRequest.Builder post(String path, Map<String, ?> json) {
    return get(path)
        .header("Content-Type", "application/json")
        .POST(BodyPublishers.ofByteArray(Json.MAPPER.writeValueAsBytes(json)));
  }

  private synchronized void forget(LogIn refused) {
    if (refused.equals(current)) {
      current = null;
    }
  }

  synchronized LogIn current() throws IOException, InterruptedException {
    if (current != null && clock.instant().isBefore(current.renewal())) {
      return current;
    }
    if (failed != null && clock.instant().isBefore(failed.retry())) {
      throw new IOException(failed.cause().getMessage(), failed.cause());
    }
    try {
      current = logIn();
      return current;
    } catch (IOException e) {
      failed = new Failed(e, clock.instant().plus(PAUSE));
      throw e;
    }
  }

  private LogIn logIn() throws IOException, InterruptedException {
    Optional<String> pause = credential.pause();
    if (pause.isPresent()) {
      throw LogInRefused.during(pause.get());
    }
    HttpResponse<byte[]> response =
        http.send(post("auth/tokens?nocatalog", Map.of("auth", user.credential().auth())).build());
    if (response.statusCode() == 401) {
      // Keystone locks users only for wrong passwords.
      throw user.credential() instanceof ServiceUser.Application
          ? new LogInRefused("")
          : LogInRefused.during(credential.refused());
    }
    KeystoneToken holder = KeystoneToken.read(ProviderHttp.json(response, 201));
    credential.accepted();
    String token =
        response
            .headers()
            .firstValue(SUBJECT)
            .filter(Keystone::mayBeToken)
            .orElseThrow(
                () -> new IOException("the response to the log-in has no token of a known format"));
    return new LogIn(new Secret(token), holder, holder.expires().minusSeconds(60));
  }
}
