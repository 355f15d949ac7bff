package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.martlet.e2e.ClassOrder;
import org.martlet.e2e.SwiftClient;
import org.openqa.selenium.Keys;

/// A browser that is signed in at the console of a cluster. Each test uses a container of its own.
/// Subclasses set `client` and `url`.
@ResourceLock(value = ClassOrder.INTERFACES, mode = ResourceAccessMode.READ)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ConsoleCase {
  private static final Pattern VERSION = Pattern.compile("\"version_id\"");

  SwiftClient client;
  Browser browser;
  String url;
  Path files;

  @BeforeAll
  void openBrowser(@TempDir Path directory) throws IOException {
    browser = Browser.open(directory.resolve("profile"));
    files = Files.createDirectories(directory.resolve("files"));
    Files.writeString(files.resolve("birds.csv"), "ring,station\n0877,\"Oie, north\"\n");
    Files.writeString(files.resolve("notes.txt"), "One night at one station.\n");
  }

  @AfterAll
  void closeBrowser() {
    if (browser != null) {
      browser.close();
    }
  }

  @BeforeEach
  void signIn() {
    browser.go(url);
    enter();
    browser.awaitText("New bucket");
  }

  /// Signs in as the user of `client`, on the page that asks for it.
  abstract void enter();

  @AfterEach
  void signOutWithoutAComplaintOfTheBrowser() {
    browser.press("Sign out");
    browser.awaitText("Sign in");
    assertThat(browser.complaints()).isEmpty();
  }

  /// How many versions there are of the objects with a prefix.
  static long versions(SwiftClient client, String container, String prefix) {
    String path = "/" + container + "?versions&format=json&limit=10000&prefix=" + prefix;
    try {
      String rows = new String(client.get(path).body(), StandardCharsets.UTF_8);
      return VERSION.matcher(rows).results().count();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// By the keyboard alone.
  final void press(String name) {
    browser.tabTo(name);
    browser.keys(Keys.ENTER);
  }

  final void awaitFocus(String name) {
    browser.await(
        "(one => one.getAttribute('aria-label') || one.innerText)(document.activeElement)"
            + ".trim().startsWith(arguments[0])",
        name);
  }

  final void upload(String... names) {
    StringBuilder paths = new StringBuilder();
    for (String name : names) {
      paths.append(paths.isEmpty() ? "" : "\n").append(files.resolve(name).toAbsolutePath());
    }
    browser.type("input[type=file][multiple]", paths);
  }
}
