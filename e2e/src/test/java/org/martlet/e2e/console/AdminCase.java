package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.martlet.e2e.ClassOrder;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.machine.Machine;
import org.openqa.selenium.Keys;

/// A browser at the console of the [SharedCluster]. All subclasses share the browser. Each has an
/// account, in which each test uses names of its own.
@ResourceLock(value = ClassOrder.INTERFACES, mode = ResourceAccessMode.READ)
@ResourceLock("the shared browser")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedCluster.class)
abstract class AdminCase {
  Tenant tenant;

  /// Of the tenant's owner.
  SwiftClient client;

  Browser browser;
  Keyboard keyboard;

  /// Of the console. A test with servers of its own changes it.
  String url;

  private Machine machine;

  @RegisterExtension
  final BeforeEachCallback shared =
      context -> {
        Running running =
            context
                .getRoot()
                .getStore(ExtensionContext.Namespace.create(AdminCase.class))
                .getOrComputeIfAbsent("running", key -> Running.start(), Running.class);
        browser = running.browser;
        keyboard = new Keyboard(browser, "body");
        url = machine.console();
        browser.forget();
        browser.size(1440, 900);
      };

  @BeforeAll
  final void connect(Tenant given, Machine second) {
    tenant = given;
    machine = second;
    client = tenant.client();
  }

  /// Signs in, in place of the last user.
  ///
  /// @param place such as `#/keys/`
  final void signIn(String user, String key, String place) {
    noScriptHasFailed();
    browser.forget();
    browser.go(url + place);
    browser.awaitSignIn();
    keyboard.fill("User", user);
    keyboard.fill("Password", key);
    browser.keys(Keys.ENTER);
    browser.awaitText("Sign out");
    browser.keepNotes();
  }

  final void asTester(String place) {
    signIn(tenant.owner(), Tenant.KEY, place);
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

  private record Running(Path directory, Browser browser) implements AutoCloseable {
    static Running start() {
      try {
        Path directory = Files.createTempDirectory("martlet-console");
        return new Running(directory, Browser.open(directory.resolve("profile")));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void close() throws IOException {
      browser.close();
      MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }
}
