package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Rights, errors and audit entries of the operations on a cluster that repeats what it is asked.
class ClusterOperationsIT {
  private static final String USERS =
      """
      [[tempauth.user]]
      account = "op"
      user = "admin"
      key = "testing"
      groups = [".reseller_admin"]
      [[tempauth.user]]
      account = "op"
      user = "reader"
      key = "testing"
      groups = [".reseller_reader"]
      """;
  private static ProxyFixture proxy;

  @BeforeAll
  static void start() throws Exception {
    proxy = new ProxyFixture(USERS);
  }

  @AfterAll
  static void stop() {
    proxy.close();
  }

  private static HttpResponse<String> ask(String user, String method, String path, String body)
      throws Exception {
    String token = user.isEmpty() ? "wrong" : proxy.token(user, "testing");
    proxy.audited.clear();
    return proxy.ask(method, "/api/v1/" + path, body.replace('\'', '"'), "X-Auth-Token", token);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cluster/status                      | 503 | no server answers
          cluster/history                     | 400 | no history
          cluster/log?text=x                  | 200 | events
          cluster/log-levels?server=n1:6200   | 200 | {"n1:6200":"info"}
          cluster/where?path=a/c/100%25%20%3F | 200 | a/c/100% ?
          cluster/machines                    | 400 | no machines
          cluster/layout                      | 400 | no machines
          cluster/disks?machine=m             | 400 | no machines
          cluster/plan?act=drain&machine=m    | 400 | no machines
          cluster/plan?disk=d1                | 400 | A removal needs
          cluster/ring?ring=object            | 400 | no ring object
          jobs                                | 503 | Unavailable
          receivers                           | 503 | no server answers
          usage                               | 200 | count
          usage/accounts                      | 200 | accounts
          """)
  void onlyOperatorsOfBothKindsSeeTheCluster(String path, int status, String text)
      throws Exception {
    assertThat(ask("", "GET", path, "").statusCode()).isEqualTo(401);
    assertThat(ask("test:tester", "GET", path, "").statusCode()).isEqualTo(403);
    for (String user : List.of("op:reader", "op:admin")) {
      HttpResponse<String> seen = ask(user, "GET", path, "");
      assertThat(seen.body()).contains(text);
      assertThat(seen.statusCode()).isEqualTo(status);
      assertThat(proxy.audited).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cluster/log-levels | log:SetLevel | {'server':'n','logger':'a.B','level':'debug'} | 200 | n a.B op:admin
          cluster/ring | ring:Change | {'ring':'object','weights':['1:50','2:0'],'version':7} | 200 | 1:50 2:0
          cluster/ring | ring:Change | {'version':1} | 409 | the ring has changed
          cluster/push-rings | ring:Push | {} | 409 | data still moves
          cluster/resume-replication | replication:Resume | {} | 503 | no server answers op:admin
          cluster/mark | cluster:Mark | {'revision':7,'changes':[]} | 400 | no machines
          cluster/apply | cluster:Apply | {'revision':7,'changes':[]} | 400 | no machines
          jobs/pause | job:Pause | {'name':'expirer'} | 503 | for expirer
          jobs/resume | job:Resume | {'name':'expirer'} | 503 | for expirer
          jobs/rate | job:SetRate | {'name':'expirer','rate':{}} | 400 | give a rate
          """)
  void onlyOperatorsChangeItAndEachAttemptHasOneAuditEntry(
      String path, String action, String body, int status, String text) throws Exception {
    assertThat(ask("", "POST", path, body).statusCode()).isEqualTo(401);
    for (String user : List.of("test:tester", "op:reader", "op:admin")) {
      boolean may = user.equals("op:admin");
      HttpResponse<String> response = ask(user, "POST", path, body);
      assertThat(response.body()).contains(may ? text : "AccessDenied");
      assertThat(response.statusCode()).isEqualTo(may ? status : 403);
      assertThat(proxy.audited)
          .map(entry -> entry.get("user") + " " + entry.get("actions"))
          .containsExactly(user + " [" + action + "]");
    }
  }

  /// A change of the whole machine must not come of a disk whose name cannot be read.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'changes':[]}",
        "{'revision':7}",
        "{'revision':'7','changes':[]}",
        "{'revision':7,'changes':[],'act':'burn','machine':'m'}",
        "{'revision':7,'changes':[],'act':'drop','machine':'m','disc':'d1'}",
        "{'revision':7,'changes':[],'act':'drop','machine':'m','disk':{}}"
      })
  void aConfirmationThatIsNotUnderstoodChangesNothing(String body) throws Exception {
    assertThat(ask("op:admin", "POST", "cluster/apply", body).body())
        .contains("InvalidRequest")
        .doesNotContain("no machines");
  }

  @Test
  void operatorsOfBothKindsSeeTheClusterWhileItsStorageIsDown() throws Exception {
    try (ProxyFixture alone = new ProxyFixture(USERS)) {
      List.of(0, 1, 2).forEach(alone::stop);
      for (String user : List.of("op:admin", "op:reader")) {
        String token = alone.token(user, "testing");
        assertThat(alone.ask("GET", "/api/v1/cluster/log", "", "X-Auth-Token", token).body())
            .contains("\"events\"");
      }
    }
  }
}
