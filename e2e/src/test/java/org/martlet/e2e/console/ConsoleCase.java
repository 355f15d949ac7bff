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
import org.martlet.e2e.machine.UpMachine;

/// A browser that is signed in at the console of a cluster. Each test uses a container of its own.
@ResourceLock(value = ClassOrder.INTERFACES, mode = ResourceAccessMode.READ)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ConsoleCase {
  static final Pattern CONSOLE = Pattern.compile("console +(http://127\\.0\\.0\\.1:\\d+)");
  private static final Pattern VERSION = Pattern.compile("\"version_id\"");

  UpMachine cluster;
  SwiftClient client;
  Browser browser;
  String url;
  Path files;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    browser = Browser.open(directory.resolve("profile"));
    cluster = UpMachine.up(directory.resolve("data"));
    client = cluster.client();
    url = console() + "/";
    files = Files.createDirectories(directory.resolve("files"));
    Files.writeString(files.resolve("birds.csv"), "ring,station\n0877,\"Oie, north\"\n");
    Files.writeString(files.resolve("notes.txt"), "One night at one station.\n");
  }

  /// The console's address, which changes when the cluster starts again.
  final String console() {
    return cluster.server().await(CONSOLE).group(1);
  }

  @AfterAll
  void stop() {
    if (browser != null) {
      browser.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  @BeforeEach
  void signIn() {
    browser.go(url);
    browser.press("Open as test:tester");
    browser.awaitText("New bucket");
  }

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

  final void upload(String... names) {
    StringBuilder paths = new StringBuilder();
    for (String name : names) {
      paths.append(paths.isEmpty() ? "" : "\n").append(files.resolve(name).toAbsolutePath());
    }
    browser.type("input[type=file][multiple]", paths);
  }
}
