package org.martlet.launcher.declare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.remote.RemoteCommand;
import org.martlet.cli.user.ProxyClient.Call;

/// A machine names itself as a remote.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RemoteCommandIT {
  private static final String PASSWORD = "a-long-enough-password";

  private Path root;
  private AppliedMachine machine;
  private String url;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    root = directory;
    machine = new AppliedMachine(root);
    url = "http://" + machine.api.proxy().host();
    machine.api.createUser("shop:owner", List.of(".admin"), Optional.of(PASSWORD));
  }

  @AfterAll
  void stop() {
    machine.close();
  }

  private String remote(int exitCode, String line) {
    return machine.run(exitCode, new RemoteCommand(), List.of(line.split(" ")), line);
  }

  private String add(int exitCode, String line, String secret) throws IOException {
    return remote(
        exitCode,
        "add "
            + line.replace("URL", url)
            + " --secret-file "
            + Files.writeString(root.resolve("secret"), "\ufeff" + secret + "\r\n"));
  }

  @Test
  void remotesAreAddedCheckedListedAndRemoved() throws Exception {
    var key = machine.api.createKey("shop:owner", "");
    machine.signed(key.id(), key.secret(), "PUT", "/photos");
    assertThat(add(1, "old URL --access-key " + key.id(), "wrong"))
        .contains("SignatureDoesNotMatch");
    assertThat(remote(0, "list")).isEqualTo("No remotes.\n");
    assertThat(add(0, "old URL/ --access-key " + key.id(), key.secret()))
        .isEqualTo("old is added: Martlet at " + url + ", region us-east-1, 1 bucket\n");
    assertThat(remote(0, "check old")).startsWith("old works");
    assertThat(remote(0, "list --json"))
        .contains("\"kind\":\"martlet\"", key.id())
        .doesNotContain(key.secret());
    machine.api.revoke(key.id());
    assertThat(remote(1, "check old")).contains("InvalidAccessKeyId");
    assertThat(add(1, "old URL --swift-user shop:owner", PASSWORD)).contains("--replace");
    add(0, "old URL --swift-user shop:owner --replace", PASSWORD);
    assertThat(remote(0, "list")).contains("Swift", url + "/v1/AUTH_shop");
    remote(0, "remove old");
    assertThat(remote(1, "remove old")).contains("There is no remote old");
  }

  @Test
  void mistakesAreNamed() throws Exception {
    assertThat(add(2, "x URL", "s")).contains("--access-key");
    assertThat(add(2, "x URL/photos --access-key k", "s")).contains("leave out the bucket");
    assertThat(add(2, "x " + url.replace("//", "//k:hidden@") + " --access-key k", "s"))
        .contains("without a user")
        .doesNotContain("hidden");
    assertThat(add(2, "x URL --access-key k", "two\nlines")).contains("one line");
    assertThat(add(2, "x URL --access-key k --swift-user u", "s")).contains("exactly one");
    assertThat(add(2, "x URL --access-key k --remote-ca " + root.resolve("secret"), "s"))
        .contains("PEM");
    assertThat(add(1, "X! URL --access-key k", "s")).contains("A remote's name");
  }

  @Test
  void ownersOfAccountsAreRefused() {
    var proxy = machine.api.proxy();
    String token =
        proxy
            .send(
                new Call("GET", "/auth/v1.0")
                    .with("X-Auth-User", "shop:owner")
                    .with("X-Auth-Key", PASSWORD))
            .headers()
            .firstValue("X-Auth-Token")
            .orElseThrow();
    Map.of("GET", "", "PUT", "/x", "POST", "/x/check", "DELETE", "/x")
        .forEach(
            (method, path) ->
                assertThat(
                        proxy
                            .send(
                                new Call(method, "/api/v1/remotes" + path)
                                    .with("X-Auth-Token", token))
                            .statusCode())
                    .as(method)
                    .isEqualTo(403));
  }
}
