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
import org.martlet.common.model.ObjectPath;
import org.martlet.common.runtime.Waiting;
import org.martlet.launcher.role.AgedImports;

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
    addRemote(name, "old:owner");
    return name + " --account new --bucket " + name;
  }

  private void addRemote(String name, String user) throws Exception {
    run(
        0,
        new RemoteCommand(),
        "add %s http://%s --swift-user %s --secret-file %s"
            .formatted(
                name,
                machine.api.proxy().host(),
                user,
                Files.writeString(root.resolve("secret"), PASSWORD)));
  }

  @Test
  void anImportIsRunRepeatedVerifiedAndFinished() throws Exception {
    String run = "run " + prepare("photos");
    assertThat(imports(0, run + " --dry-run")).contains("which objects it encrypts");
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
  void thePlanAndTheVerificationAreJsonAndTakeABucketWithItsAccount() throws Exception {
    String run = "run " + prepare("maps");
    assertThat(imports(0, run + " --dry-run --json")).contains("\"source_bucket\":\"maps\"");
    assertThat(imports(2, run + " --json --yes")).contains("goes with --dry-run");
    imports(0, run + " --yes");
    for (String name : List.of("new/maps", "AUTH_new/maps")) {
      String verify = "verify maps --json --report " + root.resolve("maps") + " --bucket " + name;
      assertThat(imports(0, verify)).contains("{\"last\":{");
    }
    imports(1, "finish maps --bucket old/maps");
    imports(0, "finish maps --bucket new/maps --report " + root.resolve("maps"));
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
  void aRunNamesLeftoversAndAConflictStopsTheEnd() throws Exception {
    String run = "run " + prepare("locks") + " --yes";
    imports(0, run);
    machine.api.ask("DELETE", "/v1/AUTH_old/locks/b", "");
    assertThat(imports(0, run)).contains("leftover: AUTH_new/locks/b");
    assertThat(imports(0, run + " --remove-leftovers"))
        .contains("leftover: AUTH_new/locks/b: A large object or symlink");
    machine.api.ask("DELETE", "/v1/AUTH_new/locks/a", "");
    put("old/locks/a", "later");
    put("old/locks/b", "again");

    assertThat(imports(0, run))
        .contains("conflict: AUTH_new/locks/a: It was deleted or has expired here");
    assertThat(imports(1, "finish locks")).contains("conflicts 1 object,", "stays open");

    put("new/locks/a", "later");
    assertThat(imports(2, "finish locks --report " + root.resolve("no/such")))
        .contains("Repeat the command with --report FILE");
    Path report = root.resolve("last");
    imports(0, "finish locks --report " + report);
    assertThat(Files.readAllLines(report)).hasSize(2).last().asString().contains("changed_here");
    assertThat(get("new/locks/b")).isEqualTo("again");
  }

  @Test
  @Tag("import")
  void aRunRemovesAVersionThatSwiftHasRemoved() throws Exception {
    String run = "run " + prepare("history") + " --yes";
    machine.api.send(new Call("POST", "/v1/AUTH_old/history").with("X-Versions-Enabled", "true"));
    String object = "/v1/AUTH_old/history/c";
    String first =
        machine
            .api
            .send(new Call("PUT", object))
            .headers()
            .firstValue("X-Object-Version-Id")
            .orElseThrow();
    put("old/history/c", "second");
    imports(0, run);
    machine.api.ask("DELETE", object + "?version-id=" + first, "");

    assertThat(imports(0, run + " --remove-leftovers")).contains("removed: AUTH_new/history/c");
  }

  @Test
  @Tag("import")
  void noLeftoverIsRemovedInABucketThatIsLeftOut() throws Exception {
    machine.api.createUser("old:reseller", List.of(".reseller_admin"), Optional.of(PASSWORD));
    addRemote("wide", "old:reseller");
    for (String account : List.of("p", "q", "r")) {
      put(account + "/c", "");
    }
    String two = "run wide --yes --source-account AUTH_p --source-account AUTH_q";
    String all = two + " --source-account AUTH_r";
    imports(0, all);

    assertThat(imports(2, two + " --remove-leftovers")).contains("AUTH_r/c", "--bucket");
    imports(0, all + " --remove-leftovers");
  }

  @Test
  @Tag("import")
  void aStoppedImportIsVerifiedAndFinishedAndStopsNoOther() throws Exception {
    String arguments = prepare("slow") + " --bucket quick --yes";
    put("old/quick", "");
    imports(0, "attach " + arguments);
    imports(0, "start slow --bucket slow");
    imports(0, "status slow --wait");
    AgedImports.stop(machine.cluster(), ObjectPath.container("AUTH_new", "slow"));
    put("old/slow/late", "three");
    put("old/quick/late", "three");

    assertThat(imports(1, "verify slow --bucket slow --report " + root.resolve("stopped")))
        .contains("missing: AUTH_new/slow/late", "problems 1");
    assertThat(imports(1, "finish slow --bucket slow")).contains("stays open");
    assertThat(imports(0, "start slow")).contains("write to 1 bucket.");
    assertThat(imports(1, "run " + arguments).replaceAll("\\s+", " "))
        .contains("problems 1", "martlet import cancel slow --account AUTH_new --bucket slow");

    put("new/slow/late", "three");
    assertThat(imports(0, "finish slow")).endsWith("The import of 2 buckets is finished.\n");
    assertThat(get("new/quick/late")).isEqualTo("three");
    assertThat(imports(0, "status slow")).contains("No bucket is open.");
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
