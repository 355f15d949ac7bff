package org.martlet.proxyserver.auth.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.time.Instant;
import java.util.SplittableRandom;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ClusterSecret;
import org.martlet.common.protocol.ProtocolGeneration;
import org.martlet.proxyserver.admin.AdminRouter;
import org.martlet.proxyserver.admin.AdminTable;
import org.martlet.proxyserver.auth.Authenticator;
import org.martlet.proxyserver.auth.keys.KeysFixture;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.Requests;
import org.martlet.storageservice.MemorySmallObjects;
import org.martlet.storageservice.rights.Senders;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class SignedByClusterTest {
  private static final ClusterSecret SECRET = new ClusterSecret("0123456789abcdef".getBytes(UTF_8));
  private static final String BODY = "{\"account\": \"photos\"}";
  private static final String PATH = "/api/v1/account-keys";

  private String generation = ProtocolGeneration.OWN;
  private Instant now = Requests.NOW;
  private final KeysFixture users = new KeysFixture();
  private final AccountKeys lent =
      new AccountKeys(SECRET, new MemorySmallObjects(), users.auth, () -> now);
  private final SignedByCluster proxy = proxy(1);

  private SignedByCluster proxy(long seed) {
    return new SignedByCluster(
        SECRET,
        (request, next) -> next.handle(request),
        (who, effect, container, facts) -> Senders.DENIED,
        () -> now,
        new SplittableRandom(seed));
  }

  private Response send(SignedByCluster to, String signature, String target, String body, String x)
      throws Exception {
    RequestContext request =
        Requests.of(
            "POST",
            target,
            Body.of(body.getBytes(UTF_8)),
            ClusterSignature.HEADER,
            signature,
            ProtocolGeneration.HEADER,
            generation,
            "X-Setting",
            x);
    return to.handle(request, lender());
  }

  private Response send(String signature) throws Exception {
    return send(proxy, signature, PATH, BODY, "1");
  }

  private String sign(ClusterSecret secret, String body) {
    String challenge =
        catchThrowableOfType(ApiException.class, () -> send("-"))
            .headers()
            .get(ClusterSignature.CHALLENGE);
    ClusterSignature.Head head =
        new ClusterSignature.Head(
            "POST", PATH, Headers.of("x-setting", "1", ProtocolGeneration.HEADER, generation));
    return ClusterSignature.sign(secret, challenge, "0".repeat(32), head, body.getBytes(UTF_8));
  }

  private static void assertRefused(int status, ThrowingCallable request) {
    assertThatThrownBy(request)
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.status()).isEqualTo(status));
  }

  private AdminRouter lender() {
    return new AdminRouter(new AdminTable(lent.routes()), (request, next) -> next.handle(request));
  }

  @Test
  void aSignatureCountsOnce() throws Exception {
    String signature = sign(SECRET, BODY);
    assertThat(send(signature).status()).isEqualTo(201);
    assertRefused(401, () -> send(signature));
  }

  @Test
  void aSignatureIsForOneRequestAtOneProxy() {
    String signature = sign(SECRET, BODY);
    assertRefused(401, () -> send(proxy(2), signature, PATH, BODY, "1"));
    assertRefused(401, () -> send(proxy, signature, PATH + "?x", BODY, "1"));
    assertRefused(401, () -> send(proxy, signature, PATH, BODY, "2"));
    assertRefused(401, () -> send(proxy, signature, PATH, BODY + " ", "1"));
  }

  @Test
  void aCommandOfAnotherGenerationGetsTheReasonAndNoFurtherChallenge() {
    generation = "7000";
    ApiException refusal = catchThrowableOfType(ApiException.class, () -> send(sign(SECRET, BODY)));
    assertThat(refusal.status()).isEqualTo(400);
    assertThat(refusal).hasMessageContaining("use the martlet of the proxy's release");
    assertThat(refusal.headers().get(ClusterSignature.CHALLENGE)).isNull();
  }

  @Test
  void aSignatureEndsAfterAMinute() {
    String signature = sign(SECRET, BODY);
    now = now.plusSeconds(60);
    assertRefused(401, () -> send(signature));
  }

  @Test
  void anotherSecretAndDamagedSignaturesAreRefused() {
    assertRefused(401, () -> send(sign(new ClusterSecret("another one".getBytes(UTF_8)), BODY)));
    String signature = sign(SECRET, BODY);
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 500; i++) {
      StringBuilder changed = new StringBuilder(signature);
      int at = random.nextInt(changed.length());
      changed.replace(at, at + random.nextInt(3), "09af.-Z".substring(random.nextInt(8)));
      if (!changed.toString().equals(signature)) {
        assertRefused(401, () -> send(changed.toString()));
      }
    }
  }

  @Test
  void aLentKeyOwnsOneAccountForTenMinutes() throws Exception {
    JsonNode key = JsonMapper.shared().readTree(Requests.text(send(sign(SECRET, BODY))));
    String id = key.path("access_key_id").asString();
    assertThat(lent.authenticate(new Authenticator.Proof.KeyId(id)))
        .isInstanceOfSatisfying(
            Authenticator.Result.KeyPair.class,
            pair -> {
              assertThat(pair.secret()).isEqualTo(key.path("secret_access_key").asString());
              assertThat(pair.principal().owned()).containsExactly("AUTH_photos");
              assertThat(pair.principal().isResellerAdmin()).isFalse();
            });
    assertThat(lent.authenticate(new Authenticator.Proof.KeyId(id + "32")))
        .isInstanceOfSatisfying(
            Authenticator.Result.KeyPair.class,
            pair ->
                assertThat(pair.secret()).isNotEqualTo(key.path("secret_access_key").asString()));
    now = now.plusSeconds(600);
    assertThat(lent.authenticate(new Authenticator.Proof.KeyId(id)))
        .isEqualTo(Authenticator.Result.REFUSED);
  }

  @Test
  void keysAreLentOnlyToOperatorsAndNotForTheClustersOwnAccounts() {
    String own = "{\"account\": \".users\"}";
    assertRefused(400, () -> send(proxy, sign(SECRET, own), PATH, own, "1"));
    RequestContext request = Requests.of("POST", PATH, Body.of(BODY.getBytes(UTF_8)));
    assertRefused(401, () -> lender().handle(request));
    request.authenticated(
        users.auth.principal(users.auth.user("test:tester").orElseThrow().identity()),
        (who, effect, container, facts) -> Senders.DENIED);
    assertRefused(403, () -> lender().handle(request));
  }
}
