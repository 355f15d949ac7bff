package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.user.ProxyClient.Call;
import org.martlet.cli.user.UserApi;
import org.martlet.common.audit.AuditLog;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.server.TrustedProxies;
import org.martlet.common.json.Json;
import org.martlet.console.ClientEndpoints;
import org.martlet.console.Console;
import org.martlet.console.ConsoleSettings;
import org.martlet.launcher.change.TestMachine;
import org.martlet.proxyserver.ProxyServer;

/// When the console's share links and cookies end, on a real machine. Each request reaches a new
/// console, so only the cluster can remember anything.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleCredentialsIT {
  private static final String PASSWORD = "long enough";
  private static final List<String> OWNER = List.of(".admin");
  private static final String OBJECT = "/v1/AUTH_team/c/o";
  private static final String CLIENT_URL = "http://localhost:8080";

  private TestMachine machine;
  private UserApi api;

  @BeforeAll
  void start(@TempDir Path root) throws Exception {
    machine = TestMachine.first(root, 1, toml -> toml.set("listen", "drain_grace", "0 s"));
    api = UserApi.asCluster(machine.home.clusterFile());
    api.createUser("team:boss", OWNER, Optional.of(PASSWORD));
    String token =
        api.proxy()
            .send(
                new Call("GET", "/auth/v1.0")
                    .with("X-Auth-User", "team:boss")
                    .with("X-Auth-Key", PASSWORD))
            .headers()
            .firstValue("X-Auth-Token")
            .orElseThrow();
    api.proxy().send(new Call("PUT", "/v1/AUTH_team/c").with("X-Auth-Token", token));
    api.proxy().send(new Call("PUT", OBJECT).with("X-Auth-Token", token));
  }

  @AfterAll
  void stop() {
    api.close();
    machine.close();
  }

  private Response post(String action, Map<String, ?> content, String... headers) {
    ProxyServer proxy = machine.proxy();
    Console console =
        new Console(
            new ConsoleSettings(
                TrustedProxies.NONE,
                Optional.empty(),
                false,
                8080,
                List.of(),
                new ClientEndpoints(OptionalInt.empty(), "/auth/", Optional.empty())),
            proxy.api(),
            ConsoleUsers.of(proxy, machine.cluster().sealingKeys()),
            machine.cluster().secret(),
            new Console.Environment(InstantSource.system(), Runnable::run, AuditLog.NONE));
    Request request =
        new Request(
            "POST",
            "/api/" + action,
            Headers.of(headers).add("X-Martlet-Console", "1").add("Host", "localhost"),
            Body.of(Json.bytes(content)));
    Response response =
        console.handle(new ConsoleRig.Sent(request, new InetSocketAddress("127.0.0.1", 1))).join();
    assertThat(response.status()).as(action).isEqualTo(200);
    return response;
  }

  private static String field(Response response, String name) {
    String text = new String(Bodies.readAll(response.body(), 1 << 20).join(), UTF_8);
    return Json.MAPPER.readTree(text).path(name).asString("");
  }

  private Response signIn(String login) {
    return post("session/start", Map.of("user", login, "key", PASSWORD));
  }

  private String linkOf(String login) {
    Map<String, ?> wanted = Map.of("path", OBJECT, "until", Instant.now().getEpochSecond() + 3600);
    String url = field(post("links", wanted, "X-Auth-Token", field(signIn(login), "token")), "url");
    String link = url.substring(CLIENT_URL.length());
    assertThat(status(link)).isEqualTo(200);
    return link;
  }

  private int status(String link) {
    return api.proxy().send(new Call("GET", link)).statusCode();
  }

  @Test
  void aLinkEndsWithItsUserAndNoOtherLinkDoes() throws Exception {
    api.createUser("team:ann", OWNER, Optional.of(PASSWORD));
    String link = linkOf("team:ann");
    String other = linkOf("team:boss");

    api.setUserDisabled("team:ann", true);
    assertThat(status(link)).isEqualTo(401);
    api.setUserDisabled("team:ann", false);
    assertThat(status(link)).isEqualTo(200);

    api.removeUser("team:ann", false);
    assertThat(status(link)).isEqualTo(401);
    String author = "&temp_url_user=[^&]*";
    assertThat(status(link.replaceFirst(author, ""))).isEqualTo(401);
    assertThat(status(link.replaceFirst(author, other.replaceFirst(".*(" + author + ").*", "$1"))))
        .isEqualTo(401);
    api.createUser("team:ann", OWNER, Optional.of(PASSWORD));
    assertThat(status(link)).as("with a new user of that name").isEqualTo(401);
    assertThat(status(other)).isEqualTo(200);
  }

  @Test
  void aLinkEndsWithTheOwnershipOrThePasswordOfItsUser() throws Exception {
    api.createUser("team:bob", OWNER, Optional.of(PASSWORD));
    String link = linkOf("team:bob");

    api.changeGroups("team:bob", List.of(), true);
    assertThat(status(link)).isEqualTo(401);
    api.changeGroups("team:bob", List.of(".admin", "staff"), true);
    assertThat(status(link)).isEqualTo(200);
    api.setKey("team:bob", "another password");
    assertThat(status(link)).isEqualTo(401);
  }

  private String resumed(String cookie) {
    return field(post("session/resume", Map.of(), "Cookie", cookie), "user");
  }

  @Test
  void signingOutEndsEveryCopyOfTheCookieAndNoOtherSession() {
    String cookie = signIn("team:boss").headers().getOr("Set-Cookie", "").split(";")[0];
    String other = signIn("team:boss").headers().getOr("Set-Cookie", "").split(";")[0];
    assertThat(resumed(cookie)).isEqualTo("team:boss");

    post("session/end", Map.of(), "Cookie", cookie);

    assertThat(List.of(cookie, cookie + "=", cookie + "=="))
        .allSatisfy(copy -> assertThat(resumed(copy)).isEmpty());
    assertThat(resumed(other)).isEqualTo("team:boss");
  }
}
