package org.martlet.keymanager;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.martlet.identity.ProviderHttp;
import org.martlet.identity.keystone.FakeKeystone;
import org.martlet.identity.keystone.RealKeystone;
import org.martlet.identity.keystone.TestKeystone;
import org.martlet.keymanager.JsonServer.Reply;
import tools.jackson.databind.JsonNode;

/// A Barbican with its Keystone, real or not. The user `martlet` owns the secrets.
public final class TestBarbican implements TestManager {
  final TestKeystone keystone;
  final TestKeystone.User owner;
  final String url;
  private final ProviderHttp http = JsonServer.client(Optional.empty());
  private final Runnable stop;
  private final String token;

  private TestBarbican(TestKeystone keystone, String url, Runnable stop) {
    this.keystone = keystone;
    this.url = url;
    this.stop = stop;
    this.owner = keystone.user("martlet", keystone.project("service"), "creator");
    this.token = keystone.token(owner, Duration.ofDays(1));
  }

  /// Debian's Barbican and Keystone, which load at the same time. Both end with this process.
  public static TestBarbican real(Path files) throws IOException {
    Script barbican = new Script("barbican", "python3-barbican", files);
    RealKeystone keystone = new RealKeystone(Files.createDirectory(files.resolve("identity")));
    return new TestBarbican(
        keystone, barbican.ask(keystone.url() + " " + TestKeystone.PASSWORD), barbican::close);
  }

  /// Doubles, which [BarbicanContract] holds to the real ones.
  public static TestBarbican fake(InstantSource clock) throws IOException {
    FakeKeystone keystone = new FakeKeystone(clock);
    Map<String, JsonNode> secrets = new ConcurrentHashMap<>();
    JsonServer server =
        new JsonServer(
            (exchange, body) ->
                keystone
                    .sender(exchange)
                    .map(
                        user ->
                            user.name().equals("martlet")
                                ? reply(secrets, exchange, body)
                                : error(403))
                    .orElse(error(401)));
    return new TestBarbican(keystone, server.url(), server::close);
  }

  private static Reply reply(Map<String, JsonNode> secrets, HttpExchange exchange, JsonNode body) {
    if (exchange.getRequestMethod().equals("POST")) {
      String id = UUID.randomUUID().toString();
      secrets.put(id, body);
      return new Reply(201, Map.of("secret_ref", "/v1/secrets/" + id));
    }
    String[] path =
        exchange.getRequestURI().getPath().substring("/v1/secrets/".length()).split("/");
    JsonNode secret =
        exchange.getRequestMethod().equals("DELETE")
            ? secrets.remove(path[0])
            : secrets.get(path[0]);
    return secret == null
        ? error(404)
        : new Reply(200, path.length == 1 ? secret : secret.path("payload").binaryValue());
  }

  private static Reply error(int status) {
    return new Reply(status, Map.of("code", status, "description", "refused"));
  }

  String table(String user, String project) {
    return "type = 'barbican'\nurl = '" + url + "'\n" + keystone.table(user, project);
  }

  @Override
  public String table() {
    return table("martlet", "service");
  }

  @Override
  public String newKey() throws IOException {
    return store(Map.of());
  }

  /// Stores a secret with these fields, in place of the usual ones or besides them.
  String store(Map<String, ?> fields) throws IOException {
    Map<String, Object> secret =
        new HashMap<>(
            Map.of(
                "secret_type",
                "symmetric",
                "payload",
                KeyFile.material(),
                "payload_content_type",
                "application/octet-stream",
                "payload_content_encoding",
                "base64"));
    secret.putAll(fields);
    return JsonServer.send(http, "POST", url + "/v1/secrets", secret, "X-Auth-Token", token)
        .path("secret_ref")
        .asString()
        .replaceFirst(".*/", "");
  }

  @Override
  public void destroy(String key) throws IOException {
    JsonServer.send(http, "DELETE", url + "/v1/secrets/" + key, Map.of(), "X-Auth-Token", token);
  }

  @Override
  public void close() {
    stop.run();
    keystone.close();
  }
}
