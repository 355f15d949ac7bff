package org.martlet.proxyserver.auth.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Body;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.auth.PasswordGuesses;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.Requests;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Timeout(20)
class KeyRequestsTest {
  private static final String KEYS = "/api/v1/keys";

  private final KeysFixture fixture = new KeysFixture();
  private final Filter.Next api = fixture.api();

  private Response ask(String login, String method, String target, String body) throws Exception {
    Response token =
        fixture
            .auth
            .endpoint(
                (name, password) -> Optional.empty(),
                new PasswordGuesses(InstantSource.system(), new Random(1)))
            .handle(
                Requests.of(
                    "GET",
                    "/auth/v1.0",
                    "X-Auth-User",
                    login,
                    "X-Auth-Key",
                    "key of " + login.substring(login.indexOf(':') + 1),
                    "Host",
                    "h"),
                request -> Response.empty(500));
    RequestContext request =
        Requests.of(
            method,
            target,
            Body.of(body.getBytes(StandardCharsets.UTF_8)),
            "X-Auth-Token",
            token.headers().getOr("X-Auth-Token", ""));
    return api.handle(request);
  }

  private static JsonNode json(Response response) {
    return JsonMapper.shared().readTree(Requests.text(response));
  }

  @Test
  void aKeyIsMadeListedAndRevoked() throws Exception {
    Response created =
        ask(
            "test:tester",
            "POST",
            KEYS,
            """
            {"user": "test:tester3", "description": "laptop", "read_only": true,
             "expires": "2026-12-31T01:00:00+01:00"}
            """);
    assertThat(created.status()).isEqualTo(201);
    assertThat(created.headers().get("Cache-Control")).isEqualTo("no-store");
    JsonNode made = json(created);
    assertThat(made.path("secret_access_key").asString("")).hasSize(40);
    assertThat(made.path("expires").asString("")).isEqualTo("2026-12-31T00:00:00Z");
    String id = made.path("access_key_id").asString("");

    JsonNode listed = json(ask("test:tester3", "GET", KEYS, "")).path("keys").get(0);
    assertThat(listed.path("access_key_id").asString("")).isEqualTo(id);
    assertThat(listed.path("description").asString("")).isEqualTo("laptop");
    assertThat(listed.path("read_only").asBoolean(false)).isTrue();
    assertThat(listed.has("secret_access_key")).isFalse();
    assertThat(json(ask("test:tester", "GET", KEYS, "")).path("keys")).isEmpty();
    assertThat(json(ask("test:tester", "GET", KEYS + "?of=test&limit=1", "")).has("next")).isTrue();

    assertThat(ask("test:tester3", "DELETE", KEYS + "/" + id, "").status()).isEqualTo(204);
    assertThat(json(ask("test:tester3", "GET", KEYS, "")).path("keys")).isEmpty();
  }

  @Test
  void everythingMayBeLeftOut() throws Exception {
    JsonNode made = json(ask("test:tester3", "POST", KEYS, ""));
    assertThat(made.path("user").asString("")).isEqualTo("test:tester3");
    assertThat(made.path("expires").isNull()).isTrue();
    assertThat(made.path("read_only").asBoolean(true)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{",
        "[]",
        "1",
        "{\"readonly\": true}",
        "{\"read_only\": \"yes\"}",
        "{\"user\": 1}",
        "{\"expires\": \"tomorrow\"}",
        "{\"expires\": \"2020-01-01T00:00:00Z\"}",
        "{\"user\": \"test\"}"
      })
  void whatMakesNoSenseIsRefused(String body) {
    assertThatThrownBy(() -> ask("test:tester", "POST", KEYS, body))
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.status()).isEqualTo(400));
    assertThat(fixture.stored.all).isEmpty();
  }

  @Test
  void onlyWhoHasATokenIsAnswered() throws Exception {
    for (String method : new String[] {"GET", "POST"}) {
      assertThatThrownBy(() -> api.handle(Requests.of(method, KEYS)))
          .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.status()).isEqualTo(401));
    }
  }

  @Test
  void longBodiesAreNotRead() {
    assertThatThrownBy(() -> ask("test:tester", "POST", KEYS, " ".repeat(70_000)))
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.status()).isEqualTo(413));
  }

  @Test
  void anOutageIsToldAsOne() {
    fixture.stored.isDown = true;
    assertThatThrownBy(() -> ask("test:tester", "POST", KEYS, ""))
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.status()).isEqualTo(503));
  }
}
