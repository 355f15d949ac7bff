package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.common.tls.NewCertificate;
import org.martlet.e2e.FakeClock;
import org.martlet.e2e.Forwarder;
import org.martlet.e2e.ReverseProxy;
import org.martlet.e2e.machine.UpMachine;
import org.openqa.selenium.Keys;

/// What ends with a user's session.
@Tag("browser")
class SessionIT extends AdminCase {
  private static final String TOKEN = "import('./js/api.js').then(api => api.who().token)";

  private int status(String console, Object token) throws Exception {
    return send("GET", console + "api/v1/identity", "", "X-Auth-Token", (String) token)
        .statusCode();
  }

  @Test
  void signingOutEndsEveryTabAtEveryProxy() throws Exception {
    asTester("#/keys/");
    Object token = browser.await(TOKEN);
    String otherProxy = url.replace(URI.create(url).getHost(), URI.create(proxyUrl).getHost());
    assertThat(otherProxy).isNotEqualTo(url);
    assertThat(status(otherProxy, token)).isEqualTo(200);
    assertThat(status(proxyUrl + "/", token)).as("at the port of the APIs").isEqualTo(401);

    String first = browser.newTab();
    browser.go(url);
    keyboard.press("Sign out");
    browser.awaitSignIn();
    browser.returnTo(first);

    browser.awaitText("Your session has ended.");
    assertThat(status(url, token)).isEqualTo(401);
    assertThat(status(otherProxy, token)).isEqualTo(401);
  }

  @Test
  void aFailedSignOutSaysSoAndIsRepeated() {
    asTester("#/files/");
    browser.failRequests("session/end");
    keyboard.press("Sign out");
    browser.awaitText("You are still signed in");
    look("sign-out-failed");
    browser.endFailures();
    keyboard.press("Sign out again");
    browser.awaitSignIn();
    browser.reload();
    browser.awaitSignIn();
    assertThat(browser.text()).doesNotContain("Sign out");
  }

  @Test
  void aSessionExpiresAndTheNextOneGoesOnInItsPlace(@TempDir Path data) throws IOException {
    assumeTrue(FakeClock.isPossible(), "needs faketime");
    try (Forwarder forwarder = new Forwarder(0)) {
      url = "http://127.0.0.1:" + forwarder.port() + "/";
      try (UpMachine today = UpMachine.up(data, "--replicas=1", "--devices=1")) {
        today.client().createContainer("kept");
        forwarder.to(consolePort(today));
        signIn("test:tester", "testing", "#/files/kept/");
        browser.awaitText("Drop files or folders here");
      }
      FakeClock.forgetLastRun(data);
      try (UpMachine later = UpMachine.up(data, FakeClock.environment("+13h"))) {
        forwarder.to(consolePort(later));
        keyboard.press("New folder");
        keyboard.fill("Name", "late");
        browser.keys(Keys.ENTER);
        browser.awaitText("Your session has ended. Sign in again.");
        assertThat(later.client().list("kept")).isEmpty();
        keyboard.press("Open as test:tester");
        browser.awaitText("Drop files or folders here");
        browser.forget();
      }
    }
  }

  private static int consolePort(UpMachine machine) {
    return URI.create(machine.server().await(UpCase.CONSOLE).group(1)).getPort();
  }

  @Test
  void behindNginxWithHttps(@TempDir Path directory) throws Exception {
    Instant now = Instant.now();
    NewCertificate identity =
        NewCertificate.selfSigned(
            "nginx",
            List.of("127.0.0.1"),
            new NewCertificate.Validity(now.minusSeconds(60), now.plusSeconds(3600)));
    client.createContainer("behind");
    Path file = Files.write(directory.resolve("a%2F b.bin"), new byte[3 << 20]);
    Path saved = Files.createDirectory(directory.resolve("saved"));
    try (ReverseProxy nginx =
        ReverseProxy.forConsole(URI.create(url).getAuthority(), identity, directory)) {
      url = nginx.url() + "/";
      asTester("#/files/behind/x//");
      browser.type("input[type=file][multiple]", file.toString());
      browser.awaitText("1 file arrived and verified");
      assertThat(client.list("behind")).containsExactly("x//a%2F b.bin");

      browser.reload();
      browser.saveDownloadsIn(saved);
      browser.press("a%2F b.bin");
      keyboard.within(".facts").press("Download");
      Waiting.await(
          "the download",
          () -> saved.toFile().list((_, name) -> name.endsWith(".bin")).length == 1);
      assertThat(saved.toFile().listFiles()[0]).hasSameBinaryContentAs(file.toFile());
      keyboard.press("Sign out");
      browser.awaitSignIn();
      browser.reload();
      browser.awaitSignIn();
    }
  }

  @Test
  void aDialogIsNotLeftToTheNextUser() {
    asTester("#/files/");
    keyboard.press("New bucket");
    browser.await("document.querySelector('dialog')");
    browser.run(
        """
        return import('./js/api.js').then(async api => {
          await api.signOut();
          await api.signIn('admin:admin', 'admin');
        })""");
    browser.awaitText("admin:admin");
    assertThat(browser.run("return document.querySelector('dialog')")).isNull();
  }
}
