package org.martlet.e2e.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.Closer;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.martlet.e2e.ClassOrder;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.machine.UpMachine;
import org.martlet.identity.oidc.RealIssuer;
import org.openqa.selenium.Keys;
import software.amazon.awssdk.services.s3.S3Client;

/// Single sign-on with a real OpenID provider.
@Tag("browser")
@ResourceLock(value = ClassOrder.INTERFACES, mode = ResourceAccessMode.READ)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SignOnIT {
  private static final String CONFIG =
      """
      [[tempauth.user]]
      account = "test"
      user = "tester"
      key = "testing"
      groups = [".admin", ".reseller_admin"]

      [[identity.oidc]]
      %s
      label = "Example Corp"

      [[identity.oidc.rule]]
      claims = { "realm_access.roles" = "operators" }
      account = "test"
      groups = [".admin", ".reseller_admin"]

      [[identity.oidc.rule]]
      claims = { "realm_access.roles" = "readers" }
      account = "test"
      policies = ["readonly"]

      [[identity.oidc.rule]]
      claims = { "realm_access.roles" = "writers" }
      account = "test"
      policies = ["readwrite"]

      [[identity.oidc.rule]]
      claims = { "realm_access.roles" = "senders" }
      account = "test"
      policies = ["writeonly"]
      """;

  private final Closer processes = Closer.create();
  private RealIssuer issuer;
  private Browser browser;
  private UpMachine cluster;
  private SwiftClient client;
  private String url;
  private Path file;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    issuer = RealIssuer.start();
    processes.register(issuer::close);
    browser = Browser.open(directory.resolve("profile"));
    processes.register(browser::close);
    Path etc = Files.createDirectories(directory.resolve("data/etc"));
    Files.writeString(etc.resolve("proxy-server.toml"), CONFIG.formatted(issuer.table("corp")));
    cluster = UpMachine.up(directory.resolve("data"));
    processes.register(cluster::close);
    url = cluster.server().await(UpCase.CONSOLE).group(1) + "/";
    issuer.redirectTo(url);
    client = cluster.client();
    file = Files.writeString(directory.resolve("new.txt"), "Two swifts.");
  }

  @AfterAll
  void stop() throws IOException {
    processes.close();
  }

  /// Begins at a container with the user's name, which has `notes.txt`.
  private void signOn(String user, String role) throws IOException {
    issuer.user(user, role);
    client.createContainer(user);
    client.put(
        "/" + user + "/notes.txt", "One night.".getBytes(UTF_8), "Content-Type", "text/plain");
    browser.forget();
    browser.go(url + "#/files/" + user + "/");
    browser.press("Sign in with Example Corp");
    browser.type("input[name=login]", user, Keys.ENTER);
  }

  private void upload() {
    browser.type("input[type=file][multiple]", file.toString());
  }

  private static String fetch(String url) throws IOException {
    try (InputStream in = URI.create(url).toURL().openStream()) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  @Test
  void anOperatorWorksUntilTheSessionIsRevoked() throws Exception {
    signOn("ann", "operators");
    browser.awaitText("notes.txt");
    assertThat(browser.await("location.href")).isEqualTo(url + "#/files/ann/");
    browser.reload();
    browser.press("notes.txt");
    browser.press("Share link");
    assertThat(fetch((String) browser.await("document.querySelector('.copy input')?.value")))
        .isEqualTo("One night.");
    browser.press("Done");
    browser.go(url + "#/users/");
    browser.awaitText("New user");
    browser.press("Identity providers");
    browser.awaitText("corp (OpenID Connect)");
    browser.awaitText("Works:");
    browser.await("import('./js/page/operations.js').then(api => api.lately()).then(() => true)");
    browser.picture("sign-on-operator");
    assertThat(browser.complaints()).isEmpty();

    String token = (String) browser.await("import('./js/api.js').then(api => api.who().token)");
    HttpRequest revoke =
        HttpRequest.newBuilder(URI.create(url + "api/v1/identity/revoke"))
            .header("X-Auth-Token", token)
            .POST(HttpRequest.BodyPublishers.ofString("{\"subject\":\"test:id-ann@corp\"}"))
            .build();
    try (HttpClient http = HttpClient.newHttpClient()) {
      assertThat(http.send(revoke, HttpResponse.BodyHandlers.ofString()).statusCode())
          .isEqualTo(200);
    }
    browser.go(url + "#/cluster/log/");
    browser.awaitText("Sign in with Example Corp");
  }

  @Test
  void aKeyHasTheRightsOfTheRulesAndIsRevokedAlone() throws IOException {
    signOn("kim", "readers");
    browser.awaitText("notes.txt");
    Keyboard keyboard = new Keyboard(browser, "body");
    keyboard.press("Access keys");
    keyboard.press("New access key");
    browser.awaitText("about 12 hours at most");
    keyboard.press("Create key");
    String shown = "document.querySelectorAll('.copy input')[arguments[0]]?.value";
    String id = (String) browser.await(shown, 0);
    try (S3Client s3 = new Tenant(cluster.url(), "test").s3(id, (String) browser.await(shown, 1))) {
      assertThat(s3.listObjectsV2(list -> list.bucket("kim")).contents()).hasSize(1);
      assertThatThrownBy(() -> s3.deleteObject(one -> one.bucket("kim").key("notes.txt")))
          .hasMessageContaining("Code: 403");
      keyboard.press("Revoke " + id);
      keyboard.press("Revoke key");
      browser.awaitText("There are no access keys");
      assertThatThrownBy(() -> s3.listObjectsV2(list -> list.bucket("kim")))
          .hasMessageContaining("Code: 403");
    }
  }

  @Test
  void aReaderDownloadsButNeitherSharesNorUploads() throws IOException {
    signOn("bob", "readers");
    browser.press("notes.txt");
    browser.awaitText("One night.");
    Object ticket =
        browser.await(
            "import('./js/api.js').then(api => api.ticket('/v1/AUTH_test/bob/notes.txt'))");
    assertThat(fetch(url + ticket)).isEqualTo("One night.");
    assertThat(browser.complaints()).isEmpty();
    assertThat(browser.text()).doesNotContain("Share link", "Upload");
    browser.picture("sign-on-reader");
  }

  @Test
  void aWriterUploadsAndLeavesTheOwnersSettingsAlone() throws IOException {
    signOn("cat", "writers");
    browser.awaitText("notes.txt");
    upload();
    browser.awaitText("1 file arrived");
    client.post("/cat", "X-Container-Read", "other:user");
    browser.go(url + "#/container/cat/");
    browser.awaitText("Only owners of the account");
    browser.awaitNoText("End all links");
    browser.picture("sign-on-writer");
    browser.press("Versioning");
    browser.press("Keep earlier versions");
    browser.press("Save");
    browser.awaitText("Saved.");
    assertThat(client.head("/cat").headers().firstValue("X-Container-Read")).contains("other:user");
  }

  @Test
  void aUserWhoMayOnlyWriteUploadsEvenLargeFiles() throws IOException {
    signOn("dan", "senders");
    browser.awaitText("You may not");
    browser.await("!!(window.confirm = () => true)");
    upload();
    browser.awaitText("1 file arrived");
    // It only claims to be large.
    browser.await(
        """
        import('./js/sending.js').then(({ send, WHOLE }) => send({
          file: { size: WHOLE + 1, lastModified: 1000, slice: () => new Blob([new Uint8Array(5 << 20)]) },
          account: 'AUTH_test', container: 'dan', name: 'big', begun: true,
        }, () => {}, new AbortController().signal)).then(() => true)
        """);
    assertThat(client.list("dan")).contains("big", "new.txt");
  }

  @Test
  void aUserWithoutARuleIsToldSoAndLocalUsersGetIn() throws IOException {
    signOn("eve", "guests");
    browser.awaitText("No rule gives you an account here");
    browser.picture("sign-on-refused");
    assertThat(browser.barriers()).isEmpty();
    browser.type("input[name=user]", "test:tester");
    browser.type("input[name=key]", "testing", Keys.ENTER);
    browser.awaitText("New bucket");
  }
}
