package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.martlet.e2e.ClassOrder;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.machine.UpMachine;
import org.openqa.selenium.Keys;

/// A browser at the console of a cluster. All subclasses share both, so each test uses names of its
/// own.
@ResourceLock(value = ClassOrder.INTERFACES, mode = ResourceAccessMode.READ)
@ResourceLock("the shared browser")
abstract class AdminCase {
  UpMachine cluster;

  /// Of test:tester.
  SwiftClient client;

  Browser browser;
  Keyboard keyboard;

  /// Of the console.
  String url;

  @RegisterExtension
  final BeforeEachCallback shared =
      context -> {
        Running running =
            context
                .getRoot()
                .getStore(ExtensionContext.Namespace.create(AdminCase.class))
                .getOrComputeIfAbsent("running", key -> Running.start(), Running.class);
        cluster = running.cluster;
        client = cluster.client();
        browser = running.browser;
        keyboard = new Keyboard(browser, "body");
        url = cluster.server().await(ConsoleCase.CONSOLE).group(1) + "/";
        browser.forget();
        browser.size(1440, 900);
      };

  /// Signs in, in place of the last user.
  ///
  /// @param place such as `#/keys/`
  final void signIn(String user, String key, String place) {
    noScriptHasFailed();
    browser.forget();
    browser.go(url + place);
    browser.awaitText("Try it");
    keyboard.fill("User", user);
    keyboard.fill("Key", key);
    browser.keys(Keys.ENTER);
    browser.awaitText("Sign out");
    browser.keepNotes();
  }

  final void asTester(String place) {
    signIn("test:tester", "testing", place);
  }

  final void asOperator(String place) {
    signIn("admin:admin", "admin", place);
  }

  /// Holds the page to axe's rules, and keeps a picture of it.
  final void look(String name) {
    browser.await("!document.querySelector('.late')");
    browser.picture(name);
    assertThat(browser.barriers()).isEmpty();
  }

  /// The page would go on asking the cluster while other classes run.
  @AfterEach
  final void leave() {
    if (browser != null) {
      noScriptHasFailed();
      browser.forget();
    }
  }

  /// The browser also reports each refusal of an API, such as that of a setting which is not set.
  final void noScriptHasFailed() {
    assertThat(browser.complaints())
        .filteredOn(line -> !line.matches(".*/(api|s3|v1)/.* with a status of (4\\d\\d|501).*"))
        .isEmpty();
  }

  private record Running(Path directory, Browser browser, UpMachine cluster, HttpServer receiver)
      implements AutoCloseable {
    static Running start() {
      try {
        Path directory = Files.createTempDirectory("martlet-console");
        Browser browser = Browser.open(directory.resolve("profile"));
        HttpServer receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        receiver.start();
        Files.writeString(
            Files.createDirectories(directory.resolve("data/etc")).resolve("cluster.toml"),
            """
            [cluster]
            hash_suffix = "of the console's tests"
            secret = "a secret of the console's tests that is long"
            ring_directory = "../rings"
            consistency = "strong"

            [[event_receiver]]
            name = "hook"
            url = "http://127.0.0.1:%d/"
            """
                .formatted(receiver.getAddress().getPort()));
        return new Running(
            directory,
            browser,
            UpMachine.up(directory.resolve("data"), "--erasure", "2+2"),
            receiver);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void close() throws IOException {
      browser.close();
      cluster.close();
      receiver.stop(0);
      MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }
}
