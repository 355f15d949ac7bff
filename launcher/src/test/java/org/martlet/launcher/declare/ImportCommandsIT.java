package org.martlet.launcher.declare;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.imports.ImportCommands;
import org.martlet.cli.remote.RemoteCommand;
import org.martlet.cli.status.JobsCommand;
import org.martlet.cli.user.ProxyClient.Call;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.runtime.Waiting;

/// A machine imports one of its accounts into another one. Each test has a remote and a bucket of
/// its own.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ImportCommandsIT {
  private static final String PASSWORD = "a-long-enough-password";
  private Path root;
  private AppliedMachine machine;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    root = directory;
    machine = new AppliedMachine(root);
    machine.api.createUser("old:owner", List.of(".admin"), Optional.of(PASSWORD));
    machine.api.createUser("new:owner", List.of(".admin"), Optional.of(PASSWORD));
  }

  @AfterAll
  void stop() {
    machine.close();
  }

  private String run(int exitCode, Object command, String line) {
    return machine.run(exitCode, command, List.of(line.split(" ")), line);
  }

  private String imports(int exitCode, String line) {
    return run(exitCode, new ImportCommands(), line).replaceAll(" +", " ");
  }

  private void put(String path, String body) throws Refused {
    machine.api.ask("PUT", "/v1/AUTH_" + path, body);
  }

  private String get(String path) throws Refused {
    return machine.api.ask("GET", "/v1/AUTH_" + path, "");
  }

  /// @return the arguments of `run` and `attach`
  private String prepare(String name) throws Exception {
    put("old/" + name, "");
    put("old/" + name + "/a", "one");
    put("old/" + name + "/b", "two");
    put("new/" + name, "");
    run(
        0,
        new RemoteCommand(),
        "add %s http://%s --swift-user old:owner --secret-file %s"
            .formatted(
                name,
                machine.api.proxy().host(),
                Files.writeString(root.resolve("secret"), PASSWORD)));
    return name + " --account new --bucket " + name;
  }

  @Test
  void anImportIsRunRepeatedVerifiedAndFinished() throws Exception {
    String run = "run " + prepare("photos");
    imports(0, run + " --dry-run");
    assertThat(imports(2, run)).contains("add --yes");
    assertThat(imports(0, "status photos")).contains("No bucket is open.");
    assertThat(imports(0, run + " --yes --bytes-per-second 1MiB"))
        .contains("new here 2 objects, 6 B", "martlet import finish photos");
    assertThat(run(1, new RemoteCommand(), "remove photos"))
        .contains("the import of AUTH_new/photos");
    assertThat(run(0, new JobsCommand(), "--json")).contains("\"import/photos\"");
    assertThat(imports(1, "finish photos --verified")).contains("Verify them first");

    put("new/photos/a", "mine");
    put("old/photos/late", "three");
    Path report = root.resolve("report");
    imports(1, "verify photos --bytes --report " + report);
    assertThat(Files.readAllLines(report))
        .hasSize(3)
        .last()
        .asString()
        .contains("\"missing\"", "\"late\"");
    assertThat(imports(1, "finish photos")).contains("missing: AUTH_new/photos/late", "stays open");

    assertThat(imports(0, run + " --yes"))
        .contains("new here 1 object,", "changed here: AUTH_new/photos/a");
    assertThat(imports(0, "finish photos")).endsWith("The import of 1 bucket is finished.\n");
    assertThat(imports(0, run + " --yes")).contains("its import has ended", "no bucket to import");
    assertThat(imports(0, run + " --again --dry-run")).contains("buckets: photos");
    assertThat(get("new/photos/a") + get("new/photos/b") + get("new/photos/late"))
        .isEqualTo("minetwothree");
    run(0, new RemoteCommand(), "remove photos");
  }

  @Test
  @Tag("import")
  void bucketsAreAttachedStartedAndCancelled() throws Exception {
    String arguments = prepare("live");
    assertThat(imports(1, "start live")).contains("import attach live");
    imports(0, "attach " + arguments + " --yes");
    assertThat(imports(0, "status live")).contains("AUTH_new live attached");
    assertThat(imports(1, "start live --bucket live --bucket typo")).contains("typo");
    imports(0, "start live");
    assertThat(imports(0, "status live --wait --buckets"))
        .contains("new here 2 objects", "AUTH_new live started");
    imports(2, "cancel live");
    assertThat(imports(0, "cancel live --yes")).contains("1 bucket");
    assertThat(get("new/live/a")).isEqualTo("one");
  }

  @Test
  @Tag("import")
  void whatSwiftListsButDoesNotServeIsNamedBeforeTheEnd() throws Exception {
    imports(0, "run " + prepare("logs") + " --yes");
    // It stays listed for the expirer's grace.
    String brief = "/v1/AUTH_old/logs/brief";
    machine.api.send(new Call("PUT", brief).with("X-Delete-After", "2"));
    Waiting.await(
        "the expiry", () -> machine.api.send(new Call("HEAD", brief)).statusCode() == 404);

    assertThat(imports(1, "finish logs")).contains("unserved: AUTH_new/logs/brief", "--verified");
    Path report = root.resolve("unserved");
    imports(0, "status logs --report " + report);
    assertThat(Files.readAllLines(report)).hasSize(2).last().asString().contains("brief");
    imports(0, "finish logs --verified");
  }

  @Test
  @Tag("import")
  void whatTheSourceDeletedAfterItsCopyIsNamedBeforeTheEnd() throws Exception {
    imports(0, "run " + prepare("drafts") + " --yes");
    machine.api.ask("DELETE", "/v1/AUTH_old/drafts/b", "");
    put("new/drafts/mine", "mine");

    assertThat(imports(1, "finish drafts"))
        .contains("leftovers 1 object,", "leftover: AUTH_new/drafts/b", "--verified");
    assertThat(get("new/drafts/b")).isEqualTo("two");
    machine.api.ask("DELETE", "/v1/AUTH_new/drafts/b", "");
    imports(0, "finish drafts");
  }

  @Test
  @Tag("import")
  void aRunRemovesLeftoversAndAConflictStopsTheEnd() throws Exception {
    String run = "run " + prepare("locks") + " --yes";
    imports(0, run);
    machine.api.ask("DELETE", "/v1/AUTH_old/locks/b", "");
    assertThat(imports(0, run)).contains("leftover: AUTH_new/locks/b");
    assertThat(imports(0, run + " --remove-leftovers")).contains("removed: AUTH_new/locks/b");
    machine.api.ask("DELETE", "/v1/AUTH_new/locks/a", "");
    put("old/locks/a", "later");
    put("old/locks/b", "again");

    assertThat(imports(0, run)).contains("conflict: AUTH_new/locks/a");
    assertThat(imports(1, "finish locks")).contains("conflicts 1 object,", "stays open");

    put("new/locks/a", "later");
    Path report = root.resolve("last");
    imports(0, "finish locks --report " + report);
    assertThat(Files.readAllLines(report)).hasSize(2).last().asString().contains("changed_here");
    assertThat(get("new/locks/b")).isEqualTo("again");
  }

  @Test
  void mistakesAreNamed() {
    assertThat(imports(1, "status none")).contains("There is no remote none");
    assertThat(imports(2, "--dry-run cancel none --yes")).contains("after 'import cancel'");
    assertThat(imports(2, "start none --transfers 0")).contains("from 1 to 128");
    assertThat(imports(2, "start none --bytes-per-second 1KiB")).contains("1 MiB");
    assertThat(imports(2, "--dry-run")).contains("ARCHIVE");
    assertThat(imports(2, root.resolve("none.zip") + " --dry-run"))
        .contains("none.zip")
        .doesNotContain("Unmatched");
  }
}
