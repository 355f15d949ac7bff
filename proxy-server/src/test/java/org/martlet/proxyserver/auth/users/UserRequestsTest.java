package org.martlet.proxyserver.auth.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.proxyserver.auth.users.UsersFixture.USERS;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.PercentCoding;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.AccessKeys.Wanted;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Requests;
import tools.jackson.databind.JsonNode;

@Timeout(20)
class UserRequestsTest {
  private final UsersFixture cluster = new UsersFixture();
  private final UsersFixture.Proxy one = cluster.new Proxy(1);
  private final UsersFixture.Proxy two = cluster.new Proxy(2);

  private static void refused(int status, String text, ThrowingCallable asked) {
    assertThatThrownBy(asked)
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.status()).isEqualTo(status))
        .hasMessageContaining(text);
  }

  @Test
  void aUserIsAddedListedChangedAndRemoved() throws Exception {
    JsonNode made =
        one.json("POST", USERS, "{\"user\": \"test:ann\", \"groups\": [\"staff\", \".admin\"]}");
    String key = made.path("key").asString("");
    assertThat(key).matches("[A-Za-z0-9]{40}");
    assertThat(two.logIn("test:ann", key).headers().get("X-Storage-Url"))
        .isEqualTo("http://h/v1/AUTH_test");

    JsonNode listed = two.json("GET", USERS + "?of=test", "").path("users").get(0);
    assertThat(listed.path("user").asString("")).isEqualTo("test:ann");
    assertThat(listed.path("groups").toString()).isEqualTo("[\".admin\",\"staff\"]");
    assertThat(listed.path("valid").asBoolean(false)).isTrue();
    assertThat(listed.has("key")).isFalse();

    assertThat(one.ask("PUT", USERS + "/test:ann/groups", "{\"groups\": []}").status())
        .isEqualTo(200);
    assertThat(one.auth.user("test:ann").orElseThrow().identity().groups())
        .containsExactlyInAnyOrder("test", "test:ann");

    String next = one.json("POST", USERS + "/test%3Aann/key", "").path("key").asString("");
    assertThat(next).hasSize(40).isNotEqualTo(key);
    refused(401, "", () -> one.logIn("test:ann", key));
    assertThat(one.logIn("test:ann", next).status()).isEqualTo(200);

    assertThat(one.ask("DELETE", USERS + "/test:ann", "").status()).isEqualTo(204);
    refused(401, "", () -> one.logIn("test:ann", next));
    assertThat(one.json("GET", USERS, "").path("users")).isEmpty();
    refused(404, "no user test:ann", () -> one.ask("DELETE", USERS + "/test:ann", ""));
  }

  @Test
  void groupsThatGiveNoRightsGetAWarning() throws Exception {
    JsonNode made = one.json("POST", USERS, "{\"user\": \"a:b\", \"groups\": [\"admin\"]}");
    assertThat(made.path("warnings").toString()).contains(".admin");
    String groups = USERS + "/a:b/groups";
    assertThat(one.json("PUT", groups, "{\"groups\": [\".Admin\"]}").path("warnings")).hasSize(1);
    assertThat(one.json("PUT", groups, "{\"groups\": [\".admin\"]}").has("warnings")).isFalse();
  }

  @Test
  void anOperatorMayChooseTheKeyWhichIsThenNotShown() throws Exception {
    JsonNode made = one.json("POST", USERS, "{\"user\": \"a:b\", \"key\": \"correct horse\"}");
    assertThat(made.has("key")).isFalse();
    assertThat(one.logIn("a:b", "correct horse").status()).isEqualTo(200);
    assertThat(one.json("POST", USERS + "/a:b/key", "{\"key\": \"another one\"}").has("key"))
        .isFalse();
    assertThat(one.logIn("a:b", "another one").status()).isEqualTo(200);
    for (String key : new String[] {"short", " with a space", "two\\nlines", "x".repeat(257)}) {
      refused(
          400,
          "A key must have",
          () -> one.ask("POST", USERS, "{\"user\": \"a:c\", \"key\": \"" + key + "\"}"));
    }
  }

  @Test
  void onEveryProxyARemovedUserAndAnOldKeyEndWithinTheSameTimeAsAccessKeys() throws Exception {
    String key = one.add("test:ann", "");
    String token = two.token("test:ann", key);
    one.ask("POST", USERS + "/test:ann/key", "{\"key\": \"the next key\"}");
    cluster.now = cluster.now.plusSeconds(10);
    refused(401, "", () -> two.ask(token, "GET", USERS, ""));
    refused(401, "", () -> two.logIn("test:ann", key));
    String next = two.token("test:ann", "the next key");
    refused(403, ".reseller_admin", () -> two.ask(next, "GET", USERS, ""));
    one.ask("DELETE", USERS + "/test:ann", "");
    cluster.now = cluster.now.plusSeconds(10);
    refused(401, "", () -> two.ask(next, "GET", USERS, ""));
    refused(401, "", () -> two.logIn("test:ann", "the next key"));
  }

  @Test
  void aNewUserAndANewKeyWorkAtOnceWhereTheOldOneWasJustUsed() throws Exception {
    refused(401, "", () -> two.logIn("test:ann", "not there yet"));
    String key = one.add("test:ann", "");
    assertThat(two.logIn("test:ann", key).status()).isEqualTo(200);
    String next = one.json("POST", USERS + "/test:ann/key", "").path("key").asString("");
    assertThat(two.logIn("test:ann", next).status()).isEqualTo(200);
    String third = one.json("POST", USERS + "/test:ann/key", "").path("key").asString("");
    String token = one.token("test:ann", third);
    refused(403, ".reseller_admin", () -> two.ask(token, "GET", USERS, ""));
  }

  @Test
  void newGroupsGiveNoRightsToAccessKeysUnlessTheOperatorSaysSo() throws Exception {
    one.add("test:ann", "\"staff\"");
    one.accessKeys.create(
        one.auth.principal(one.auth.user("test:tester").orElseThrow().identity()),
        new Wanted("test:tester", "", Optional.empty(), false));
    String path = USERS + "/test:ann/groups";
    assertThat(one.ask("PUT", path, "{\"groups\": [\"staff\", \"a\"]}").status()).isEqualTo(200);
    one.accessKeys.create(
        one.auth.principal(one.auth.user("test:ann").orElseThrow().identity()),
        new Wanted("test:ann", "", Optional.empty(), false));
    String more = "{\"groups\": [\".reseller_admin\"]";
    refused(409, "keep_access_keys", () -> one.ask("PUT", path, more + "}"));
    assertThat(one.ask("PUT", path, "{\"groups\": [\"a\"]}").status()).isEqualTo(200);
    assertThat(one.ask("PUT", path, more + ", \"keep_access_keys\": true}").status())
        .isEqualTo(200);
  }

  @Test
  void noUserIsMadeWhoseAccountIsAGroupThatOwnsAnother() {
    for (String login : new String[] {"AUTH_test:ann", ".reseller_admin:ann"}) {
      refused(
          400, "without the prefix", () -> one.ask("POST", USERS, "{\"user\": \"" + login + "\"}"));
    }
  }

  @Test
  void anOutageEndsNobodyWhoWasThere() throws Exception {
    String key = one.add("test:ann", "");
    String token = one.token("test:ann", key);
    cluster.users.isDown = true;
    cluster.now = cluster.now.plus(Duration.ofMinutes(50));
    assertThat(one.logIn("test:ann", key).status()).isEqualTo(200);
    refused(403, "", () -> one.ask(token, "GET", USERS, ""));
    refused(503, "try again", () -> two.logIn("test:ann", key));
    refused(503, "try again", () -> one.ask("GET", USERS, ""));
  }

  @Test
  void theAccessKeysOfAUserEndWithTheUser() throws Exception {
    String login = one.add("test:ann", "");
    AccessKeys.Made key =
        one.accessKeys.create(
            one.auth.principal(one.auth.user("test:ann").orElseThrow().identity()),
            new Wanted("test:ann", "", Optional.empty(), false));
    assertThat(two.accessKeys.find(key.key().id())).isPresent();
    one.ask("POST", USERS + "/test:ann/key", "");
    assertThat(one.accessKeys.find(key.key().id())).isPresent();
    one.ask("DELETE", USERS + "/test:ann", "");
    assertThat(one.accessKeys.find(key.key().id())).isEmpty();
    assertThat(cluster.keys.all.keySet()).singleElement().asString().contains("/REVOKED/");
    one.add("test:ann", "");
    cluster.now = cluster.now.plusSeconds(10);
    assertThat(two.accessKeys.find(key.key().id())).isEmpty();
    assertThat(login).isNotEmpty();
  }

  @Test
  void whoeverComesBackGetsOldAccessKeysOnlyIfTheOperatorSaysSo() throws Exception {
    String key = one.add("test:ann", "");
    one.accessKeys.create(
        one.auth.principal(one.auth.logIn("test:ann", key).orElseThrow().identity()),
        new Wanted("test:ann", "", Optional.empty(), false));
    refused(409, "There is a user", () -> one.ask("POST", USERS, "{\"user\": \"test:ann\"}"));
    one.stored.remove("test:ann");
    refused(409, "access keys", () -> one.ask("POST", USERS, "{\"user\": \"test:ann\"}"));
    assertThat(
            one.ask("POST", USERS, "{\"user\": \"test:ann\", \"keep_access_keys\": true}").status())
        .isEqualTo(201);
    assertThat(cluster.keys.all).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({
    "POST, '', '{\"user\": \"test:tester\"}'",
    "DELETE, /test:tester, ''",
    "PUT, /test:tester/groups, '{\"groups\": []}'",
    "POST, /test:tester/key, ''"
  })
  void usersOfTheConfigurationAreChangedThere(String method, String path, String body) {
    refused(409, "proxy-server.toml", () -> one.ask(method, USERS + path, body));
    assertThat(cluster.users.all).isEmpty();
  }

  @Test
  void aStoredUserWhomTheConfigurationHasTooCanBeRemovedFromTheCluster() throws Exception {
    one.stored.add(
        "test:tester",
        List.of(".reseller_admin"),
        new StoredUsers.Password(Optional.empty(), false),
        false);
    assertThat(one.ask("DELETE", USERS + "/test:tester", "").status()).isEqualTo(204);
    assertThat(cluster.users.all).isEmpty();
    refused(409, "proxy-server.toml", () -> one.ask("DELETE", USERS + "/test:tester", ""));
    assertThat(one.logIn("test:tester", "testing").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "[]",
        "{",
        "{\"name\": \"a:b\"}",
        "{\"user\": \"a\"}",
        "{\"user\": \":b\"}",
        "{\"user\": \"a:\"}",
        "{\"user\": \"a/b:c\"}",
        "{\"user\": \"a:b\\nc\"}",
        "{\"user\": 1}",
        "{\"user\": \"a:b\", \"groups\": \".admin\"}",
        "{\"user\": \"a:b\", \"groups\": [1]}",
        "{\"user\": \"a:b\", \"groups\": [\"\"]}",
        "{\"user\": \"a:b\", \"groups\": [\"x\\ny\"]}",
        "{\"user\": \"a:b\", \"keep_access_keys\": \"yes\"}"
      })
  void whatMakesNoSenseIsRefused(String body) {
    refused(400, "", () -> one.ask("POST", USERS, body));
    assertThat(cluster.users.all).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /a:b, 404",
    "PUT, /a:b, 405",
    "GET, /a:b/groups, 405",
    "PUT, /a:b/key, 405",
    "PUT, '', 405",
    "GET, /a:b/c, 404",
    "GET, /a:b/key/d, 404",
    // An account alone must never mean all its users.
    "DELETE, /a, 404",
    "DELETE, /a:, 404",
    "DELETE, /%ff, 404",
    "PUT, /a:b/groups, 400",
    "POST, /a:b/key, 404",
  })
  void otherRequestsAreRefused(String method, String path, int status) {
    refused(status, "", () -> one.ask(method, USERS + path, ""));
  }

  @Test
  void onlyOperatorsManageTheUsersOfOtherAccounts() throws Exception {
    String admin = one.token("test:tester", "testing");
    for (String method : new String[] {"GET", "POST"}) {
      refused(403, "Only", () -> one.ask(admin, method, USERS, "{\"user\": \"a:b\"}"));
      refused(401, "", () -> one.api.handle(Requests.of(method, USERS)));
    }
    refused(403, "Only", () -> one.ask(admin, "DELETE", USERS + "/a:b", ""));
    String other = one.token("x:ops", one.add("x:ops", "\".reseller_admin\""));
    assertThat(one.ask(other, "GET", USERS, "").status()).isEqualTo(200);
  }

  @Test
  void listsGoOnWhereTheyEnded() throws Exception {
    for (String login : new String[] {"b:2", "a:1", "b:1 x"}) {
      one.add(login, "");
    }
    JsonNode first = one.json("GET", USERS + "?limit=2", "");
    assertThat(first.path("users")).hasSize(2);
    JsonNode rest =
        one.json(
            "GET",
            USERS + "?limit=2&after=" + PercentCoding.encode(first.path("next").asString("")),
            "");
    assertThat(rest.path("users").get(0).path("user").asString("")).isEqualTo("b:2");
    assertThat(rest.has("next")).isFalse();
    assertThat(one.json("GET", USERS + "?of=b:2", "").path("users")).hasSize(1);
    assertThat(one.json("GET", USERS + "?of=b:3", "").path("users")).isEmpty();
  }

  @Test
  void ofTwoCreationsAtOnceOneSucceeds() throws Exception {
    String key = one.add("test:ann", "");
    byte[] rival = cluster.users.all.remove("test/ann");
    cluster.users.beforeReplacing = () -> cluster.users.all.put("test/ann", rival);
    refused(409, "already", () -> two.add("test:ann", ""));
    assertThat(two.logIn("test:ann", key).status()).isEqualTo(200);
  }

  @Test
  void aPasswordThatAnOwnerKnowsGetsNoClusterGroupByAccident() throws Exception {
    one.ask(
        one.token("test:tester", "testing"),
        "POST",
        USERS,
        "{\"user\": \"test:ann\", \"key\": \"password\"}");
    one.ask(
        one.token("test:ann", "password"),
        "POST",
        "/api/v1/password",
        "{\"old\": \"password\", \"new\": \"another one\"}");
    String operator = "{\"groups\": [\".reseller_admin\"]}";
    refused(
        409,
        "Reset the password first",
        () -> one.ask("PUT", USERS + "/test:ann/groups", operator));
    one.ask("POST", USERS + "/test:ann/key", "");
    assertThat(one.ask("PUT", USERS + "/test:ann/groups", operator).status()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ann@corp", ".operator", "*", "a:b", "a,b", "a b"})
  void anOwnerGivesNoNameThatMeansSomebodyElse(String name) throws Exception {
    String owner = one.token("test:tester", "testing");
    refused(400, "", () -> one.ask(owner, "POST", USERS, "{\"user\": \"test:" + name + "\"}"));
  }

  @Test
  void theKeysOfAnOwnersUserGainNothingFromTheConfiguration() throws Exception {
    String id = one.json("POST", "/api/v1/keys", "").path("access_key_id").asString();
    one.stored.add("ops:boss", List.of(), new StoredUsers.Password(Optional.empty(), true), false);
    assertThat(two.accessKeys.find(id)).isEmpty();
    one.ask("DELETE", USERS + "/ops:boss", "");
    assertThat(two.accessKeys.find(id)).isEmpty();
  }

  @Test
  void aKeyWhoseSecretLogsInIsNotChangedInVain() throws Exception {
    String password = one.add("test:ann", "");
    for (String id : List.of("ann", "robot")) {
      one.ask(
          "PUT",
          "/api/v1/keys/" + id,
          "{\"user\": \"test:ann\", \"secret_access_key\": \"" + password + "\"}");
    }
    String change = "{\"secret_access_key\": \"another one\"}";
    refused(409, "password first", () -> one.ask("POST", "/api/v1/keys/robot", change));
    assertThat(one.json("POST", USERS + "/test:ann/key", "").path("warnings").toString())
        .contains("ann now has this password");
    assertThat(one.ask("POST", "/api/v1/keys/robot", change).status()).isEqualTo(200);
    refused(409, "follows that password", () -> one.ask("POST", "/api/v1/keys/ann", change));
  }
}
