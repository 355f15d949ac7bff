package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.json.Json;
import tools.jackson.databind.JsonNode;

/// What the jobs of `McAdminIT` do not reach: refusals, and the requests of other clients.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MinioAdminIT {
  private static final String SECRET = "first-secret";
  private static final String ATTACH = "POST idp/builtin/policy/attach";
  private static final String ADD_KEY = "PUT add-service-account";
  private static final String READING =
      "{'Statement':[{'Effect':'Allow','Action':['s3:GetObject'],'Resource':['arn:aws:s3:::b/*']}]}";

  private final HttpClient http = HttpClient.newHttpClient();
  private ProxyFixture proxy;
  private McAsker owner;

  @BeforeAll
  void start() throws Exception {
    proxy = new ProxyFixture("");
    owner = keyOf("test:tester", "testing", true);
  }

  @AfterAll
  void stop() {
    http.close();
    proxy.close();
  }

  private McAsker as(String id, String secret) {
    return new McAsker(http, proxy.port(), id, secret);
  }

  private McAsker keyOf(String login, String password, boolean admin) throws Exception {
    JsonNode key =
        Json.MAPPER.readTree(
            proxy
                .ask(
                    "POST",
                    "/api/v1/keys",
                    "{\"admin\":" + admin + "}",
                    "X-Auth-Token",
                    proxy.token(login, password))
                .body());
    return as(
        key.required("access_key_id").asString(), key.required("secret_access_key").asString());
  }

  private static String addUser(McAsker by, String name, String secret) throws Exception {
    return by.askEncrypted(
        "PUT add-user?accessKey=" + name, "{'secretKey':'" + secret + "','status':'enabled'}");
  }

  private McAsker user(String name) throws Exception {
    ok(addUser(owner, name, SECRET));
    return as(name, SECRET);
  }

  private static void ok(String response) {
    assertThat(response).startsWith("20");
  }

  @Test
  void signatureAndRightsComeBeforeDecryption() throws Exception {
    assertThat(owner.ask(ATTACH, "noise")).contains("must be encrypted");
    assertThat(owner.ask(ATTACH, "x".repeat(65_537))).startsWith("413 {'Code'");
    assertThat(as(owner.id(), "wrong").ask(ATTACH, "noise")).contains("SignatureDoesNotMatch");
    for (McAsker other :
        List.of(
            user("member"), as("test:tester", "testing"), keyOf("test:tester", "testing", false))) {
      assertThat(other.ask(ATTACH, "noise")).startsWith("403 {'Code':'AccessDenied'");
    }
    assertThat(owner.ask("GET trace")).startsWith("501 {'Code'").contains("martlet trace");
  }

  @Test
  void addingAUserAgainSetsOnlyPasswordAndStatus() throws Exception {
    McAsker before = user("ann");
    ok(owner.askEncrypted(ATTACH, "{'user':'ann','policies':['readonly']}"));
    ok(owner.ask("PUT update-group-members", "{'group':'staff','members':['ann']}"));
    ok(owner.ask("PUT set-user-status?accessKey=ann&status=disabled"));
    ok(addUser(owner, "ann", "second-secret"));

    assertThat(before.ask("GET user-info?accessKey=ann")).startsWith("403");
    assertThat(as("ann", "second-secret").ask("GET user-info?accessKey=ann"))
        .contains("'status':'enabled','policyName':'readonly','memberOf':['staff']");
    assertThat(proxy.token("test:ann", "second-secret")).isNotEmpty();
    assertThat(proxy.audited.toString()).contains("user:Create").doesNotContain("-secret");
    assertThat(owner.ask("PUT update-group-members", "{'group':'staff','isRemove':true}"))
        .contains("XMinioAdminGroupNotEmpty");
    String twice = "{'group':'staff','isRemove':%s,'remove':true}";
    assertThat(owner.ask("PUT update-group-members", twice.formatted(true)))
        .contains("XMinioAdminGroupNotEmpty");
    assertThat(owner.ask("PUT update-group-members", twice.formatted(false))).startsWith("400");
  }

  @Test
  void addingAUserTwiceAtOnceKeepsTheUser() throws Exception {
    CountDownLatch held = new CountDownLatch(proxy.storage.size());
    CompletableFuture<Void> overtaken = new CompletableFuture<>();
    for (FakeStorage server : proxy.storage) {
      server.delay =
          path -> {
            if (!path.endsWith("/user/test/eve/eve") || held.getCount() == 0) {
              return CompletableFuture.completedFuture(null);
            }
            held.countDown();
            return overtaken;
          };
    }
    FutureTask<String> first = new FutureTask<>(() -> addUser(owner, "eve", SECRET));
    Thread.ofVirtual().start(first);
    assertThat(held.await(1, TimeUnit.MINUTES)).isTrue();
    McAsker eve = user("eve");
    overtaken.complete(null);

    ok(first.get());
    ok(eve.ask("GET user-info?accessKey=eve"));
    assertThat(logIn("eve", SECRET)).isEqualTo(200);
  }

  @Test
  void aUsersNewPasswordIsTheSecretOfHerKey() throws Exception {
    McAsker before = user("fay");
    String info = "GET user-info?accessKey=fay";
    assertThat(changePassword("fay", SECRET, "a wrong guess")).isEqualTo(403);
    ok(before.ask(info));

    assertThat(changePassword("fay", SECRET, SECRET)).isEqualTo(204);

    assertThat(before.ask(info)).contains("SignatureDoesNotMatch");
    ok(as("fay", "chosen-secret").ask(info));
    assertThat(logIn("fay", "chosen-secret")).isEqualTo(200);
  }

  @Test
  void aKeyWithASecretOfItsOwnOutlastsANewPassword() throws Exception {
    McAsker key = user("gus");
    manage("DELETE", "keys/gus?force=true", "");
    manage("POST", "users/test:gus/key", "{'key':'second-secret'}");
    manage(
        "PUT", "keys/gus", "{'user':'test:gus','secret_access_key':'first-secret','admin':true}");
    assertThat(changePassword("gus", "second-secret", "second-secret")).isEqualTo(204);
    manage("POST", "users/test:gus/key", "");
    ok(key.ask("GET user-info?accessKey=gus"));
  }

  private int changePassword(String name, String password, String stated) throws Exception {
    return proxy
        .ask(
            "POST",
            "/api/v1/password",
            Json.text(Map.of("old", stated, "new", "chosen-secret")),
            "X-Auth-Token",
            proxy.token("test:" + name, password))
        .statusCode();
  }

  private int logIn(String name, String password) throws Exception {
    return proxy
        .ask("GET", "/auth/v1.0", "", "X-Auth-User", "test:" + name, "X-Auth-Key", password)
        .statusCode();
  }

  private void manage(String method, String target, String json) throws Exception {
    var response =
        proxy.ask(
            method,
            "/api/v1/" + target,
            json.replace('\'', '"'),
            "X-Auth-Token",
            proxy.token("test:tester", "testing"));
    ok(response.statusCode() + " " + response.body());
  }

  @ParameterizedTest
  @ValueSource(strings = {"limited", "disabled"})
  void addingAUserAgainMakesNoPasswordOfARestrictedKey(String name) throws Exception {
    user(name);
    if (name.equals("limited")) {
      manage("DELETE", "keys/limited?force=true", "");
      manage(
          "PUT",
          "keys/limited",
          "{'user':'test:limited','secret_access_key':'second-secret','read_only':true}");
    } else {
      manage("POST", "keys/disabled/disable?force=true", "");
    }

    ok(addUser(owner, name, "third-secret"));

    assertThat(List.of(logIn(name, "third-secret"), logIn(name, SECRET))).containsOnly(401);
  }

  @Test
  void aRefusedUserIsNotCreated() throws Exception {
    user("taken");
    McAsker stranger = keyOf("test2:tester2", "testing2", true);

    assertThat(addUser(stranger, "taken", "short")).contains("XMinioAdminInvalidSecretKey");
    assertThat(addUser(stranger, "taken", SECRET)).contains("XMinioIAMActionNotAllowed");
    assertThat(stranger.ask("GET user-info?accessKey=taken")).contains("XMinioAdminNoSuchUser");
  }

  @Test
  void olderClientsReplaceAllPoliciesOfAUser() throws Exception {
    McAsker bob = user("bob");
    String set = "PUT set-user-or-group-policy?isGroup=false&policyName=%s&userOrGroup=bob";
    ok(owner.ask("PUT add-canned-policy?name=reading", READING));
    ok(owner.ask(set.formatted("consoleAdmin%2Creadwrite")));
    assertThat(bob.ask("GET info-canned-policy?name=reading")).isEqualTo("200 " + READING);
    assertThat(owner.ask(set.formatted("missing"))).contains("XMinioAdminNoSuchPolicy");

    ok(owner.ask(set.formatted("reading")));
    assertThat(bob.ask("GET user-info?accessKey=bob")).contains("'policyName':'reading'");
    assertThat(bob.ask("GET groups")).startsWith("403");
    assertThat(owner.askEncrypted(ATTACH, "{'user':'bob','policies':['reading']}"))
        .contains("AlreadyApplied");
    assertThat(owner.ask("DELETE remove-canned-policy?name=reading"))
        .contains("XMinioIAMPolicyInUse");
  }

  @Test
  void aNarrowedAdministratorIsNoFullOne() throws Exception {
    McAsker carl = user("carl");
    assertThat(owner.ask("PUT add-canned-policy?name=consoleAdmin", READING)).startsWith("400");
    ok(
        owner.ask(
            "PUT add-canned-policy?name=no",
            "{'Statement':[{'Effect':'Deny','Action':['admin:Create*']}]}"));
    ok(owner.askEncrypted(ATTACH, "{'user':'carl','policies':['consoleAdmin','no']}"));

    assertThat(addUser(carl, "friend", SECRET)).startsWith("403");
    assertThat(carl.askEncrypted(ADD_KEY, "{}")).startsWith("403");
    assertThat(
            proxy
                .ask("POST", "/api/v1/keys", "", "X-Auth-Token", proxy.token("test:carl", SECRET))
                .statusCode())
        .isEqualTo(403);
    assertThat(
            proxy
                .ask(
                    "GET", "/api/v1/policies", "", "X-Auth-Token", proxy.token("test:carl", SECRET))
                .statusCode())
        .isEqualTo(403);
  }

  @Test
  void aMemberManagesOnlyHerOwnServiceAccounts() throws Exception {
    McAsker dora = user("dora");
    String wanted =
        "{'accessKey':'robot','secretKey':'robot-secret','name':'r2','policy':" + READING + "}";
    String update = "POST update-service-account?accessKey=robot";
    String info = "GET info-service-account?accessKey=robot";
    assertThat(dora.askEncrypted(ADD_KEY, wanted)).contains("1970-01-01T00:00:00Z");
    assertThat(dora.askEncrypted(ADD_KEY, wanted)).contains("XMinioIAMServiceAccountNotAllowed");
    assertThat(dora.askEncrypted(ADD_KEY, "{'targetUser':'tester'}")).startsWith("403");
    assertThat(as("robot", "robot-secret").askEncrypted(update, "{}")).startsWith("403");

    ok(
        dora.askEncrypted(
            update,
            "{'newStatus':'off','newDescription':'d2','newExpiration':'2099-01-01T02:00:00+02:00'}"));
    assertThat(dora.ask(info))
        .contains(
            "'off','impliedPolicy':false",
            "'name':'r2','description':'d2'",
            "2099-01-01T00:00:00Z");
    assertThat(dora.ask("DELETE delete-service-account?accessKey=dora")).startsWith("404");
    ok(dora.ask("DELETE delete-service-account?accessKey=robot"));
    assertThat(owner.ask(info)).contains("XMinioInvalidIAMCredentials");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET user-info?accessKey=",
        "DELETE remove-user?accessKey=",
        "GET group?group=",
        "GET info-canned-policy?name=",
        "GET get-bucket-quota?bucket=",
        "GET list-service-accounts?user=",
        "GET info-service-account?accessKey="
      })
  void oddNamesAreRefused(String start) throws Exception {
    for (String name :
        List.of("%00", "..", "a%2Fb", "test2%3Atester2", "%C3%BC".repeat(200), "x".repeat(2000))) {
      assertThat(owner.ask(start + name)).as(name).matches("40[04] \\{'Code.*");
    }
  }
}
