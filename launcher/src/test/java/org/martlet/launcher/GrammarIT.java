package org.martlet.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.cli.user.UserApi;
import org.martlet.common.json.Json;
import org.martlet.control.operator.Words;
import org.martlet.launcher.change.TestMachine;
import tools.jackson.databind.JsonNode;

/// Names, times and JSON of the commands, on a machine with the bucket `shop/photos`.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("features")
class GrammarIT {
  private TestMachine machine;
  private Path root;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    root = directory;
    machine = TestMachine.first(root, 1, toml -> toml.set("listen", "drain_grace", "0 s"));
    run(0, "users create shop:ann --owner");
    apply("shop", "photos");
  }

  private void apply(String account, String bucket) throws IOException {
    String text =
        "[[bucket]]\naccount = '%s'\nname = '%s'\nversioning = true\n".formatted(account, bucket);
    run(0, "apply " + Files.writeString(root.resolve("buckets.toml"), text));
  }

  @AfterAll
  void stop() {
    machine.close();
  }

  @Test
  void theQuotaOfAnUnknownAccountIsRefusedIfABucketHasItsName() {
    assertThat(run(1, "quota photos --bytes 1GB").err).contains("martlet quota shop/photos");
    assertThat(json("quota AUTH_photos").path("bytes").isNull()).isTrue();
    assertThat(run(0, "quota nobody --bytes 1GB").err)
        .contains("warning: there is no account nobody");
    assertThat(json("quota nobody").path("bytes").asLong()).isEqualTo(1_000_000_000);
    assertThat(run(0, "quota shop --bytes 1TiB").err).isEmpty();
    run(0, "users create young:bob");
    assertThat(run(0, "quota young --bytes 1TiB").err).isEmpty();
  }

  @Test
  void aQuotaIsReadAsItIsPrinted() {
    assertThat(run(0, "quota", "shop/photos", "--bytes", "1.5 GiB", "--objects", "1,000").out)
        .contains("1.5 GiB", "1,000");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "restore %s --status",
        "mirror status %s",
        "storage-policy --bucket %s",
        "quota %s",
        "where %s",
        "fsck %s",
        "segments %s",
        "access explain %s --user shop:ann --do s3:ListBucket"
      })
  void everyCommandTakesABucketWithItsAccount(String line) {
    for (String name : List.of("shop/photos", "AUTH_shop/photos")) {
      run(0, line.formatted(name));
    }
  }

  @Test
  void aContradictionOfAccountsIsRefused() {
    assertThat(run(2, "restore shop/photos --status --account other").err)
        .contains("--account other");
    run(0, "restore photos --status --account shop");
  }

  @Test
  void explainTakesEachFormOfAPath() {
    for (String line :
        List.of(
            "/photos/a --account shop --user shop:ann",
            "photos/a --account shop --user shop:ann",
            "shop/photos/a --user shop:ann")) {
      assertThat(run(0, "access explain --do s3:GetObject " + line).out).startsWith("allowed");
    }
  }

  @Test
  void printedTimesAreRead() {
    String shown = run(0, "keys create shop:ann --expires 2099-06-01").out;
    assertThat(shown).contains("until 2099-06-01 00:00:00 UTC");
    assertThat(run(0, "keys", "create", "shop:ann", "--expires", "2099-06-01 00:00:00 UTC").out)
        .contains("until 2099-06-01 00:00:00 UTC");
    String now = Words.date(Instant.now().minusSeconds(5));
    assertThat(run(0, "restore", "shop/photos", "--dry-run", "--to", now).err)
        .contains("Plan for " + now);
    run(0, "restore shop/photos --dry-run --to 1h30m");
  }

  @Test
  void aRestoreThatHidesEverythingSaysSo() throws Exception {
    apply("shop", "new");
    try (UserApi api = UserApi.asCluster(machine.home.clusterFile())) {
      api.ask("PUT", "/v1/AUTH_shop/new/a", "one");
    }
    assertThat(run(0, "restore shop/new --dry-run --to 1w").err).contains("hides every object");
    assertThat(run(0, "restore shop/photos --dry-run --to 1w").err)
        .contains("no change")
        .doesNotContain("warning", "hides every object");
  }

  @Test
  void repairIsCalledReplicationOnlyInJson() {
    run(0, "repair pause");
    assertThat(json("repair status").at("/servers/0/paused").asBoolean()).isTrue();
    assertThat(run(0, "jobs list").out)
        .containsPattern("repair +paused")
        .doesNotContain("replication");
    assertThat(json("jobs").findValuesAsString("name")).contains("replication");
    assertThat(run(0, "jobs resume repair").out).isEqualTo("repair goes on\n");
    assertThat(run(0, "repair status").out).contains("not paused");
  }

  @Test
  void aPasswordComesFromAFile() throws IOException {
    Path file = Files.writeString(root.resolve("password"), "correct horse\n");
    assertThat(run(0, "users reset-password shop:ann --password-file " + file).out)
        .isEqualTo("shop:ann has a new password\n");
    assertThat(run(0, "users create shop:bob --key-file " + file).out)
        .isEqualTo("shop:bob is created\n");
    assertThat(run(0, "users show shop:ann").out).containsPattern("cluster groups +\\.admin");
  }

  @ParameterizedTest
  @CsvSource({
    "users show shop:ann, /user",
    "secret, /servers/0/accepts/0",
    "encryption check, /keys",
    "encryption encrypt, /state",
    "storage-policy --bucket shop/photos, /state",
    "policies show readonly --account shop, /Statement"
  })
  void reportsAreJsonAndNothingElse(String line, String field) {
    assertThat(json(line).at(field).isMissingNode()).isFalse();
  }

  @Test
  void devicesLevelsAndMasterKeysAreJson() {
    assertThat(run(1, "encryption compact --check --json").out.lines())
        .isNotEmpty()
        .allMatch(line -> Json.MAPPER.readTree(line).has("device"));
    assertThat(
            json("log-level " + json("repair status").at("/servers/0/server").asString())
                .has("ROOT"))
        .isTrue();
    StringWriter out = new StringWriter();
    String[] words = {
      "encryption", "key-file", "create", root.resolve("keys").toString(), "--json"
    };
    Martlet.commandLine(words)
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(new StringWriter()))
        .execute(words);
    assertThat(Json.MAPPER.readTree(out.toString()).path("key").asString()).isEqualTo("default");
  }

  private record Printed(String out, String err) {}

  private JsonNode json(String line) {
    return Json.MAPPER.readTree(run(0, line + " --json").out);
  }

  private Printed run(int exitCode, String line) {
    return run(exitCode, line.split(" "));
  }

  private Printed run(int exitCode, String... given) {
    String[] words =
        Stream.concat(Stream.of(given), Stream.of("--cluster=" + machine.home.clusterFile()))
            .toArray(String[]::new);
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        Martlet.commandLine(words)
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(words);
    assertThat(code).as("%s%s", out, err).isEqualTo(exitCode);
    return new Printed(out.toString(), err.toString());
  }
}
