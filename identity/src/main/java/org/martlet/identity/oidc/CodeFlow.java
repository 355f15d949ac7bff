package org.martlet.identity.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.martlet.common.config.Secret;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.QueryString;
import org.martlet.common.model.Sha256;
import org.martlet.identity.ProviderCalls;
import org.martlet.identity.ProviderHttp;
import org.martlet.identity.ProviderUnavailable;
import org.martlet.identity.Subject;
import org.martlet.identity.Verification;
import org.martlet.identity.oidc.Discovery.Endpoints;
import tools.jackson.databind.JsonNode;

/// The authorization code flow with PKCE, and refresh tokens. It keeps no state. Methods throw
/// [org.martlet.identity.ProviderUnavailable] if the provider is away, or refuses the client.
///
/// - Source: OpenID Connect Core 1.0, 3.1 and 12; RFC 7636; RFC 9207.
/// - Threads: any; blocks.
public final class CodeFlow {
  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

  private final OidcConfig.Client client;
  private final Jwts jwts;
  private final ProviderHttp http;
  private final ProviderCalls calls;
  private final UserInfo userInfo;

  /// What must be kept, in secret, while a browser is at the provider.
  public record Attempt(
      @JsonProperty("redirectUrl") String redirectUrl,
      String state,
      String nonce,
      Secret verifier) {
    /// @param random must not be guessed
    public static Attempt to(String redirectUrl, RandomGenerator random) {
      return new Attempt(redirectUrl, drawn(random), drawn(random), new Secret(drawn(random)));
    }

    private static String drawn(RandomGenerator random) {
      byte[] bytes = new byte[32];
      random.nextBytes(bytes);
      return BASE64.encodeToString(bytes);
    }
  }

  /// The end of a sign-on or a renewal.
  public sealed interface Outcome {}

  /// The provider vouches for the subject.
  public record Granted(Subject subject, Optional<Secret> refreshToken) implements Outcome {}

  /// @param reason fit for users and logs
  public record Denied(String reason) implements Outcome {}

  CodeFlow(
      OidcConfig.Client client,
      Jwts jwts,
      ProviderHttp http,
      ProviderCalls calls,
      UserInfo userInfo) {
    this.userInfo = userInfo;
    this.client = client;
    this.jwts = jwts;
    this.http = http;
    this.calls = calls;
  }

  public OidcConfig.Client client() {
    return client;
  }

  /// Where the browser goes. Asks the provider, so that nobody is sent to a page that is away.
  public URI begin(Attempt attempt) {
    URI endpoint = jwts.published().newest().endpoints().orElseThrow().authorization();
    byte[] challenge = Sha256.digest().digest(attempt.verifier().reveal().getBytes(UTF_8));
    QueryString query =
        QueryString.empty()
            .add("response_type", "code")
            .add("client_id", client.id())
            .add("redirect_uri", attempt.redirectUrl())
            .add("scope", String.join(" ", client.scopes()))
            .add("state", attempt.state())
            .add("nonce", attempt.nonce())
            .add("code_challenge", BASE64.encodeToString(challenge))
            .add("code_challenge_method", "S256");
    for (Map.Entry<String, String> further : client.parameters().entrySet()) {
      query = query.add(further.getKey(), further.getValue());
    }
    return URI.create(endpoint + (endpoint.getRawQuery() == null ? "?" : "&") + query);
  }

  /// @param response the query with which the browser has come back
  public Outcome finish(Attempt attempt, QueryString response) {
    if (!MessageDigest.isEqual(
        attempt.state().getBytes(UTF_8), response.getOr("state", "").getBytes(UTF_8))) {
      return new Denied("the response belongs to another sign-on");
    }
    if (!response.contains("code")) {
      return denied(response.getOr("error", ""));
    }
    Endpoints endpoints = endpoints();
    if ((endpoints.namesItself() || response.contains("iss"))
        && !jwts.config().issuer().equals(response.get("iss"))) {
      return new Denied("the response comes from another provider");
    }
    JsonNode tokens = redeem(endpoints, attempt, response.getOr("code", ""));
    Outcome outcome = outcome(tokens, Optional.empty(), () -> byIdToken(tokens));
    return outcome instanceof Granted granted
            && !List.of(attempt.nonce()).equals(granted.subject().claims().get("nonce"))
        ? new Denied("the ID token belongs to another sign-on")
        : outcome;
  }

  /// Asks whether the provider still vouches for a subject, and with which claims.
  ///
  /// @param sub the claim, whatever `subject_claim` is
  public Outcome renew(String sub, Secret refreshToken) {
    QueryString form =
        QueryString.empty()
            .add("grant_type", "refresh_token")
            .add("refresh_token", refreshToken.reveal());
    JsonNode tokens = post(endpoints(), form);
    Outcome outcome =
        outcome(
            tokens,
            Optional.of(refreshToken),
            () -> tokens.hasNonNull("id_token") ? byIdToken(tokens) : byUserInfo(sub, tokens));
    return outcome instanceof Granted granted
            && !granted.subject().values("sub").equals(List.of(sub))
        ? new Denied("the ID token is for another user")
        : outcome;
  }

  /// Sends a made-up code: providers look at the client's secret first.
  void checkClient(Endpoints endpoints) {
    String redirect = client.redirectUrl().map(URI::toString).orElse("http://localhost/");
    redeem(
        endpoints,
        new Attempt(redirect, "", "", new Secret("0".repeat(43))),
        "martlet-identity-check");
  }

  private Endpoints endpoints() {
    return jwts.published().current().endpoints().orElseThrow();
  }

  private JsonNode redeem(Endpoints endpoints, Attempt attempt, String code) {
    return post(
        endpoints,
        QueryString.empty()
            .add("grant_type", "authorization_code")
            .add("code", code)
            .add("redirect_uri", attempt.redirectUrl())
            .add("code_verifier", attempt.verifier().reveal()));
  }

  private JsonNode post(Endpoints endpoints, QueryString form) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(endpoints.token())
            .header("Content-Type", "application/x-www-form-urlencoded")
            .header("Accept", "application/json");
    String id = PercentCoding.encode(client.id());
    Optional<String> secret = client.secret().map(Secret::reveal).map(PercentCoding::encode);
    String body = form.toString();
    if (secret.isPresent() && endpoints.takesBasic()) {
      byte[] both = (id + ":" + secret.get()).getBytes(UTF_8);
      request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(both));
    } else {
      body += "&client_id=" + id + secret.map("&client_secret="::concat).orElse("");
    }
    request.POST(HttpRequest.BodyPublishers.ofString(body));
    return calls.make(() -> tokensOrError(http.send(request.build())));
  }

  private static JsonNode tokensOrError(HttpResponse<byte[]> response) throws IOException {
    int status = response.statusCode();
    boolean isRefusal = status == 400 || status == 401 || status == 403;
    JsonNode body = ProviderHttp.json(response, isRefusal ? status : 200);
    if (body.path("error").asString("").matches("(invalid|unauthorized)_client")) {
      throw new IOException("it refuses the client: check client_id and client_secret");
    }
    if (!(isRefusal
        ? body.hasNonNull("error")
        : body.has("id_token") || body.has("access_token"))) {
      throw new IOException("its token endpoint responds with " + status + " and no token");
    }
    return body;
  }

  private Verification byIdToken(JsonNode tokens) {
    if (!tokens.hasNonNull("id_token")) {
      throw new ProviderUnavailable(jwts.config().name(), "it sends no ID token");
    }
    return jwts.verify(
        text(tokens, "id_token"),
        List.of(client.id()),
        claims -> userInfo.addTo(claims, text(tokens, "access_token")));
  }

  /// A renewal need not bring an ID token. What only that would say is then withheld.
  private Verification byUserInfo(String sub, JsonNode tokens) {
    OidcConfig config = jwts.config();
    String cause = "the renewal has brought no ID token";
    Claims known = Claims.of(Map.of("iss", config.issuer(), "aud", client.id()));
    try {
      Claims said = userInfo.ask(List.of(sub), text(tokens, "access_token"));
      if (known.and(said).partial(cause).subject(config) instanceof Verification.Valid valid) {
        return valid;
      }
      throw new ProviderUnavailable(config.name(), cause + ", and UserInfo lacks subject_claim");
    } catch (IOException e) {
      throw new ProviderUnavailable(
          config.name(), cause + ", and UserInfo fails: " + e.getMessage());
    }
  }

  private static String text(JsonNode tokens, String name) {
    return tokens.path(name).stringValueOpt().orElse("");
  }

  /// @param earlier the refresh token that stays unless a new one comes
  private Outcome outcome(JsonNode tokens, Optional<Secret> earlier, Supplier<Verification> user) {
    if (tokens.hasNonNull("error")) {
      return denied(tokens.path("error").asString(""));
    }
    List<String> us = List.of(client.id());
    return switch (user.get()) {
      case Verification.Valid valid ->
          valid.subject().claims().getOrDefault("azp", us).equals(us)
              ? new Granted(
                  valid.subject(),
                  tokens.path("refresh_token").stringValueOpt().map(Secret::new).or(() -> earlier))
              : new Denied("the ID token is for another client");
      case Verification.Incomplete incomplete -> new Denied(incomplete.reason());
      case Verification.Expired expired ->
          new Denied("the ID token has expired: compare the clocks of the provider and the proxy");
      case Verification.Invalid invalid ->
          new Denied("the ID token is refused, because " + invalid.reason());
    };
  }

  /// Without the error's description, which may quote a code or a token.
  private static Denied denied(String error) {
    return new Denied("the provider says " + Claims.quoted(error));
  }
}
