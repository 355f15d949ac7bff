package org.martlet.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.http.server.TrustedProxies;
import org.martlet.common.json.Json;

class ClientEndpointsTest {
  @ParameterizedTest
  @CsvSource({
    ",             false,     ,     ,     , http://h:8080,  http://h:8080",
    ",             true,      , 9000,     , https://h:9000, https://h:8080",
    ",             false, 8443, 9000,     , https://h:8443, https://h:8443",
    "https://f,    false,     , 9000,     , https://f,      https://f",
    "https://f/a/, false,     , 9000,     , http://h:9000,  https://f/a",
    "https://f/a,  false,     ,     , s3.f, https://s3.f,   https://f/a"
  })
  void programsGetAnAddressThatWorks(
      String clientUrl,
      boolean tls,
      Integer httpsPort,
      Integer s3Port,
      String publicHost,
      String s3,
      String swift) {
    ClientEndpoints endpoints =
        new ClientEndpoints(
            port(httpsPort),
            "/in/",
            Optional.of(
                new ClientEndpoints.S3("here", port(s3Port), Optional.ofNullable(publicHost))));
    ConsoleSettings settings =
        new ConsoleSettings(
            TrustedProxies.NONE, Optional.ofNullable(clientUrl), tls, 8080, List.of(), endpoints);
    assertThat(Json.MAPPER.convertValue(endpoints.shown(settings, "h", false), Object.class))
        .isEqualTo(Map.of("s3", s3, "region", "here", "auth", swift + "/in/v1.0"));
  }

  private static OptionalInt port(Integer number) {
    return number == null ? OptionalInt.empty() : OptionalInt.of(number);
  }
}
