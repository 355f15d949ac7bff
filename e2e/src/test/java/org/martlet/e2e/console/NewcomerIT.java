package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.disk.DiskCommands;
import org.martlet.cli.status.AccountsCommand;
import org.martlet.cli.status.StatusCommand;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.machine.Machine;
import org.openqa.selenium.Keys;

/// Somebody who knows S3 looks at a new server with three directories of one disk.
@Tag("browser")
class NewcomerIT extends AdminCase {
  private static final String NEW_OWNER =
      """
      import(new URL('js/page/json.js', location))
        .then(api => api.json('POST', 'users', { user: 'photos:ann', groups: ['.admin'] }))
        .then(made => made.key)""";

  /// The survey of accounts is kept ten times as long as it took.
  private static final String IS_SURVEYED =
      """
      import(new URL('js/page/operations.js', location))
        .then(api => api.allAccounts())
        .then(report => report.accounts.some(one => one.account == 'AUTH_photos' && one.objects))""";

  private Machine server;

  @Test
  void thePagesAndTheCommandsTellTheSame(@TempDir Path root) throws IOException {
    try (Machine machine = ConsoleMachine.of(root, 52, 3)) {
      server = machine;
      server.init().awaitReady();
      enter(Machine.USER, Machine.SECRET);
      String key = (String) browser.await(NEW_OWNER);
      enter("photos:ann", key);
      create("pictures");
      browser.awaitText("Drop files or folders here");
      browser.awaitNoText("Other accounts");
      storeTwoVersions(SwiftClient.login(server.url(), "photos:ann", key));

      enter(Machine.USER, Machine.SECRET);
      browser.awaitFor(Duration.ofMinutes(2), IS_SURVEYED);
      browser.reload();
      aNameBelongsToOneAccount();
      nothingIsSavedWhereNothingCanBeChosen();
      anObjectIsFoundByItsBucket();
      risksAndCountsAreNamed();
      theLogHasTheServerErrors();
      browser.go("about:blank");
    }
  }

  private void enter(String user, String key) {
    browser.forget();
    browser.go(server.console());
    keyboard.fill("User", user);
    browser.type("input[type=password]", key, Keys.ENTER);
    browser.awaitText("Sign out");
  }

  private void create(String bucket) {
    keyboard.press("New bucket");
    keyboard.fill("Name", bucket);
    keyboard.press("Create bucket");
  }

  private void storeTwoVersions(SwiftClient ann) throws IOException {
    assertThat(ann.post("/pictures", "X-Versions-Enabled", "true").statusCode()).isEqualTo(204);
    assertThat(ann.put("/pictures/a.txt", new byte[1024]).statusCode()).isEqualTo(201);
    assertThat(ann.put("/pictures/a.txt", new byte[2048]).statusCode()).isEqualTo(201);
  }

  private void aNameBelongsToOneAccount() throws IOException {
    browser.awaitText("Other accounts");
    look("newcomer-files");
    create("pictures");
    browser.awaitText("Another account has a bucket of that name");
    look("newcomer-name-taken");
    assertThat(server.client().head("/pictures").statusCode()).isEqualTo(404);
    browser.keys(Keys.ESCAPE);
    keyboard.press("photos");
    browser.awaitText("Buckets of photos");
    browser.awaitNoText("AUTH_");
  }

  private void nothingIsSavedWhereNothingCanBeChosen() {
    keyboard.press("Settings of pictures");
    keyboard.press("Event notifications");
    browser.awaitText("This cluster has no receivers.");
    keyboard.press("Storage policy");
    browser.awaitText("offers no other storage policy");
    browser.await("!document.querySelector('.setting form button')");
    look("newcomer-settings");
  }

  private void anObjectIsFoundByItsBucket() {
    keyboard.press("Cluster");
    keyboard.press("Find an object");
    find("pictures/a.txt", "All 3 replicas are in place and sound.");
    look("newcomer-found");
    find("s3://pictures/b.txt", "There is no such object.");
    look("newcomer-no-object");
    find("alias/pictures/a.txt", "There is no bucket or account \"alias\".");
    browser.awaitNoText("missing");
  }

  private void find(String text, String outcome) {
    keyboard.fill("Bucket and name", text);
    browser.keys(Keys.ENTER);
    browser.awaitText(outcome);
  }

  private void risksAndCountsAreNamed() {
    keyboard.press("Health");
    browser.awaitText("some disks would fail together");
    browser.awaitText("d1, d2, d3: these directories are on one file system");
    browser.awaitText("Current objects\n1 ");
    browser.awaitText("With earlier versions and parts of uploads\n2\n");
    browser.awaitText("3 KiB");
    keyboard.press("All disks in a table");
    browser.size(1440, 1500);
    look("newcomer-health");
    browser.awaitText("Every object has three replicas online.");
    assertThat(server.call(new StatusCommand()))
        .contains("one file system", "3.0 KiB", "1 current; 2 with earlier versions and parts");
    assertThat(server.call(new AccountsCommand())).containsPattern("(?m)^ +photos +1 +1 +3.0 KiB");
  }

  private void theLogHasTheServerErrors() throws IOException {
    SwiftClient owner = server.client();
    owner.createContainer("logged");
    HttpResponse<?> unsupported = owner.unsupported();
    assertThat(unsupported.statusCode()).isEqualTo(501);
    // Without a majority, the pages' own requests would fail, too.
    browser.go("about:blank");
    server.call(new DiskCommands(), "close", "d2", "--force");
    server.call(new DiskCommands(), "close", "d3", "--force");
    HttpResponse<?> failed = owner.get("/logged/o");
    assertThat(failed.statusCode()).isEqualTo(503);
    server.call(new DiskCommands(), "add", "d2", "d3");
    Waiting.await("the majority", () -> owner.get("/logged/p").statusCode() == 404);

    browser.go(server.console() + "#/cluster/log");
    String transaction = failed.headers().firstValue("X-Trans-Id").orElseThrow();
    browser.type("input[name=text]", transaction, Keys.ENTER);
    browser.awaitText(" this text.");
    browser.awaitText("answered GET /v1/AUTH_main/logged/o with 503");
    look("log");
    browser.type("input[name=text]", "x", Keys.ENTER);
    browser.awaitText("No server remembers this.");
    browser.press("Show all");
    browser.awaitText(transaction);
    browser.awaitNoText("with 501");
  }
}
