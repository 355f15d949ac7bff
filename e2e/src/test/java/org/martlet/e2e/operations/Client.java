package org.martlet.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The operator of `docs/run/install.md` as a client of Swift's API.
final class Client {
  private static final Pattern KEY = Pattern.compile("^ +key +(\\S+)$", Pattern.MULTILINE);

  /// Logs in at the machine's own proxy, with the authority of its own home.
  private static final String SESSION =
      """
      export CURL_CA_BUNDLE=/var/lib/martlet/tls/ca.pem
      host=$(hostname -I | cut -d ' ' -f 1)
      key='%s'
      token=$(curl -fsS -D - -H 'X-Auth-User: main:admin' -H "X-Auth-Key: $key" \\
        https://$host:8080/auth/v1.0 | tr -d '\\r' | sed -n 's/^X-Auth-Token: //Ip')
      swift() { curl -fsS --fail-early -H "X-Auth-Token: $token" "${@:2}" "https://$host:8080/v1/AUTH_main/$1"; }
      """;

  private Client() {}

  /// Commands that set `$host`, `$key` and `$token`, and define `swift PATH [OPTION...]`.
  ///
  /// @param printed by `martlet cluster init`
  static String session(String printed) {
    Matcher key = KEY.matcher(printed);
    assertThat(key.find()).as("init shows the operator's key").isTrue();
    return SESSION.formatted(key.group(1));
  }
}
