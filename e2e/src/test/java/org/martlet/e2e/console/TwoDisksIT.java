package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.machine.Machine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// One of a server's two disks dies, which leaves nothing with a majority.
@Tag("operations")
class TwoDisksIT {
  private static final byte[] BODY = new byte[10_000];

  private final HttpClient http = HttpClient.newHttpClient();
  private Machine server;
  private String removed;
  private String replaced;
  private String current;

  @BeforeEach
  void loseADisk(@TempDir Path root) throws IOException {
    server = ConsoleMachine.of(root, 51, 2);
    server.init().awaitReady();
    SwiftClient owner = server.client();
    owner.createContainer("kept");
    assertThat(owner.put("/kept/o", BODY).statusCode()).isEqualTo(201);
    removed = key("create ops:gone --operator");
    replaced = key("create ops:ann --operator");
    current = key("reset-password ops:ann");
    server.paste("martlet users remove ops:gone");

    Files.delete(server.disk("d2").resolve("device.json"));
    Waiting.await("the loss of the majority", () -> owner.get("/kept/o").statusCode() == 503);
  }

  @AfterEach
  void stop() {
    server.close();
    http.close();
  }

  @Test
  void anOperatorSignsInAndRemovesTheDiskInTheConsole() throws Exception {
    assertOnlyTheCurrentKeyWorks();
    server.client();
    String token = json(signIn("ops:ann", current)).path("token").asString();
    assertThat(json(console("cluster/status", token, null)).toString()).contains("d2");

    String wish = "act=drop&disk=d2&machine=" + server.name();
    JsonNode plan = json(console("cluster/plan?" + wish, token, null));
    ObjectNode order = JsonMapper.shared().createObjectNode();
    order.put("act", "drop").put("disk", "d2").put("machine", server.name());
    order.set("revision", plan.path("revision"));
    order.set("changes", plan.path("changes"));
    json(console("cluster/apply", token, order.toString()));

    SwiftClient owner = server.client();
    Waiting.await("the bucket", () -> owner.put("/kept/new", BODY).statusCode() == 201);
    assertRecovered();
  }

  @Test
  void theDeadDiskIsRemovedInATerminal() throws Exception {
    assertThat(server.paste("martlet status || true")).contains("martlet disk replace d2");
    assertThat(server.paste("martlet disk remove d2 --dead --yes"))
        .contains("has left the cluster");
    assertRecovered();
  }

  @Test
  void theDeadDiskIsReplacedInATerminal() throws Exception {
    server.paste("martlet disk close d2");
    Files.move(server.disk("d2"), server.disk("old"));
    Files.createDirectory(server.disk("d2"));
    server.paste("martlet disk replace d2");
    assertRecovered();
  }

  private void assertRecovered() throws Exception {
    SwiftClient owner = server.client();
    Waiting.await("the object", () -> owner.get("/kept/o").statusCode() == 200);
    assertThat(owner.get("/kept/o").body()).isEqualTo(BODY);
    assertOnlyTheCurrentKeyWorks();
    server.paste("martlet cluster apply --yes");
  }

  private void assertOnlyTheCurrentKeyWorks() throws Exception {
    assertThat(signIn("ops:ann", current).statusCode()).isEqualTo(200);
    assertThat(signIn("ops:ann", replaced).statusCode()).isEqualTo(401);
    assertThat(signIn("ops:gone", removed).statusCode()).isEqualTo(401);
  }

  private String key(String command) {
    String line = server.paste("martlet users " + command + " --json 2> /dev/null");
    return JsonMapper.shared().readTree(line).path("key").asString();
  }

  private HttpResponse<String> signIn(String user, String key) throws Exception {
    ObjectNode given = JsonMapper.shared().createObjectNode().put("user", user).put("key", key);
    return console("session/start", "", given.toString());
  }

  /// @param body null for a GET
  private HttpResponse<String> console(String path, String token, String body) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(server.console() + "api/" + path))
            .version(HttpClient.Version.HTTP_1_1)
            .header("X-Martlet-Console", "1")
            .header("X-Auth-Token", token);
    if (body != null) {
      request.POST(HttpRequest.BodyPublishers.ofString(body));
    }
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private static JsonNode json(HttpResponse<String> response) {
    assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
    return JsonMapper.shared().readTree(response.body());
  }
}
