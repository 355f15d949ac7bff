package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JsonErrorsIT {
  private ProxyFixture proxy;
  private String operator;

  @BeforeAll
  void start() throws Exception {
    proxy =
        new ProxyFixture(
            "[[tempauth.user]]\naccount = 'ops'\nuser = 'root'\nkey = 'k'\ngroups = ['.reseller_admin']");
    operator = proxy.token("ops:root", "k");
  }

  @AfterAll
  void stop() {
    proxy.close();
  }

  @ParameterizedTest
  @CsvSource({
    "true, GET, /users/a:b/groups, 405, only PUT",
    "true, PUT, /keys, 405, 'only GET, POST'",
    "true, GET, /status, 404, nothing at this path",
    "false, GET, /status, 404, nothing at this path",
    "true, GET, '', 404, nothing at this path",
    "true, GET, /access/other, 404, nothing at this path",
    "false, GET, /policies, 401, X-Auth-Token"
  })
  void errorsAreOneLineOfText(boolean hasToken, String method, String path, int status, String text)
      throws Exception {
    String[] headers = hasToken ? new String[] {"X-Auth-Token", operator} : new String[0];
    HttpResponse<String> error = proxy.ask(method, "/api/v1" + path, "", headers);
    assertThat(error.statusCode()).isEqualTo(status);
    assertThat(error.headers().firstValue("Content-Type").orElseThrow()).startsWith("text/plain");
    assertThat(error.body()).contains(text).hasLineCount(1);
  }
}
