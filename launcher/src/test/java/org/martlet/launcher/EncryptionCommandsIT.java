package org.martlet.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.config.ConfigReader;
import org.martlet.keymanager.KeyFile;
import org.martlet.launcher.change.TestMachine;
import org.martlet.proxyserver.ProxyServerConfig;
import org.martlet.storageservice.keystore.KeyMaintenance;

/// Commands go to a machine's own proxy, and clients to a second one, which caches no key.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("features")
class EncryptionCommandsIT {
  private static final String PROXY =
      """
      [listen]
      bind_port = 0
      drain_grace = "0 s"
      [[tempauth.user]]
      account = "ops"
      user = "root"
      key = "testing"
      groups = [".admin", ".reseller_admin"]
      [[tempauth.user]]
      account = "ops"
      user = "owner"
      key = "testing"
      groups = [".admin"]
      [encryption]
      key = "file/default"
      objects = "all"
      key_cache = "0 s"
      managers.file = { type = "file", path = "%s" }
      """;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private TestMachine machine;
  private Path root;
  private Path keyFile;
  private String url;
  private String token;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    root = directory;
    machine =
        TestMachine.first(
            root,
            1,
            toml -> toml.set("encryption", "objects", "all").set("listen", "drain_grace", "0 s"));
    keyFile = machine.home.keyFile();
    // Both proxies have the next version before they tell each other what they have.
    KeyFile.rotate(keyFile, "default");
    ProxyServerConfig second =
        ConfigReader.parse("test", PROXY.formatted(keyFile), ProxyServerConfig::read).config();
    url = "http://127.0.0.1:" + machine.proxy(second).port();
    token =
        send("GET", "/auth/v1.0", "", "X-Auth-User", "ops:root", "X-Auth-Key", "testing")
            .headers()
            .firstValue("X-Auth-Token")
            .orElseThrow();
    store("ann");
  }

  @AfterAll
  void stop() {
    http.close();
    machine.close();
  }

  private HttpResponse<String> send(String method, String path, String body, String... headers)
      throws Exception {
    return http.send(
        HttpRequest.newBuilder(URI.create(url + path))
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .headers(headers)
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private HttpResponse<String> swift(String method, String path, String body) throws Exception {
    return send(method, "/v1/AUTH_" + path, body, "X-Auth-Token", token);
  }

  private void store(String tenant) throws Exception {
    swift("PUT", tenant + "/c", "");
    assertThat(swift("PUT", tenant + "/c/o", tenant).statusCode()).isEqualTo(201);
  }

  private String read(String tenant) throws Exception {
    return swift("GET", tenant + "/c/o", "").body();
  }

  private String run(int exitCode, String command) {
    String[] words = (command + " --cluster " + machine.home.clusterFile()).split(" ");
    StringWriter text = new StringWriter();
    int code =
        Martlet.commandLine(words)
            .setOut(new PrintWriter(text))
            .setErr(new PrintWriter(text))
            .execute(words);
    assertThat(code).as(text.toString()).isEqualTo(exitCode);
    return text.toString().replaceAll("\\s+", " ");
  }

  @Test
  void aMasterKeyIsRotatedOverSeveralPages() throws Exception {
    for (int i = 0; i < KeyMaintenance.PAGE; i++) {
      store("t" + i);
    }
    KeyFile.activate(keyFile, "default");
    assertThat(run(0, "encryption status")).contains("file:v1", "run 'martlet encryption rewrap'");
    run(0, "encryption rewrap");
    String onlyNew = Files.readString(keyFile).replaceAll("(?m)^default 1 .*", "");
    Files.move(
        Files.writeString(root.resolve("next"), onlyNew), keyFile, StandardCopyOption.ATOMIC_MOVE);
    assertThat(run(0, "encryption status")).contains("file:v2").doesNotContain("rewrap");
    for (int i = 0; i < KeyMaintenance.PAGE; i++) {
      assertThat(read("t" + i)).isEqualTo("t" + i);
    }
  }

  @Test
  void anAccountIsErasedOnlyWhenConfirmedAndRestoredOnlyWhenNamed() throws Exception {
    store("bob");
    assertThat(run(0, "encryption rotate bob")).contains("rotated 1 scope");
    swift("PUT", "bob/c/later", "text");
    Path backup = root.resolve("backup.json");
    run(0, "encryption backup " + backup);
    assertThat(run(2, "encryption backup " + backup)).contains("exists");

    assertThat(run(1, "encryption erase AUTH_bob"))
        .contains("would erase 2 scope keys", "serves other accounts too");
    run(2, "encryption erase AUTH_bob --confirm AUTH_ann");
    assertThat(run(1, "encryption erase rob --confirm rob")).contains("has no scope key");
    assertThat(run(1, "encryption erase bob")).contains("would erase 2 scope keys of bob");
    assertThat(read("bob")).isEqualTo("bob");

    run(0, "encryption erase AUTH_bob --confirm AUTH_bob");
    assertThat(run(0, "encryption restore " + backup)).contains("still erased: 2");
    assertThat(read("bob")).contains("destroyed");
    assertThat(read("ann")).isEqualTo("ann");

    Files.writeString(backup, "\uFEFF" + Files.readString(backup).replace("\n", "\r\n"));
    assertThat(run(0, "encryption restore --erased AUTH_bob " + backup)).contains("restored 2");
    assertThat(read("bob")).isEqualTo("bob");
    assertThat(run(2, "encryption restore " + keyFile)).contains("was not written by");
  }

  @Test
  void objectLockForbidsErasure() throws Exception {
    Path wanted =
        Files.writeString(
            root.resolve("locked.toml"),
            "[[bucket]]\naccount = 'ann'\nname = 'locked'\nobject_lock = true\n");
    run(0, "apply " + wanted);
    assertThat(run(1, "encryption erase AUTH_ann --confirm AUTH_ann"))
        .contains("/AUTH_ann/locked has Object Lock");
    assertThat(read("ann")).isEqualTo("ann");
  }

  @Test
  void aManagerThatIsAwayShowsInCheckAndStatus() throws Exception {
    Path aside = Files.move(keyFile, root.resolve("aside"));
    try {
      assertThat(swift("GET", "ann/c/o", "").statusCode()).isEqualTo(503);
      assertThat(run(1, "encryption check")).contains("no such file", "AUTH_ann");
      assertThat(run(1, "status")).contains("key manager file", "martlet encryption check");
    } finally {
      Files.move(aside, keyFile);
    }
    run(0, "encryption check");
    // The second proxy may have told the first that it has no key.
    assertThat(send("GET", "/api/v1/encryption", "", "X-Auth-Token", token).body())
        .contains("\"problems\":[]");
  }

  @Test
  void onlyAnOperatorWhoNamesWhatExistsEncryptsStoredObjects() throws Exception {
    assertThat(run(1, "encryption encrypt --account AUTH_nobody"))
        .contains("no account AUTH_nobody");
    assertThat(run(1, "encryption encrypt --bucket nobody/b")).contains("AUTH_nobody");
    assertThat(run(1, "encryption encrypt --account .encryption")).contains("a tenant's account");
    assertThat(run(1, "encryption encrypt --account=")).contains("account is empty");
    assertThat(run(1, "encryption encrypt --all --bytes-per-second 1KiB")).contains("1 MiB");
    assertThat(run(2, "encryption encrypt --all --bucket b")).contains("only one of");
    String owner =
        send("GET", "/auth/v1.0", "", "X-Auth-User", "ops:owner", "X-Auth-Key", "testing")
            .headers()
            .firstValue("X-Auth-Token")
            .orElseThrow();
    for (String method : List.of("GET", "PUT", "DELETE")) {
      assertThat(send(method, "/api/v1/encrypt-stored", "", "X-Auth-Token", owner).statusCode())
          .isEqualTo(403);
      assertThat(send(method, "/api/v1/moves", "", "X-Auth-Token", owner).statusCode())
          .isEqualTo(403);
    }
    assertThat(run(0, "encryption encrypt")).contains("no job");
  }
}
