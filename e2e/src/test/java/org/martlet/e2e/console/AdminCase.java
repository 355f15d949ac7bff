package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A browser at the console of the [SharedCluster]. All subclasses share the browser. Each has an
/// account, in which each test uses names of its own.
@ResourceLock(value = ClassOrder.INTERFACES, mode = ResourceAccessMode.READ)
@ResourceLock("the shared browser")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedCluster.class)
abstract class AdminCase {
  static final String KEY = "a long key";

  @AutoClose private final HttpClient http = HttpClient.newHttpClient();

  Tenant tenant;

  /// Of the tenant's owner.
  SwiftClient client;

  Browser browser;
  Keyboard keyboard;

  /// Of the console. A test with servers of its own changes it.
  String url;

  /// Of the APIs. A test with servers of its own changes it.
  String proxyUrl;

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
        proxyUrl = tenant.url();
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

  /// Makes a user with the password [#KEY].
  final SwiftClient user(String login, String... groups) throws Exception {
    api(
        "POST",
        "users",
        "{'user': '%s', 'key': '%s', 'groups': %s}"
            .formatted(login, KEY, JsonMapper.shared().writeValueAsString(groups)));
    return SwiftClient.login(proxyUrl, login, KEY);
  }

  /// Calls the admin API as an operator.
  ///
  /// @param json with single quotes
  final JsonNode api(String method, String path, String json) throws Exception {
    String token =
        send(
                "GET",
                proxyUrl + "/auth/v1.0",
                "",
                "X-Auth-User",
                "admin:admin",
                "X-Auth-Key",
                "admin")
            .headers()
            .firstValue("X-Auth-Token")
            .orElseThrow();
    HttpResponse<String> response =
        send(method, proxyUrl + "/api/v1/" + path, json.replace('\'', '"'), "X-Auth-Token", token);
    assertThat(response.statusCode()).as(response.body()).isLessThan(300);
    return JsonMapper.shared().readTree(response.body());
  }

  final HttpResponse<String> send(String method, String address, String body, String... headers)
      throws Exception {
    return http.send(
        HttpRequest.newBuilder(URI.create(address))
            .headers(headers)
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build(),
        HttpResponse.BodyHandlers.ofString());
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
