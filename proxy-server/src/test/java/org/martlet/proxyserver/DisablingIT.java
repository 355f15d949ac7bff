package org.martlet.proxyserver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Disabled users, keys and groups through both APIs. Each test has an account of its own,
/// with the bucket `box`, and the stored user `ann` in the group `staff`, who has an access key.
@Tag("identity")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DisablingIT {
  private static final String USER =
      "[[tempauth.user]]\naccount = '%s'\nuser = '%s'\nkey = 'testing'\ngroups = ['%s']\n";
  private static final String SECRET = "a secret key";

  private ProxyFixture proxy;
  private String operator;
  private int accounts;
  private String account;
  private String ann;
  private String keyId;
  private String token;
  private S3Asker boss;
  private S3Asker key;

  @BeforeAll
  void start() throws Exception {
    StringBuilder users = new StringBuilder("[s3]\nunique_bucket_names = false\n");
    users.append(USER.formatted("ops", "root", ".reseller_admin"));
    for (int i = 0; i < 20; i++) {
      users.append(USER.formatted("t" + i, "boss", ".admin"));
    }
    proxy = new ProxyFixture(users.toString());
    operator = proxy.token("ops:root", "testing");
  }

  @AfterAll
  void stop() {
    proxy.close();
  }

  @BeforeEach
  void fill() throws Exception {
    account = "t" + accounts++;
    ann = account + ":ann";
    keyId = "key-of-" + account;
    boss = new S3Asker(proxy, proxy.port(), account + ":boss", "testing");
    key = new S3Asker(proxy, proxy.port(), keyId, SECRET);
    expect(200, boss.ask("PUT", "/box", ""));
    expect(200, boss.ask("PUT", "/box/o", "content"));
    api(201, "POST", "/users", "{'user': '" + ann + "', 'groups': ['staff'], 'key': 'password'}");
    importKey(201, SECRET, "");
    token = proxy.token(ann, "password");
  }

  private static HttpResponse<String> expect(int status, HttpResponse<String> answer) {
    assertThat(answer.statusCode()).as("%s: %s", answer.request(), answer.body()).isEqualTo(status);
    return answer;
  }

  private String api(int status, String method, String path, String body) throws Exception {
    return as(operator, status, method, path, body);
  }

  private String as(String who, int status, String method, String path, String body)
      throws Exception {
    String json = body.replace('\'', '"');
    return expect(status, proxy.ask(method, "/api/v1" + path, json, "X-Auth-Token", who)).body();
  }

  private JsonNode listed(String what, String whose) throws Exception {
    return JsonMapper.shared()
        .readTree(api(200, "GET", "/" + what + "?of=" + whose, ""))
        .path(what)
        .path(0);
  }

  private String importKey(int status, String secret, String more) throws Exception {
    String fields = "{'user': '%s', 'access_key_id': '%s', 'secret_access_key': '%s'%s}";
    return api(status, "POST", "/keys", fields.formatted(ann, keyId, secret, more));
  }

  private void acl(String names) throws Exception {
    String path = "/v1/AUTH_" + account + "/box";
    String[] headers = {
      "X-Auth-Token", operator, "X-Container-Read", names, "X-Container-Write", names
    };
    expect(204, proxy.ask("POST", path, "", headers));
  }

  private void group(String verb, String name) throws Exception {
    api(200, "POST", "/groups/" + name + "/" + verb + "?account=" + account, "");
  }

  private String explain(String who) throws Exception {
    return api(
        200, "GET", "/access?do=s3:GetObject&path=/box/o&account=" + account + "&as=" + who, "");
  }

  private int byToken() throws Exception {
    String path = "/v1/AUTH_" + account + "/box/o";
    return proxy.ask("GET", path, "", "X-Auth-Token", token).statusCode();
  }

  private int logIn(String login, String password) throws Exception {
    return proxy
        .ask("GET", "/auth/v1.0", "", "X-Auth-User", login, "X-Auth-Key", password)
        .statusCode();
  }

  private static String signature(String text) {
    return Base64.getEncoder()
        .encodeToString(Hashing.hmacSha1(SECRET.getBytes(UTF_8)).hashString(text, UTF_8).asBytes());
  }

  /// The responses to a signed request, a presigned URL and a form.
  private List<Integer> byKey() throws Exception {
    long expires = Instant.now().getEpochSecond() + 600;
    String signed = URLEncoder.encode(signature("GET\n\n\n" + expires + "\n/box/o"), UTF_8);
    String url =
        "/box/o?AWSAccessKeyId=%s&Expires=%d&Signature=%s".formatted(keyId, expires, signed);
    String conditions =
        "{\"expiration\":\"2099-01-01T00:00:00Z\",\"conditions\":[{\"bucket\":\"box\"},{\"key\":\"f\"}]}";
    String policy = Base64.getEncoder().encodeToString(conditions.getBytes(UTF_8));
    String form =
        S3FormIT.form(
            "a",
            "key",
            "f",
            "AWSAccessKeyId",
            keyId,
            "policy",
            policy,
            "signature",
            signature(policy));
    String type = "multipart/form-data; boundary=XX";
    return List.of(
        key.ask("GET", "/box/o", "").statusCode(),
        proxy.ask("GET", url, "").statusCode(),
        proxy.ask("POST", "/box", form, "Content-Type", type).statusCode());
  }

  private List<String> audited(String subject) {
    return proxy.audited.stream()
        .map(Map::toString)
        .filter(entry -> entry.contains(subject))
        .toList();
  }

  @Test
  void aDisabledUserLosesAllCredentialsAndGetsThemBack() throws Exception {
    acl(ann);
    assertThat(byKey()).containsExactly(200, 200, 204);
    assertThat(List.of(byToken(), logIn(ann, "password"))).containsOnly(200);

    api(200, "POST", "/users/" + ann + "/disable", "");

    assertThat(byKey()).containsOnly(403);
    assertThat(List.of(byToken(), logIn(ann, "password"))).containsOnly(401);
    assertThat(listed("users", ann).toString()).contains("\"disabled\":true", "\"valid\":true");
    assertThat(listed("keys", ann).toString())
        .contains("\"disabled\":false", "\"user_disabled\":true");
    assertThat(List.of(explain(ann), explain(keyId)))
        .allMatch(said -> said.contains("false") && said.contains(ann + " is disabled"));

    api(200, "POST", "/users/" + ann + "/enable", "");

    assertThat(byKey()).containsExactly(200, 200, 204);
    assertThat(List.of(byToken(), logIn(ann, "password"))).containsOnly(200);
    assertThat(audited(ann).toString()).contains("user:Disable", "user:Enable");
  }

  @Test
  void aDisabledKeyIsRefusedAndNoImportEnablesIt() throws Exception {
    acl(ann);
    assertThat(byKey()).containsExactly(200, 200, 204);

    as(token, 200, "POST", "/keys/" + keyId + "/disable", "");

    assertThat(byKey()).containsOnly(403);
    assertThat(byToken()).isEqualTo(200);
    assertThat(explain(keyId)).contains("the key is disabled");
    assertThat(importKey(200, SECRET, "")).contains("unchanged");
    importKey(200, "another secret", ", 'replace': true");
    importKey(200, SECRET, ", 'replace': true, 'disabled': false");
    assertThat(byKey()).containsOnly(403);
    assertThat(listed("keys", ann).path("disabled").asBoolean(false)).isTrue();

    // The owner is not in the group staff, and so could not have made the key.
    as(proxy.token(account + ":boss", "testing"), 403, "POST", "/keys/" + keyId + "/enable", "");
    as(proxy.token("test:tester", "testing"), 404, "POST", "/keys/" + keyId + "/enable", "");
    as(token, 200, "POST", "/keys/" + keyId + "/enable", "");

    assertThat(byKey()).containsExactly(200, 200, 204);
    assertThat(audited(keyId).toString()).contains("key:Disable", "key:Enable");
  }

  @Test
  void usersAndKeysCanBeginDisabledAndOtherChangesLeaveThemSo() throws Exception {
    String bob = account + ":bob";
    api(201, "POST", "/users", "{'user': '" + bob + "', 'key': 'password', 'disabled': true}");
    assertThat(api(200, "POST", "/users/" + bob + "/check-key", "{'key': 'password'}"))
        .contains("true");
    api(200, "PUT", "/users/" + bob + "/groups", "{'groups': ['.admin']}");
    api(200, "POST", "/users/" + bob + "/key", "{'key': 'another one'}");
    assertThat(logIn(bob, "another one")).isEqualTo(401);
    assertThat(api(201, "POST", "/keys", "{'user': '" + bob + "', 'disabled': true}"))
        .contains("\"disabled\":true");

    api(200, "POST", "/users/" + bob + "/enable", "");

    assertThat(logIn(bob, "another one")).isEqualTo(200);
    assertThat(listed("keys", bob).path("disabled").asBoolean(false)).isTrue();
  }

  @Test
  void onlyOperatorsDisableUsersAndGroupsAndNobodyThemselves() throws Exception {
    String owner = proxy.token(account + ":boss", "testing");
    as(owner, 403, "POST", "/users/" + ann + "/disable", "");
    as(owner, 403, "POST", "/groups/staff/enable", "");
    assertThat(as(owner, 200, "GET", "/groups", "")).contains("[]");
    as(token, 403, "GET", "/groups", "");
    api(409, "POST", "/users/" + account + ":boss/disable", "");
    api(404, "POST", "/users/" + account + ":nobody/disable", "");
    api(400, "POST", "/users/" + ann + "/enable", "{'disabled': true}");
    for (String group : List.of(".admin", "AUTH_" + account, account, ann)) {
      api(400, "POST", "/groups/" + group + "/disable?account=" + account, "");
    }
    String groups = "{'groups': ['.reseller_admin'], 'keep_access_keys': true}";
    api(200, "PUT", "/users/" + ann + "/groups", groups);
    assertThat(as(token, 409, "POST", "/users/" + ann + "/disable", "")).contains("yourself");
  }

  @Test
  void aDisabledGroupLosesItsGrantsInAclsAndPolicies() throws Exception {
    acl("staff");
    String policy = "/policies/readwrite/attach?account=" + account;
    api(200, "POST", policy, "{'groups': ['staff']}");
    bucketPolicy("{'Effect': 'Allow', 'Principal': {'AWS': 'staff'}, %s}");
    assertThat(byKey()).containsExactly(200, 200, 204);

    group("disable", "staff");

    assertThat(byKey()).containsOnly(403);
    assertThat(byToken()).isEqualTo(403);
    assertThat(explain(ann)).contains("comes from a disabled group: staff");
    assertThat(api(200, "GET", "/groups?account=" + account, "")).contains("[\"staff\"]");

    group("enable", "staff");

    assertThat(byKey()).containsExactly(200, 200, 204);
    assertThat(audited("account=" + account).toString()).contains("group:Disable", "group:Enable");
  }

  @Test
  void aMemberOfADisabledGroupStillSeesTheBucketsOfHerOwnPolicy() throws Exception {
    expect(200, boss.ask("PUT", "/vault", ""));
    String own =
        "{'Statement': {'Effect': 'Allow', 'Action': 's3:ListBucket', 'Resource': 'arn:aws:s3:::box'}}";
    String query = "?account=" + account;
    api(200, "PUT", "/policies/own" + query, own);
    api(200, "POST", "/policies/own/attach" + query, "{'users': ['" + ann + "']}");
    api(200, "POST", "/policies/readwrite/attach" + query, "{'groups': ['staff']}");
    assertThat(key.ask("GET", "/", "").body()).contains(">box<", ">vault<");

    group("disable", "staff");

    assertThat(expect(200, key.ask("GET", "/", "")).body())
        .contains(">box<")
        .doesNotContain("vault");
  }

  /// @param statements each with `%s` for its action and resource
  private void bucketPolicy(String statements) throws Exception {
    String policy =
        "{'Statement': ["
            + statements.replace("%s", "'Action': 's3:GetObject', 'Resource': 'arn:aws:s3:::box/*'")
            + "]}";
    expect(204, boss.ask("PUT", "/box?policy", policy.replace('\'', '"')));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'Principal': {'AWS': 'staff'}",
        "'Principal': '*', 'Condition': {'ForAnyValue:StringEquals': {'aws:groups': 'staff'}}"
      })
  void theDenialsOfADisabledGroupStillBind(String whom) throws Exception {
    acl(ann);
    bucketPolicy("{'Effect': 'Deny', " + whom + ", %s}");

    group("disable", "staff");

    assertThat(byKey()).containsExactly(403, 403, 204);
  }

  @Test
  void disablingASecondGroupGivesNothingBack() throws Exception {
    String groups = "{'groups': ['staff', 'trusted'], 'keep_access_keys': true}";
    api(200, "PUT", "/users/" + ann + "/groups", groups);
    acl(ann);
    bucketPolicy(
        "{'Effect': 'Deny', 'Principal': {'AWS': 'staff'}, %s, 'Condition':"
            + " {'ForAllValues:StringNotEquals': {'aws:groups': 'trusted'}}}");
    assertThat(byToken()).isEqualTo(200);

    group("disable", "trusted");
    assertThat(byToken()).isEqualTo(403);
    group("disable", "staff");
    assertThat(byToken()).isEqualTo(403);
  }

  @Test
  void theKeyThatAnOperatorHasBorrowedEndsWithTheOperator() throws Exception {
    String groups = "{'groups': ['.reseller_admin'], 'keep_access_keys': true}";
    api(200, "PUT", "/users/" + ann + "/groups", groups);
    JsonNode lent =
        JsonMapper.shared()
            .readTree(as(token, 201, "POST", "/account-keys", "{'account': '" + account + "'}"));
    S3Asker borrowed =
        new S3Asker(
            proxy,
            proxy.port(),
            lent.path("access_key_id").asString(),
            lent.path("secret_access_key").asString());
    expect(200, borrowed.ask("GET", "/box/o", ""));

    api(200, "POST", "/users/" + ann + "/disable", "");
    expect(403, borrowed.ask("GET", "/box/o", ""));
    api(200, "POST", "/users/" + ann + "/enable", "");
    expect(200, borrowed.ask("GET", "/box/o", ""));
    api(200, "PUT", "/users/" + ann + "/groups", "{'groups': []}");
    expect(403, borrowed.ask("GET", "/box/o", ""));
  }

  @Test
  void aMemberChangesThePasswordOnlyWithTheOldOneAndCannotGuessIt() throws Exception {
    String change = "{'old': '%s', 'new': '%s'}";
    as(token, 400, "POST", "/password", change.formatted("password", "short"));
    as(token, 400, "POST", "/password", "{'new': 'a new password'}");
    as(token, 403, "POST", "/password", change.formatted("", "a new password"));
    api(409, "POST", "/password", change.formatted("testing", "a new password"));
    assertThat(key.ask("POST", "/api/v1/password", "").statusCode()).isBetween(400, 499);

    as(token, 204, "POST", "/password", change.formatted("password", "a new password"));

    assertThat(List.of(byToken(), logIn(ann, "password"))).containsOnly(401);
    token = proxy.token(ann, "a new password");
    int status = 403;
    for (int i = 0; i < 20 && status == 403; i++) {
      String guess = change.formatted("guess " + i, "of a thief").replace('\'', '"');
      status = proxy.ask("POST", "/api/v1/password", guess, "X-Auth-Token", token).statusCode();
    }
    assertThat(status).isEqualTo(429);
    assertThat(audited(ann).toString())
        .contains("user:ChangePassword")
        .doesNotContain("a new password");
  }

  @Test
  void aKeyWhoseSecretWouldStillLogInIsNotEndedInVain() throws Exception {
    api(200, "POST", "/users/" + ann + "/key", "{'key': '" + SECRET + "'}");
    assertThat(api(409, "DELETE", "/keys/" + keyId, "")).contains("also the password of " + ann);
    api(409, "POST", "/keys/" + keyId + "/disable", "");
    api(400, "DELETE", "/keys/" + keyId + "?force=yes", "");

    api(200, "POST", "/users/" + ann + "/key", "");
    api(204, "DELETE", "/keys/" + keyId, "");

    String made =
        api(
            201,
            "POST",
            "/keys",
            "{'user': '" + ann + "', 'description': 'from MARTLET_ACCESS_KEY'}");
    api(
        204,
        "DELETE",
        "/keys/" + JsonMapper.shared().readTree(made).path("access_key_id").asString(),
        "");
  }
}
