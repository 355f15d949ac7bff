package org.martlet.identity.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.factories.DefaultJWSSignerFactory;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.QueryString;
import org.martlet.common.model.Sha256;
import tools.jackson.databind.json.JsonMapper;

/// The double of an OpenID provider. [IssuerContract] holds it to what a real one does.
public final class FakeIssuer implements TestIssuer {
  /// The discovery document, and the content of the JWKS.
  final Map<String, Object> discovery = new ConcurrentHashMap<>();

  final List<Object> keys = new CopyOnWriteArrayList<>();

  /// Claims that replace those of ID tokens.
  public final Map<String, Object> overrides = new ConcurrentHashMap<>();

  /// Further claims at UserInfo, for those who sign on.
  public final Map<String, Object> atUserInfo = new ConcurrentHashMap<>();

  public volatile UserInfoFault userInfoFault = UserInfoFault.NONE;
  public volatile boolean renewsIdTokens = true;
  volatile boolean signsUserInfo;
  final AtomicInteger keyRequests = new AtomicInteger();
  volatile String lastAuthorization;

  private final HttpServer server;
  private final InstantSource clock;
  private final Map<String, List<String>> users = new ConcurrentHashMap<>();

  /// Authorization requests by their codes and refresh tokens, which work once.
  private final Map<String, QueryString> grants = new ConcurrentHashMap<>();

  private final Map<String, Map<String, Object>> accessTokens = new ConcurrentHashMap<>();
  private volatile boolean isThin;
  private volatile JWK key;
  private volatile boolean isAway;
  private volatile int refreshLength = 40;

  public enum UserInfoFault {
    NONE,
    AWAY,
    REFUSES,
    CUT_OFF,
    NO_OBJECT,
    WITHOUT_SUB,
    OF_ANOTHER_USER,
    FORGED
  }

  private FakeIssuer(InstantSource clock) throws IOException {
    this.clock = clock;
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", this::answer);
    discovery.putAll(
        Map.of(
            "issuer",
            url(),
            "jwks_uri",
            url() + "/jwks",
            "authorization_endpoint",
            url() + "/auth",
            "userinfo_endpoint",
            url() + "/userinfo",
            "token_endpoint",
            url() + "/token",
            "authorization_response_iss_parameter_supported",
            true));
    rotate();
    server.start();
  }

  public static FakeIssuer start(InstantSource clock) {
    try {
      return new FakeIssuer(clock);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /// A token for the audience `martlet` and for an hour, unless the claims say otherwise.
  public String token(Map<String, Object> claims) {
    return token(
        claims, new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build(), key);
  }

  String token(Map<String, Object> claims, JWSHeader header, JWK signer) {
    long now = clock.instant().getEpochSecond();
    Map<String, Object> all =
        new HashMap<>(Map.of("iss", url(), "aud", "martlet", "iat", now, "exp", now + 3600));
    all.putAll(claims);
    JWSObject jws = new JWSObject(header, new Payload(JsonMapper.shared().writeValueAsString(all)));
    try {
      jws.sign(new DefaultJWSSignerFactory().createJWSSigner(signer));
    } catch (JOSEException e) {
      throw new AssertionError(e);
    }
    return jws.serialize();
  }

  /// A token for which UserInfo tells these claims.
  public String accessToken(Map<String, Object> claims) {
    String token = UUID.randomUUID().toString();
    accessTokens.put("Bearer " + token, claims);
    return token;
  }

  @Override
  public void thinTokens(boolean thin) {
    isThin = thin;
  }

  /// While it is away, it responds with 503.
  public void away(boolean away) {
    isAway = away;
  }

  /// @param length 0 for none
  public void refreshTokensOf(int length) {
    refreshLength = length;
  }

  @Override
  public void user(String name, String... roles) {
    users.put(name, List.of(roles));
  }

  @Override
  public void remove(String name) {
    users.remove(name);
  }

  @Override
  public void rotate() {
    try {
      key = new ECKeyGenerator(Curve.P_256).keyIDFromThumbprint(true).generate();
    } catch (JOSEException e) {
      throw new AssertionError(e);
    }
    keys.clear();
    keys.add(key.toPublicJWK().toJSONObject());
  }

  private void answer(HttpExchange exchange) throws IOException {
    if (!isAway && exchange.getRequestURI().getPath().equals("/userinfo")) {
      tell(exchange, accessTokens.get(exchange.getRequestHeaders().getFirst("Authorization")));
      return;
    }
    lastAuthorization = exchange.getRequestHeaders().getFirst("Authorization");
    QueryString form =
        QueryString.parse(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    switch (isAway ? "" : exchange.getRequestURI().getPath()) {
      case "/.well-known/openid-configuration" -> send(exchange, 200, discovery);
      case "/jwks" -> {
        keyRequests.incrementAndGet();
        send(exchange, 200, Map.of("keys", keys));
      }
      case "/auth" ->
          authorize(exchange, QueryString.parse(exchange.getRequestURI().getRawQuery()));
      case "/token" -> grant(exchange, form);
      default -> send(exchange, isAway ? 503 : 404, Map.of());
    }
  }

  private void tell(HttpExchange exchange, Map<String, Object> claims) throws IOException {
    switch (claims == null ? UserInfoFault.REFUSES : userInfoFault) {
      case AWAY -> send(exchange, 503, Map.of());
      case REFUSES -> send(exchange, 401, Map.of("error", "invalid_token"));
      case CUT_OFF ->
          send(exchange, 200, "application/json", "{\"sub\": \"" + claims.get("sub") + "\"");
      case NO_OBJECT -> send(exchange, 200, List.of());
      case WITHOUT_SUB -> send(exchange, 200, Map.of("groups", List.of("staff")));
      case OF_ANOTHER_USER ->
          send(exchange, 200, Map.of("sub", "other", "groups", List.of("staff")));
      case FORGED ->
          send(exchange, 200, "application/jwt", token(claims).replaceFirst("[^.]+$", "AAAA"));
      case NONE -> {
        if (signsUserInfo) {
          send(exchange, 200, "application/jwt", token(claims));
        } else {
          send(exchange, 200, claims);
        }
      }
    }
  }

  private void authorize(HttpExchange exchange, QueryString asked) throws IOException {
    String result =
        users.containsKey(asked.get("login_hint"))
            ? "code=" + kept(asked, 40)
            : "error=access_denied";
    exchange
        .getResponseHeaders()
        .set(
            "Location",
            "%s?%s&state=%s&iss=%s"
                .formatted(
                    asked.get("redirect_uri"),
                    result,
                    asked.get("state"),
                    PercentCoding.encode(url())));
    send(exchange, 303, Map.of());
  }

  private String kept(QueryString asked, int length) {
    String handle = UUID.randomUUID() + "x".repeat(length - 36);
    grants.put(handle, asked);
    return handle;
  }

  private void grant(HttpExchange exchange, QueryString form) throws IOException {
    String basic =
        "Basic "
            + Base64.getEncoder()
                .encodeToString(("martlet:" + PercentCoding.encode(SECRET)).getBytes(UTF_8));
    if (!basic.equals(lastAuthorization)
        && !SECRET.equals(form.get("client_secret"))
        && !"public".equals(form.get("client_id"))) {
      send(exchange, 401, Map.of("error", "invalid_client"));
      return;
    }
    boolean isCode = form.get("grant_type").equals("authorization_code");
    QueryString asked = grants.remove(form.get(isCode ? "code" : "refresh_token"));
    if (asked == null
        || !users.containsKey(asked.get("login_hint"))
        || (isCode && !continues(asked, form))) {
      send(exchange, 400, Map.of("error", "invalid_grant"));
      return;
    }
    send(exchange, 200, tokens(asked, isCode || renewsIdTokens));
  }

  private Map<String, Object> tokens(QueryString asked, boolean withIdToken) {
    String name = asked.get("login_hint");
    Map<String, Object> user =
        new HashMap<>(
            Map.of(
                "sub",
                "id-" + name,
                "preferred_username",
                name,
                "realm_access",
                Map.of("roles", users.get(name))));
    Map<String, Object> claims = new HashMap<>(isThin ? Map.of("sub", "id-" + name) : user);
    claims.putAll(Map.of("aud", asked.get("client_id"), "nonce", asked.get("nonce")));
    claims.putAll(overrides);
    user.putAll(atUserInfo);
    Map<String, Object> tokens = new HashMap<>(Map.of("access_token", accessToken(user)));
    if (withIdToken) {
      tokens.put("id_token", token(claims));
    }
    if (refreshLength > 0) {
      tokens.put("refresh_token", kept(asked, refreshLength));
    }
    return tokens;
  }

  private static boolean continues(QueryString asked, QueryString form) {
    byte[] challenge = Sha256.digest().digest(form.get("code_verifier").getBytes(UTF_8));
    return asked.get("redirect_uri").equals(form.get("redirect_uri"))
        && asked.get("code_challenge").equals(Base64URL.encode(challenge).toString());
  }

  private static void send(HttpExchange exchange, int status, Object content) throws IOException {
    send(exchange, status, "application/json", JsonMapper.shared().writeValueAsString(content));
  }

  private static void send(HttpExchange exchange, int status, String type, String text)
      throws IOException {
    byte[] body = text.getBytes(UTF_8);
    exchange.getResponseHeaders().set("Content-Type", type);
    exchange.getResponseHeaders().set("Connection", "close");
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
