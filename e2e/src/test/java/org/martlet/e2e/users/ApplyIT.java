package org.martlet.e2e.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.declare.ApplyFileCommand;
import org.martlet.cli.user.KeysCommand;
import org.martlet.cli.user.PoliciesCommand;
import org.martlet.cli.user.UsersCommand;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.machine.Machine;
import picocli.CommandLine;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;

/// What an operator does without a log-in: `apply`, `keys import` and `users create --s3-key`. The
/// commands run in this process.
@Tag("operations")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedCluster.class)
class ApplyIT {
  private static final String SECRET = "wJalrXUtnFEMI/K7MDENG+bPxRfiCY";

  private Path work;
  private Machine machine;

  @BeforeAll
  void start(@TempDir Path directory, Machine given) {
    work = directory;
    machine = given;
  }

  private String run(Object command, int exitCode, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add(machine.clusterOption());
    all.addAll(List.of("--auth", machine.url() + "/auth/v1.0"));
    StringWriter output = new StringWriter();
    PrintWriter both = new PrintWriter(output);
    int code =
        new CommandLine(command).setOut(both).setErr(both).execute(all.toArray(String[]::new));
    assertThat(code).as(output.toString()).isEqualTo(exitCode);
    assertThat(output.toString()).doesNotContain(SECRET);
    return output.toString();
  }

  private String file(String text) throws IOException {
    return Files.writeString(Files.createTempFile(work, "given", ""), text).toString();
  }

  private String apply(int exitCode, String text) throws IOException {
    return run(new ApplyFileCommand(), exitCode, file(text));
  }

  private S3Client s3(String id, String secret) {
    return new Tenant(machine.url(), "").s3(id, secret);
  }

  @Test
  void theManualsFileIsShownAppliedAndRepeated() throws Exception {
    String page = Files.readString(MartletProcess.home().resolve("docs/run/apply.md"));
    String text =
        page.split("```(toml)?\n", -1)[1].replace(
            "secret_env = \"PHOTO_SECRET\"", "secret_file = '" + file(SECRET + "\n") + "'");
    String shown = run(new ApplyFileCommand(), 0, file(text), "--dry-run");
    String quoted = page.split("--dry-run\n|\\$ martlet apply photos.toml\n", -1)[1];
    assertThat(shown).containsSubsequence(quoted.split("\\.\\.\\.\n", -1));
    assertThat(run(new UsersCommand(), 0, "list", "photos")).isEqualTo("No users.\n");

    assertThat(apply(0, text)).isEqualTo(shown.replace("to make; none was made", "made"));
    assertThat(apply(0, "\uFEFF" + text.replace("\n", "\r\n"))).isEqualTo("Nothing to change.\n");
    try (S3Client s3 = s3("photo-app", SECRET)) {
      s3.putObject(put -> put.bucket("pictures").key("cat"), RequestBody.fromString("miaow"));
      assertThat(s3.getBucketVersioning(get -> get.bucket("pictures")).status())
          .isEqualTo(BucketVersioningStatus.ENABLED);

      String less =
          "[[bucket]]\naccount = 'photos'\nname = 'pictures'\ncors = []\nquota = 1\ntags = {}";
      assertThat(apply(0, less)).contains("- 500 GiB", "+ 1 bytes", "3 changes made");
      assertThat(apply(0, less)).isEqualTo("Nothing to change.\n");
      assertThat(s3.getBucketLifecycleConfiguration(get -> get.bucket("pictures")).rules())
          .hasSize(1);
      assertThat(s3.getObjectAsBytes(get -> get.bucket("pictures").key("cat")).asUtf8String())
          .isEqualTo("miaow");
      assertThatThrownBy(
              () ->
                  s3.putObject(
                      put -> put.bucket("pictures").key("b"), RequestBody.fromString("more")))
          .hasMessageContaining("quota");
    }
  }

  @Test
  void nothingChangesIfAnythingStandsInTheWay() throws Exception {
    String vault =
        """
        [[user]]
        name = "safe:bob"
        key = "the first one"
        [[key]]
        user = "safe:bob"
        id = "safe-bob"
        secret = "%s"
        [[account]]
        name = "safe"
        quota_objects = 10
        [[bucket]]
        account = "safe"
        name = "vault"
        storage_policy = "Policy-0"
        object_lock = true
        retention = { mode = "governance", days = 1 }
        readers = ["safe:bob"]
        block_public_access = true
        """
            .formatted(SECRET);
    apply(0, vault);
    assertThat(apply(0, vault)).isEqualTo("Nothing to change.\n");
    try (S3Client s3 = s3("safe-bob", SECRET)) {
      assertThat(s3.listObjectsV2(list -> list.bucket("vault")).contents()).isEmpty();
    }
    SwiftClient swift = SwiftClient.login(machine.url(), "safe:bob", "the first one");
    assertThat(swift.list("vault")).isEmpty();
    assertThat(swift.put("/vault/a", new byte[1]).statusCode()).as("a reader").isEqualTo(403);
    String unfit =
        """
        user = [{ name = "safe:new" },
          { name = "safe:bob", owner = true }, { name = "admin:admin" }]
        key = [{ user = "safe:new", id = "safe-bob", secret = "another one" }]
        [[bucket]]
        account = "safe"
        name = "vault"
        versioning = false
        public_read = true
        [[bucket]]
        account = "safe"
        name = "golden"
        storage_policy = "gold"
        [[user2]]
        """;
    assertThat(apply(2, unfit)).contains("line 13: user2 is unknown");
    assertThat(apply(1, unfit.replace("[[user2]]", "")))
        .contains(
            "admin:admin is a user of proxy-server.toml",
            "line 3: key safe-bob: The access key safe-bob belongs to safe:bob",
            "line 7: bucket vault: it has Object Lock",
            "line 8: bucket vault: its public access block",
            "line 9: bucket golden: there is no storage policy gold");
    assertThat(apply(1, "user = [{ name = 'safe:bob', owner = true }]"))
        .contains("would gain rights");
    assertThat(run(new UsersCommand(), 0, "list", "safe")).doesNotContain("safe:new", ".admin");

    String rotated = vault.replace(SECRET, "the next one").replace("the first one", "the second");
    assertThat(apply(0, rotated))
        .isEqualTo("~ user safe:bob: key\n~ key safe-bob: secret\n2 changes made.\n");
    try (S3Client s3 = s3("safe-bob", SECRET)) {
      assertThatThrownBy(s3::listBuckets).hasMessageContaining("signature");
    }
  }

  @Test
  void aNewUserGetsAnS3KeyAndKeepsOldOnes() throws Exception {
    Map<String, String> variables =
        run(new UsersCommand(), 0, "create", "moved:ann", "--owner", "--s3-key")
            .lines()
            .filter(line -> line.startsWith("export "))
            .map(line -> line.substring("export ".length()).split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    assertThat(variables).containsEntry("AWS_ENDPOINT_URL", machine.url());
    try (S3Client s3 =
        s3(variables.get("AWS_ACCESS_KEY_ID"), variables.get("AWS_SECRET_ACCESS_KEY"))) {
      s3.createBucket(create -> create.bucket("moved"));
    }

    String keys = "moved:ann ann+old@example.com " + SECRET + "\n";
    assertThat(run(new KeysCommand(), 1, "import", "--file", file(keys + "no:body KEY2 " + SECRET)))
        .contains("line 2: There is no user no:body")
        .doesNotContain("is imported");
    assertThat(run(new KeysCommand(), 0, "import", "--file", file(keys)))
        .isEqualTo("ann+old@example.com of moved:ann is imported\n");
    assertThat(
            run(
                new KeysCommand(),
                0,
                "import",
                "moved:ann",
                "ann+old@example.com",
                "--secret-file",
                file(SECRET)))
        .contains("is unchanged");
    assertThat(run(new KeysCommand(), 2, "import", "moved:ann", "KEY3", SECRET))
        .contains("--secret-file");
    try (S3Client s3 = s3("ann+old@example.com", SECRET)) {
      assertThat(s3.listBuckets().buckets()).hasSize(1);
      run(new KeysCommand(), 0, "revoke", "ann+old@example.com");
      assertThatThrownBy(s3::listBuckets).hasMessageContaining("403");
    }
  }

  @Test
  void policiesAreImportedDeclaredAndRepeated() throws Exception {
    String document =
        "{\"Statement\": [{\"Effect\": \"Allow\", \"Action\": [\"s3:Get*\", \"admin:*\"], \"Resource\": \"*\"}]}";
    String declared =
        """
        [[policy]]
        account = "ruled"
        name = "get"
        document = '%s'
        groups = ["%s"]
        """;

    assertThat(
            run(
                new PoliciesCommand(),
                0,
                "import",
                file("{\"get\": " + document + "}"),
                "--account",
                "ruled"))
        .contains("get is imported", "admin:* has no effect");
    assertThat(apply(0, declared.formatted(document, "a"))).contains("+ group a");
    assertThat(apply(0, declared.formatted(document, "b"))).contains("+ group b", "- group a");
    assertThat(apply(0, declared.formatted(document, "b"))).contains("Nothing to change");
    assertThat(apply(2, declared.formatted("{}", "b"))).contains("no Statement");
    assertThat(run(new PoliciesCommand(), 0, "list", "--account", "ruled"))
        .contains("group b", "readonly");
    assertThat(run(new PoliciesCommand(), 2, "list")).contains("--account");
  }
}
