package org.martlet.proxyserver.auth;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.collect.Iterables;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedPlaces;

/// Issues tokens to users with the right key: `GET /auth/v1.0`, `/auth/auth` and
/// `/auth/v1/<account>/auth`, with any number of slashes between and after the parts.
///
/// Users and keys may hold a percent sign, and clients may percent-encode them: so each value is
/// tried both as received and decoded.
final class TokenEndpoint {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final Pattern SLASHES = Pattern.compile("//+");
  private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._~\\-\\[\\]:]{1,300}");

  private final TempAuthConfig config;
  private final Tokens tokens;
  private final InstantSource clock;
  private final UserDirectory users;
  private final LongAdder refused = new LongAdder();

  /// Log-ins by address, so that one client cannot hold up all others. Behind a balancer, all
  /// clients may have one address: so an account gets only one of its places, and configured users
  /// with the right key need none.
  private final LoadingCache<String, SharedPlaces> places =
      CacheBuilder.newBuilder().weakValues().build(CacheLoader.from(() -> new SharedPlaces(2, 1)));

  TokenEndpoint(TempAuthConfig config, UserDirectory users, Tokens tokens, InstantSource clock) {
    this.config = config;
    this.tokens = tokens;
    this.clock = clock;
    this.users = users;
  }

  /// Requests with a wrong user or key since the start.
  long refused() {
    return refused.sum();
  }

  boolean isFor(RequestContext request) {
    return path(request).startsWith(config.authPrefix());
  }

  /// Whom a request names.
  ///
  /// @param logins the readings of the name
  private record Claim(String realm, List<String> logins) {}

  Response handle(RequestContext request, DirectoryLogIn directories, PasswordGuesses guesses) {
    Claim claim = claim(request);
    List<String> keys = given(request, "X-Auth-Key", "X-Storage-Pass");
    List<String> logins =
        directories.hasDirectory()
            ? claim.logins
            : claim.logins.stream().map(users::qualified).toList();
    String name = Iterables.getLast(logins, "");
    request.audit().logsIn("auth:LogIn").claims(name);
    Optional<IssuedToken> issued =
        guesses.attempt(
            request.source(),
            name,
            String.join("\n", keys),
            () ->
                name.contains(":")
                    ? logIn(request, logins, keys).map(this::issue)
                    : inDirectory(directories, name, keys));
    if (issued.isEmpty()) {
      refused.increment();
      request.audit().because("the user or the key is wrong");
      throw RequestContext.unauthorized(claim.realm);
    }
    return answer(request, issued.get());
  }

  private Claim claim(RequestContext request) {
    String path = path(request).substring(config.authPrefix().length());
    List<String> parts = List.of(path.split("/"));
    if (parts.size() == 3 && parts.get(0).equals("v1") && parts.get(2).equals("auth")) {
      checkMethod(request);
      String account =
          PercentCoding.decodeName(parts.get(1)).orElseThrow(() -> new ApiException(404));
      return new Claim(account, logins(request, account));
    }
    if (parts.size() == 1 && (parts.get(0).equals("v1.0") || parts.get(0).equals("auth"))) {
      checkMethod(request);
      return new Claim("unknown", given(request, "X-Auth-User", "X-Storage-User"));
    }
    throw new ApiException(path.isEmpty() ? 404 : 400);
  }

  private static String path(RequestContext request) {
    String path = request.rawPath();
    return path.contains("//") ? SLASHES.matcher(path).replaceAll("/") : path;
  }

  private static void checkMethod(RequestContext request) {
    if (!request.method().equals("GET")) {
      throw new ApiException(405, null, Headers.of("Allow", "GET"));
    }
  }

  /// The logins that a request may mean. If the URL names the account, the user may stand with or
  /// without it.
  private static List<String> logins(RequestContext request, String account) {
    List<String> users = readings(request, "X-Storage-User");
    return users.isEmpty()
        ? readings(request, "X-Auth-User").stream()
            .filter(login -> login.startsWith(account + ":"))
            .toList()
        : users.stream().map(user -> account + ":" + user).toList();
  }

  private static List<String> given(RequestContext request, String first, String second) {
    List<String> readings = readings(request, first);
    return readings.isEmpty() ? readings(request, second) : readings;
  }

  /// The possible meanings of a header: its UTF-8 as received, then percent-decoded. Empty if the
  /// header is missing, empty or not UTF-8.
  private static List<String> readings(RequestContext request, String name) {
    String value = request.headers().getOr(name, "");
    return Stream.of(
            Optional.ofNullable(PercentCoding.utf8(value.getBytes(StandardCharsets.ISO_8859_1))),
            PercentCoding.decodeName(value))
        .flatMap(Optional::stream)
        .filter(text -> !text.isEmpty())
        .distinct()
        .toList();
  }

  private static Optional<IssuedToken> inDirectory(
      DirectoryLogIn directories, String name, List<String> keys) {
    return keys.stream().flatMap(key -> directories.tokenFor(name, key).stream()).findFirst();
  }

  private IssuedToken issue(KnownUser user) {
    Duration life = config.tokenLife();
    return new IssuedToken(tokens.issue(user, clock.instant().plus(life)), life, user);
  }

  private Response answer(RequestContext request, IssuedToken issued) {
    request.audit().proves(issued.user().login());
    String token = issued.token();
    Headers headers =
        Headers.of(
            "Content-Type",
            "text/html; charset=UTF-8",
            "X-Auth-Token",
            token,
            "X-Storage-Token",
            token,
            "X-Auth-Token-Expires",
            Long.toString(issued.life().toSeconds()),
            "X-Storage-Url",
            storageUrl(request, issued.user()));
    return Response.empty(200, headers);
  }

  private Optional<KnownUser> logIn(
      RequestContext request, List<String> logins, List<String> keys) {
    Optional<KnownUser> configured = users.logInConfigured(logins, keys);
    if (configured.isPresent()) {
      return configured;
    }
    SharedPlaces.Place place = place(request, logins.isEmpty() ? "" : logins.getFirst());
    try (place) {
      return users.logIn(logins, keys);
    }
  }

  private SharedPlaces.Place place(RequestContext request, String login) {
    try {
      return places
          .getUnchecked(request.source().map(InetAddress::getHostAddress).orElse(""))
          .take(Payer.tenantOf(login), PATIENCE)
          .orElseThrow(() -> new ApiException(503, "Too many log-ins are waiting: try again."));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ApiException(503, e);
    }
  }

  private String storageUrl(RequestContext request, KnownUser user) {
    String host = request.headers().getOr("Host", "");
    String scheme =
        config.storageUrlScheme().equals("default") ? request.scheme() : config.storageUrlScheme();
    if (!HOST.matcher(host).matches()) {
      throw ApiException.badRequest("Host header missing or invalid");
    }
    String hostUrl = scheme + "://" + host;
    return users
        .configured(user.login())
        .map(TempAuthUser::url)
        .filter(url -> !url.isEmpty())
        .map(url -> url.replace("$HOST", hostUrl))
        .orElseGet(() -> hostUrl + "/v1/" + PercentCoding.encodePath(user.account()));
  }
}
