package org.martlet.proxyserver.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ClusterSecret;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.Requests;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.Limit;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.AccessDecider;
import org.martlet.storageservice.rights.Verdict;

class TempAuthTest {
  private static final byte[] SECRET = "0123456789abcdef".getBytes(StandardCharsets.UTF_8);

  private final AtomicReference<Instant> now = new AtomicReference<>(Requests.NOW);
  private final Map<String, String> accountAcls = new HashMap<>();
  private final MemoryUsers stored = new MemoryUsers();
  private final TempAuth auth =
      new TempAuth(
          new TempAuthConfig(
              List.of(
                  user("test", "tester", "testing", ".admin"),
                  user("test", "tester3", "testing3"),
                  user("test2", "tester2", "testing2", ".admin"),
                  user("test5", "tester5", "testing5", ".service"),
                  user("admin", "admin", "admin", ".admin", ".reseller_admin"),
                  user("read", "er", "reader", ".reseller_reader"),
                  user("odd", "per%63ent", "ab%41cd%"),
                  user("odd", "umlaut", "\u00fc%ff"),
                  new TempAuthUser(
                      "else", "where", "key", List.of(), "https://else.example/v1/AUTH_e")),
              List.of("AUTH", "SERVICE"),
              Map.of("SERVICE", ".service"),
              "/auth/",
              "default",
              Duration.ofDays(1)),
          stored,
          new ClusterSecret(SECRET),
          now::get);
  private final AccessDecider decider = new AccessDecider(auth::serves, accountAcls::get);
  private final Authentication authentication = new Authentication(auth, decider);

  private static TempAuthUser user(String account, String user, String key, String... groups) {
    return new TempAuthUser(account, user, key, List.of(groups), "");
  }

  @Test
  void whoSignsRequestsIsWhoATokenWouldTell() throws Exception {
    UserKey user = auth.userKey("test:tester").orElseThrow();
    assertThat(user.key()).isEqualTo("testing");
    assertThat(user.account()).isEqualTo("AUTH_test");
    assertThat(user.toString()).doesNotContain("testing");
    Response response =
        answer(
            Requests.of(
                "GET",
                "/auth/v1.0",
                "X-Auth-User",
                "test:tester",
                "X-Auth-Key",
                "testing",
                "Host",
                "127.0.0.1"));
    Tokens tokens =
        new Tokens("AUTH_tk", new ClusterSecret(SECRET), (login, mark) -> Optional.empty());
    assertThat(tokens.identify(response.headers().getOr("X-Auth-Token", ""), Requests.NOW))
        .contains(user.identity());
    assertThat(auth.userKey("else:where").orElseThrow().account()).isEqualTo("AUTH_e");
    assertThat(auth.userKey("test")).isEmpty();
  }

  @Test
  void whoOnlyReadsIsAllowedNothingElse() {
    RequestContext request = Requests.of("GET", "/v1/AUTH_test/c");
    KnownUser user = auth.user("test:tester").orElseThrow();
    request.authenticated(auth.principal(user.identity()).limitedTo(Limit.READ_ONLY), decider);
    ObjectPath container = ObjectPath.container("AUTH_test", "c");
    assertThat(decide(request, "GET", container, null)).isEqualTo(Decision.OWNER);
    for (String method : List.of("PUT", "POST", "DELETE")) {
      assertThat(decide(request, method, container, "test")).isEqualTo(Decision.DENIED);
    }
    assertThat(request.managesAccount("AUTH_test")).isFalse();
  }

  private enum Decision {
    OWNER,
    ALLOWED,
    DENIED
  }

  /// The verdict on what a plain request of Swift's API does.
  private Decision decide(RequestContext request, String method, ObjectPath path, String acl) {
    boolean reads = method.equals("GET") || method.equals("HEAD");
    Action action;
    if (method.equals("OPTIONS")) {
      action = Action.GET_OPTIONS;
    } else if (path.object() != null) {
      action = reads ? Action.GET_OBJECT : Action.PUT_OBJECT;
    } else if (path.container() != null) {
      action = reads ? Action.LIST_BUCKET : Action.CREATE_BUCKET;
    } else {
      Action change = method.equals("POST") ? Action.CHANGE_ACCOUNT : Action.MANAGE_ACCOUNT;
      action = reads ? Action.LIST_ALL_MY_BUCKETS : change;
    }
    ContainerInfo container =
        ContainerInfo.of(
            Headers.of(reads ? "X-Container-Read" : "X-Container-Write", acl == null ? "" : acl));
    Verdict verdict =
        decider.decide(request.principal(), Effect.of(action, path), container, request.facts());
    if (verdict.rule() == Verdict.Rule.OWNER) {
      return Decision.OWNER;
    }
    return verdict.isAllowed() ? Decision.ALLOWED : Decision.DENIED;
  }

  @ParameterizedTest
  @CsvSource({
    "/auth/v1.0, X-Auth-User, test:tester, X-Auth-Key, testing",
    "/auth/v1.0, X-Storage-User, test:tester, X-Storage-Pass, testing",
    "/auth/v1.0, X-Auth-User, test%3Atester, X-Auth-Key, %74esting",
    "/auth/auth, X-Auth-User, test:tester, X-Auth-Key, testing",
    "/auth/v1.0/, X-Auth-User, test:tester, X-Auth-Key, testing",
    "//auth/v1.0, X-Auth-User, test:tester, X-Auth-Key, testing",
    "/auth//v1.0//, X-Auth-User, test:tester, X-Auth-Key, testing",
    "/auth/v1/test/auth/, X-Auth-User, test:tester, X-Auth-Key, testing",
    "/auth/v1/test/auth, X-Auth-User, test:tester, X-Auth-Key, testing",
    "/auth/v1/test/auth, X-Storage-User, tester, X-Storage-Pass, testing",
  })
  void theRightKeyGetsAToken(
      String path, String userHeader, String user, String keyHeader, String key) throws Exception {
    Response response =
        answer(
            Requests.of("GET", path, userHeader, user, keyHeader, key, "Host", "127.0.0.1:8080"));
    assertThat(response.status()).isEqualTo(200);
    String token = response.headers().get("X-Auth-Token");
    assertThat(token).startsWith("AUTH_tk");
    assertThat(response.headers().get("X-Storage-Token")).isEqualTo(token);
    assertThat(response.headers().get("X-Auth-Token-Expires")).isEqualTo("86400");
    assertThat(response.headers().get("X-Storage-Url"))
        .isEqualTo("http://127.0.0.1:8080/v1/AUTH_test");
  }

  @ParameterizedTest
  @CsvSource(
      nullValues = "-",
      value = {
        "test:tester, wrong",
        "test:tester, -",
        "test:tester, ''",
        "test:nobody, testing",
        "tester, testing",
        "-, testing",
        "test:tester3, testing",
        "%ff, testing",
      })
  void anythingElseGets401(String user, String key) {
    RequestContext request = Requests.of("GET", "/auth/v1.0", "Host", "h");
    if (user != null) {
      request.headers().set("X-Auth-User", user);
    }
    if (key != null) {
      request.headers().set("X-Auth-Key", key);
    }
    ApiException refusal = refusal(request);
    assertThat(refusal.status()).isEqualTo(401);
    assertThat(refusal.headers().get("Www-Authenticate")).isEqualTo("Swift realm=\"unknown\"");
    assertThat(auth.wrongKeys()).isEqualTo(1);
    assertThat(auth.wrongTokens()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "odd:per%63ent, ab%41cd%, 200",
    "odd:per%2563ent, ab%2541cd%25, 200",
    "odd:per%63ent, ab%2541cd%, 200",
    "odd:percent, ab%41cd%, 401",
    "odd:per%63ent, abAcd%, 401",
    "odd:umlaut, \u00c3\u00bc%ff, 200",
    "odd:umlaut, %c3%bc%25ff, 200",
    "odd:umlaut, \u00fc%ff, 401",
  })
  void aPercentSignMayBeMeantOrEncode(String user, String key, int status) throws Exception {
    RequestContext request =
        Requests.of("GET", "/auth/v1.0", "X-Auth-User", user, "X-Auth-Key", key, "Host", "h");
    assertThat(status == 200 ? answer(request).status() : refusal(request).status())
        .isEqualTo(status);
  }

  @Test
  void anEmptyResellerPrefixIsRefused() {
    assertThatThrownBy(
            () ->
                new TempAuthConfig(
                    List.of(),
                    List.of("AUTH", ""),
                    Map.of(),
                    "/auth/",
                    "default",
                    Duration.ofDays(1)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("every user of an account would own it");
  }

  @Test
  void theUrlsAccountMustBeTheUsers() {
    RequestContext request =
        Requests.of(
            "GET", "/auth/v1/test2/auth", "X-Auth-User", "test:tester", "X-Auth-Key", "testing");
    ApiException refusal = refusal(request);
    assertThat(refusal.status()).isEqualTo(401);
    assertThat(refusal.headers().get("Www-Authenticate")).isEqualTo("Swift realm=\"test2\"");
  }

  @ParameterizedTest
  @CsvSource({
    "PUT, /auth/v1.0, 405",
    "POST, /auth/v1/test/auth, 405",
    "GET, /auth/v2.0, 400",
    "GET, /auth/v1.0/x, 400",
    "GET, /auth/, 404",
  })
  void otherRequestsToItAreRefused(String method, String path, int status) {
    assertThat(refusal(Requests.of(method, path)).status()).isEqualTo(status);
  }

  @Test
  void aUsersOwnUrlIsToldAsItIs() throws Exception {
    Response response =
        answer(
            Requests.of(
                "GET",
                "/auth/v1.0",
                "X-Auth-User",
                "else:where",
                "X-Auth-Key",
                "key",
                "Host",
                "h"));
    assertThat(response.headers().get("X-Storage-Url")).isEqualTo("https://else.example/v1/AUTH_e");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a b", "host/path", "x\"y"})
  void aHostThatIsNoneIsNotRepeated(String host) {
    RequestContext request =
        Requests.of(
            "GET",
            "/auth/v1.0",
            "X-Auth-User",
            "test:tester",
            "X-Auth-Key",
            "testing",
            "Host",
            host);
    assertThat(refusal(request).status()).isEqualTo(400);
  }

  @Test
  void aTokenIdentifiesUntilItExpires() throws Exception {
    String token = token("test:tester", "testing");
    assertThat(identified("X-Auth-Token", token).id()).isEqualTo("test:tester");
    assertThat(identified("X-Storage-Token", token).groups())
        .containsExactlyInAnyOrder("test", "test:tester", "AUTH_test", "SERVICE_test");
    now.set(Requests.NOW.plus(Duration.ofDays(1)));
    assertThat(refusal(Requests.of("GET", "/v1/AUTH_test", "X-Auth-Token", token)).status())
        .isEqualTo(401);
  }

  @Test
  void aTokenThatIsSentTwiceIsGood() throws Exception {
    String token = token("test:tester", "testing");
    assertThat(identified("X-Auth-Token", token, "X-Auth-Token", token).id())
        .isEqualTo("test:tester");
  }

  @Test
  void aForgedTokenIsRefusedAndAForeignOneIsNobodys() {
    assertThat(refusal(Requests.of("GET", "/v1/AUTH_a", "X-Auth-Token", "AUTH_tkx")).status())
        .isEqualTo(401);
    RequestContext foreign = Requests.of("GET", "/v1/AUTH_a", "X-Auth-Token", "something");
    assertThat(handled(foreign).principal()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      nullValues = "-",
      value = {
        // user, method, account, container, object, acl, decision
        "test:tester, GET, AUTH_test, -, -, -, OWNER",
        "test:tester, POST, AUTH_test, -, -, -, OWNER",
        "test:tester, PUT, AUTH_test, -, -, -, DENIED",
        "test:tester, DELETE, AUTH_test, -, -, -, DENIED",
        "test:tester, PUT, AUTH_test, c, -, -, OWNER",
        "test:tester, DELETE, AUTH_test, c, o, -, OWNER",
        "test:tester, GET, AUTH_test2, -, -, -, DENIED",
        "test:tester, GET, OTHER_test, -, -, -, DENIED",
        "test:tester, GET, AUTH_, -, -, -, DENIED",
        "test:tester, GET, SERVICE_test, -, -, -, DENIED",
        "test:tester3, GET, AUTH_test, c, o, -, DENIED",
        "test:tester3, GET, AUTH_test, c, o, test, ALLOWED",
        "test:tester3, GET, AUTH_test, c, o, test:tester3, ALLOWED",
        "test:tester3, PUT, AUTH_test, c, o, test2:tester2, DENIED",
        "test2:tester2, PUT, AUTH_test, c, o, test2:tester2, ALLOWED",
        "test2:tester2, PUT, AUTH_test, c, o, AUTH_test2, ALLOWED",
        "test5:tester5, GET, AUTH_test, c, o, .service, ALLOWED",
        "admin:admin, PUT, AUTH_test, -, -, -, OWNER",
        "admin:admin, DELETE, AUTH_test, c, o, -, OWNER",
        "admin:admin, GET, OTHER_test, -, -, -, DENIED",
        "read:er, GET, AUTH_test, c, o, -, ALLOWED",
        "read:er, PUT, AUTH_test, c, o, -, DENIED",
        "-, GET, AUTH_test, c, o, -, DENIED",
        "-, GET, AUTH_test, c, o, .r:*, ALLOWED",
        "-, GET, AUTH_test, c, -, .r:*, DENIED",
        "-, GET, AUTH_test, c, -, '.r:*,.rlistings', ALLOWED",
        "-, GET, AUTH_test, c, -, .rlistings, DENIED",
        "test:tester3, GET, AUTH_test, c, -, '.r:*,test:tester3', ALLOWED",
        "-, GET, AUTH_test, c, o, '.r:-unknown,test', DENIED",
        "-, OPTIONS, AUTH_test, c, o, -, ALLOWED",
        "-, OPTIONS, OTHER_test, c, o, -, DENIED",
      })
  void groupsAndAclsDecide(
      String login,
      String method,
      String account,
      String container,
      String object,
      String acl,
      Decision decision)
      throws Exception {
    RequestContext request = Requests.of(method, "/");
    if (login != null) {
      request.headers().set("X-Auth-Token", token(login, keyOf(login)));
    }
    handled(request);
    ObjectPath path = new ObjectPath(account, container, object);
    assertThat(decide(request, method, path, acl)).isEqualTo(decision);
  }

  @ParameterizedTest
  @CsvSource(
      nullValues = "-",
      value = {
        // what the group has, method, container, object, decision
        "read-only, GET, -, -, ALLOWED",
        "read-only, HEAD, c, o, ALLOWED",
        "read-only, PUT, c, o, DENIED",
        "read-only, POST, -, -, DENIED",
        "read-write, GET, -, -, ALLOWED",
        "read-write, POST, -, -, DENIED",
        "read-write, PUT, -, -, DENIED",
        "read-write, DELETE, c, -, ALLOWED",
        "read-write, PUT, c, o, ALLOWED",
        "admin, GET, -, -, OWNER",
        "admin, POST, -, -, OWNER",
        "admin, DELETE, c, o, OWNER",
        "admin, PUT, -, -, ALLOWED",
        "admin, DELETE, -, -, ALLOWED",
      })
  void anAccountsAclGivesRightsToAllOfIt(
      String right, String method, String container, String object, Decision decision)
      throws Exception {
    accountAcls.put("AUTH_test2", "{\"" + right + "\":[\"test:tester3\"]}");
    RequestContext member =
        handled(Requests.of(method, "/", "X-Auth-Token", token("test:tester3", "testing3")));
    ObjectPath path = new ObjectPath("AUTH_test2", container, object);
    assertThat(decide(member, method, path, null)).isEqualTo(decision);
    RequestContext other =
        handled(Requests.of(method, "/", "X-Auth-Token", token("test5:tester5", "testing5")));
    assertThat(decide(other, method, path, null)).isEqualTo(Decision.DENIED);
    assertThat(decide(handled(Requests.of(method, "/")), method, path, null))
        .isEqualTo(Decision.DENIED);
  }

  @Test
  void anAccountsAclIsBroughtIntoOneFormOrRefused() {
    RequestContext good =
        handled(Requests.of("POST", "/v1/a", "X-Account-Access-Control", "{ \"admin\" : [] }"));
    assertThat(good.headers().get("X-Account-Access-Control")).isEqualTo("{\"admin\":[]}");
    ApiException refusal =
        refusal(Requests.of("POST", "/v1/a", "X-Account-Access-Control", "nothing"));
    assertThat(refusal.status()).isEqualTo(400);
    assertThat(refusal.text())
        .isEqualTo(
            "X-Account-Access-Control invalid: Syntax error in input ('nothing')\n\n"
                + "Input: nothing\n");
  }

  @Test
  void rightsThatCameWithTheUrlStay() throws Exception {
    RequestContext request = Requests.of("GET", "/v1/AUTH_a/c/o", "X-Auth-Token", "AUTH_tkwrong");
    request.grant(new Limit.KeyScope("AUTH_a", "c"));
    handled(request);
    assertThat(decide(request, "GET", ObjectPath.object("AUTH_a", "c", "o"), null))
        .isNotEqualTo(Decision.DENIED);
    for (ObjectPath beyond :
        List.of(
            ObjectPath.object("AUTH_a", "d", "o"),
            ObjectPath.object("AUTH_b", "c", "o"),
            ObjectPath.account("AUTH_a"))) {
      assertThat(decide(request, "GET", beyond, ".r:*")).isEqualTo(Decision.DENIED);
    }
    assertThat(request.owns("AUTH_a")).isFalse();
    assertThat(request.signedIn()).isEmpty();
  }

  @Test
  void aServiceTokenAddsTheGroupThatAServicesAccountsNeed() throws Exception {
    RequestContext request =
        Requests.of(
            "GET",
            "/",
            "X-Auth-Token",
            token("test:tester", "testing"),
            "X-Service-Token",
            token("test5:tester5", "testing5"));
    handled(request);
    assertThat(decide(request, "GET", ObjectPath.account("SERVICE_test"), null))
        .isEqualTo(Decision.OWNER);
  }

  @Test
  void aStoredUserLogsInLikeOneOfTheConfiguration() throws Exception {
    stored.add("new:ann", "ann's key", ".admin", "staff");
    String token = token("new:ann", "ann's key");
    assertThat(identified("X-Auth-Token", token).groups())
        .containsOnly("new", "new:ann", "staff", "AUTH_new", "SERVICE_new");
    Response response =
        answer(
            Requests.of(
                "GET",
                "/auth/v1.0",
                "X-Auth-User",
                "new%3Aann",
                "X-Auth-Key",
                "ann%27s key",
                "Host",
                "h"));
    assertThat(response.headers().get("X-Storage-Url")).isEqualTo("http://h/v1/AUTH_new");
    assertThat(auth.userKey("new:ann")).isEmpty();
    assertThat(auth.user("new:ann").orElseThrow().account()).isEqualTo("AUTH_new");
  }

  @Test
  void theTokenOfAStoredUserEndsWithTheUserAndWithTheKey() throws Exception {
    stored.add("new:ann", "first key", ".admin");
    String token = token("new:ann", "first key");
    stored.add("new:ann", "first key", "staff");
    assertThat(identified("X-Auth-Token", token).groups())
        .containsExactlyInAnyOrder("new", "new:ann", "staff");
    stored.add("new:ann", "second key", "staff");
    assertThat(refusal(Requests.of("GET", "/v1/a", "X-Auth-Token", token)).status()).isEqualTo(401);
    String second = token("new:ann", "second key");
    stored.remove("new:ann");
    assertThat(refusal(Requests.of("GET", "/v1/a", "X-Auth-Token", second)).status())
        .isEqualTo(401);
  }

  @Test
  void aUserOfTheConfigurationCountsBeforeAStoredOneOfTheSameName() throws Exception {
    stored.add("test:tester", "stored", ".reseller_admin");
    assertThat(
            refusal(
                    Requests.of(
                        "GET",
                        "/auth/v1.0",
                        "X-Auth-User",
                        "test:tester",
                        "X-Auth-Key",
                        "stored",
                        "Host",
                        "h"))
                .status())
        .isEqualTo(401);
    assertThat(identified("X-Auth-Token", token("test:tester", "testing")).groups())
        .doesNotContain(".reseller_admin");
    assertThat(auth.user("test:tester").orElseThrow().isStored()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"test:tester", "new:ann", "nobody:here"})
  void everyWrongLogInCostsOneSlowCheck(String login) {
    stored.add("new:ann", "ann's key");
    assertThat(
            refusal(
                    Requests.of(
                        "GET", "/auth/v1.0", "X-Auth-User", login, "X-Auth-Key", "x", "Host", "h"))
                .status())
        .isEqualTo(401);
    assertThat(stored.checks).isEqualTo(1);
  }

  @Test
  void scriptsThatStartTogetherOnOneMachineWaitForEachOther() throws Exception {
    CountDownLatch begun = new CountDownLatch(10);
    AtomicInteger running = new AtomicInteger();
    AtomicInteger most = new AtomicInteger();
    stored.onCheck =
        () -> {
          most.accumulateAndGet(running.incrementAndGet(), Math::max);
          try {
            begun.await();
          } catch (InterruptedException e) {
            throw new AssertionError(e);
          }
          running.decrementAndGet();
        };
    List<Future<String>> tokens = new ArrayList<>();
    try (ExecutorService scripts = Executors.newFixedThreadPool(10)) {
      for (int i = 0; i < 10; i++) {
        String login = "new:user" + i;
        stored.add(login, "a key", ".admin");
        tokens.add(
            scripts.submit(
                () -> {
                  begun.countDown();
                  return token(login, "a key");
                }));
      }
    }
    for (Future<String> token : tokens) {
      assertThat(token.get()).isNotEmpty();
    }
    assertThat(most).hasValueBetween(1, 2);
  }

  @Test
  void whileStorageDoesNotAnswerConfiguredUsersGoOn() throws Exception {
    stored.add("new:ann", "ann's key");
    String token = token("new:ann", "ann's key");
    stored.isDown = true;
    identified("X-Auth-Token", token("test:tester", "testing"));
    assertThat(refusal(Requests.of("GET", "/v1/a", "X-Auth-Token", token)).status()).isEqualTo(503);
  }

  @Test
  void usersThatAreTwiceThereAreRefused() {
    assertThatThrownBy(
            () ->
                new TempAuthConfig(
                    List.of(user("a", "b", "c"), user("a", "b", "d")),
                    List.of("AUTH"),
                    Map.of(),
                    "/auth/",
                    "default",
                    Duration.ofDays(1)))
        .hasMessage("user a:b is there twice");
  }

  @Test
  void aUsersTextDoesNotShowTheKey() {
    assertThat(user("a", "b", "very-secret", ".admin").toString()).doesNotContain("very-secret");
  }

  private static String keyOf(String login) {
    return switch (login) {
      case "test:tester" -> "testing";
      case "test:tester3" -> "testing3";
      case "test2:tester2" -> "testing2";
      case "test5:tester5" -> "testing5";
      case "admin:admin" -> "admin";
      default -> "reader";
    };
  }

  private Response answer(RequestContext request) throws Exception {
    return auth.endpoint(
            (name, password) -> Optional.empty(),
            new PasswordGuesses(InstantSource.system(), new Random(1)))
        .handle(request, other -> authentication.handle(other, passed -> Response.empty(299)));
  }

  private RequestContext handled(RequestContext request) {
    try {
      assertThat(answer(request).status()).isEqualTo(299);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
    return request;
  }

  private Principal identified(String... headers) {
    return handled(Requests.of("GET", "/v1/AUTH_test", headers)).principal().orElseThrow();
  }

  private String token(String user, String key) throws Exception {
    Response response =
        answer(
            Requests.of("GET", "/auth/v1.0", "X-Auth-User", user, "X-Auth-Key", key, "Host", "h"));
    return response.headers().get("X-Auth-Token");
  }

  private ApiException refusal(RequestContext request) {
    try {
      throw new AssertionError("answered " + answer(request).status());
    } catch (ApiException e) {
      return e;
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }
}
