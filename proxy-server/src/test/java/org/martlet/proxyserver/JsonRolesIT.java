package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What members, owners and read-only operators get from the JSON API.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JsonRolesIT {
  private static final String USER =
      "[[tempauth.user]]\naccount = '%s'\nuser = '%s'\nkey = 'testing'\ngroups = ['%s']\n";

  /// No test asks it.
  private static final String PROVIDER =
      """
      [[identity.ldap]]
      name = "corp"
      urls = ["ldaps://directory.invalid"]
      user_base = "dc=corp"
      rule = [{ claims = { sub = "ann" }, account = "test", groups = ["ours"] },
        { claims = { sub = "bob" }, account = "test2", groups = ["theirs"] }]
      """;

  private ProxyFixture proxy;

  @BeforeAll
  void start() throws Exception {
    proxy =
        new ProxyFixture(
            USER.formatted("test", "member", "staff")
                + USER.formatted("ops", "reader", ".reseller_reader")
                + PROVIDER);
  }

  @AfterAll
  void stop() {
    proxy.close();
  }

  private HttpResponse<String> ask(String user, String method, String path, String body)
      throws Exception {
    return proxy.ask(method, "/api/v1/" + path, body, "X-Auth-Token", proxy.token(user, "testing"));
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          GET, users, '', 403, 200
          GET, users?of=test, '', 200, 200
          GET, users?of=test2, '', 403, 200
          GET, users?of=test&of=test2:tester2, '', 403, 200
          POST, users?of=test, {"user": "test2:new"}, 403, 403
          DELETE, users/test2:tester2?of=test, '', 403, 403
          GET, policies/readonly?account=test2, '', 403, 200
          POST, policies/readonly/attach?account=test2, {"groups": ["a"]}, 403, 403
          POST, identity/check, {"user": "test:member"}, 403, 403
          POST, identity/revoke, {"subject": "test:ann@corp"}, 403, 403
          GET, encryption, '', 403, 409
          GET, encryption/check, '', 403, 409
          POST, encryption/backup, '', 403, 403
          POST, encryption/rewrap, '', 403, 403
          POST, encryption/rotate, {"account": "AUTH_test"}, 403, 403
          POST, encryption/erase, {"account": "AUTH_test"}, 403, 403
          POST, encryption/restore, '', 403, 403
          GET, audit, '', 403, 200
          GET, audit?kind=all, '', 403, 400
          DELETE, audit, '', 403, 405
          """)
  void eachRoleGetsOnlyItsPart(String method, String path, String body, int owner, int reader)
      throws Exception {
    List<Integer> statuses = new ArrayList<>();
    for (String user : List.of("test:member", "test:tester", "ops:reader")) {
      statuses.add(ask(user, method, path, body).statusCode());
    }
    assertThat(statuses).containsExactly(403, owner, reader);
    assertThat(proxy.ask(method, "/api/v1/" + path, body).statusCode()).isEqualTo(401);
  }

  @Test
  void anOwnerLearnsNothingOfOtherAccounts() throws Exception {
    assertThat(ask("test:tester", "GET", "users?of=test", "").body())
        .contains("test:member", "staff")
        .doesNotContain("test2", "ops", "testing");
    assertThat(ask("test:tester", "GET", "identity", "").body())
        .contains("ours")
        .doesNotContain("theirs", "claims");
    assertThat(ask("test:member", "GET", "identity", "").body()).doesNotContain("corp");
    assertThat(ask("ops:reader", "GET", "identity", "").body()).contains("theirs", "claims");
  }
}
