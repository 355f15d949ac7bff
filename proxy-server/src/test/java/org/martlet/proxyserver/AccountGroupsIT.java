package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.martlet.storageservice.policy.AccountNumber;

/// What the groups, inline policies and keys that an owner makes allow, at a proxy in this process.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AccountGroupsIT {
  private static final String DENY =
      "{'Statement':{'Effect':'Deny','Action':'s3:*','Resource':'*'}}";

  private ProxyFixture proxy;
  private String owner;
  private String stranger;

  @BeforeAll
  void start() throws Exception {
    proxy =
        new ProxyFixture(
            "[[tempauth.user]]\naccount = 'ops'\nuser = 'root'\nkey = 'root'\ngroups = ['.reseller_admin']\n");
    owner = proxy.token("test:tester", "testing");
    stranger = proxy.token("test2:tester2", "testing2");
    proxy.ask("PUT", "/v1/AUTH_test/c", "", "X-Auth-Token", owner, "X-Container-Read", "staff");
    proxy.ask(
        "PUT",
        "/v1/AUTH_test2/c",
        "",
        "X-Auth-Token",
        stranger,
        "X-Container-Read",
        "staff,test2,test:bob");
  }

  @AfterAll
  void stop() {
    proxy.close();
  }

  private String ask(String token, String line, String json) throws Exception {
    var response =
        proxy.ask(
            line.split(" ")[0],
            "/api/v1/" + line.split(" ")[1],
            json.replace('\'', '"'),
            "X-Auth-Token",
            token);
    return response.statusCode() + " " + response.body().replace('"', '\'');
  }

  private void ok(String line, String json) throws Exception {
    assertThat(ask(owner, line, json)).startsWith("20");
  }

  private String member(String login) throws Exception {
    ok("POST users", "{'user':'" + login + "','key':'password'}");
    return proxy.token(login, "password");
  }

  private boolean lists(String token, String account) throws Exception {
    return proxy.ask("GET", "/v1/AUTH_" + account + "/c", "", "X-Auth-Token", token).statusCode()
        < 300;
  }

  @Test
  void aGroupGrantsOnlyInItsAccountAndWhileItIsEnabled() throws Exception {
    String ann = member("test:ann");
    assertThat(lists(ann, "test")).isFalse();
    ok("PUT groups/staff/members/test:ann", "");
    ok("PUT groups/test2/members/test:ann", "");
    assertThat(lists(ann, "test")).isTrue();
    assertThat(lists(ann, "test2")).isFalse();

    ok("POST policies/readonly/attach", "{'groups':['staff']}");
    ask(proxy.token("ops:root", "root"), "POST groups/staff/disable?account=test", "");
    assertThat(ask(owner, "POST groups/staff/enable", "")).startsWith("403");
    assertThat(lists(ann, "test")).isFalse();

    assertThat(ask(owner, "DELETE groups/staff", "")).contains("InUse");
    ok("DELETE users/test:ann", "");
    assertThat(ask(owner, "GET groups/staff", "")).contains("'members':[]");
    ok("DELETE groups/staff", "");
    assertThat(ask(owner, "GET groups/staff", "")).contains("NoSuchGroup");
  }

  @Test
  void aGroupDeniesInAllAccountsAndNobodyJoinsItsDeny() throws Exception {
    String bob = member("test:bob");
    ok("PUT groups/banned/members/test:bob", "");
    assertThat(lists(bob, "test2")).isTrue();
    ok("PUT groups/banned/policies/no", DENY);
    assertThat(lists(bob, "test2")).isFalse();
    assertThat(ask(owner, "PUT groups/banned/members/test:tester", "")).startsWith("409");
    ok("DELETE groups/banned/policies/no", "");
    assertThat(lists(bob, "test2")).isTrue();
  }

  @Test
  void aChosenIdStaysWithItsFirstUserAndALimitEndsTheMark() throws Exception {
    String key = "{'secret_access_key':'a secret key','admin':true}";
    assertThat(ask(owner, "PUT keys/app", key)).contains("'admin':true");
    assertThat(ask(stranger, "PUT keys/app", key))
        .contains("AlreadyExists")
        .doesNotContain("test:");
    assertThat(ask(stranger, "POST keys/app", key)).contains("NoSuchKey");
    assertThat(ask(stranger, "PUT keys/" + "a".repeat(32), key)).startsWith("400");
    ok("POST keys/app", "{'expires':'2099-01-01T00:00:00Z'}");
    assertThat(ask(owner, "GET keys/app", "")).contains("2099").doesNotContain("admin");
    assertThat(ask(owner, "POST keys/app", "{'admin':true}")).startsWith("400");
  }

  @Test
  void theAccountsNumberCountsAsExpectedOwnerAndInTheLimitsOfKeysAndSessions() throws Exception {
    String number = AccountNumber.of("test");
    S3Asker s3 = new S3Asker(proxy, proxy.port(), "test:tester", "testing");
    assertThat(s3.ask("PUT", "/box", "", "x-amz-expected-bucket-owner", number).statusCode())
        .isEqualTo(200);
    assertThat(s3.ask("PUT", "/box/o", "", "x-amz-expected-bucket-owner", number).statusCode())
        .isEqualTo(200);
    assertThat(
            s3.ask("GET", "/box/o", "", "x-amz-expected-bucket-owner", AccountNumber.of("test2"))
                .statusCode())
        .isEqualTo(403);

    String policy =
        "{'Statement':[{'Effect':'Allow','Action':'s3:*','Resource':'*'},{'Effect':'Deny','Action':'s3:PutObject','Resource':'*','Condition':{'StringEquals':{'aws:PrincipalAccount':'"
            + number
            + "'}}}]}";
    ok(
        "PUT keys/numbered",
        "{'secret_access_key':'a secret key','policy':'" + policy.replace("'", "\\'") + "'}");
    assertThat(proxy.storage)
        .anySatisfy(
            server ->
                assertThat(server.stored.get("/.users/keys/id/numbered"))
                    .isNotNull()
                    .satisfies(
                        key -> assertThat(key.body()).asString().startsWith("{\"version\":4,")));
    onlyReads("numbered", "a secret key");
    try (HttpClient http = HttpClient.newHttpClient()) {
      String xml =
          new AdminSender(proxy, "test:tester", "testing", "")
              .send(http, "sts POST / Version=2011-06-15&Action=AssumeRole&Policy=" + policy)
              .body();
      UnaryOperator<String> field = name -> xml.split("</?" + name + ">")[1];
      onlyReads(
          field.apply("AccessKeyId"),
          field.apply("SecretAccessKey"),
          "x-amz-security-token",
          field.apply("SessionToken"));
    }
  }

  private void onlyReads(String id, String secret, String... headers) throws Exception {
    S3Asker s3 = new S3Asker(proxy, proxy.port(), id, secret);
    assertThat(s3.ask("GET", "/box/o", "", headers).statusCode()).isEqualTo(200);
    assertThat(s3.ask("PUT", "/box/o", "", headers).statusCode()).isEqualTo(403);
  }
}
