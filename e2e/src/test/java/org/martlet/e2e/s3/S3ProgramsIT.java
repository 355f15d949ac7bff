package org.martlet.e2e.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.e2e.Listings;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.Tenant;

/// Programs that people keep files and backups with, through the S3 API.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedCluster.class)
@Tag("clients")
class S3ProgramsIT {
  /// What `.ci/run` installs.
  private static final Path CLIENTS =
      Path.of(System.getProperty("user.home"), ".cache/martlet-clients");

  private static final String LOCK = "--object-lock-enabled-for-bucket";

  private Path work;
  private Path tree;
  private Tenant tenant;

  @BeforeAll
  void start(@TempDir Path directory, Tenant tenant) throws IOException {
    work = directory;
    tree = Files.createDirectories(work.resolve("tree/a/ü b")).getParent().getParent();
    byte[] large = new byte[7_000_000];
    new Random(7).nextBytes(large);
    Files.write(tree.resolve("large"), large);
    for (int i = 0; i < 5; i++) {
      Files.writeString(tree.resolve("a/ü b/file " + i), "content " + i);
    }
    this.tenant = tenant;
  }

  /// Runs a program with the keys in its environment, as their users do.
  ///
  /// @param program by its name, or its path if it is one of [#CLIENTS]
  private String run(String program, String... arguments) {
    boolean found =
        Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(directory -> Files.isExecutable(Path.of(directory).resolve(program)));
    String from = program.contains("/") ? ".ci/run installs it" : "Debian has it";
    assumeTrue(found, program + " is not there (" + from + "): this test is skipped");
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "-u",
                "AWS_CA_BUNDLE",
                "AWS_ACCESS_KEY_ID=" + tenant.owner(),
                "AWS_SECRET_ACCESS_KEY=" + Tenant.KEY,
                "AWS_REGION=us-east-1",
                "AWS_EC2_METADATA_DISABLED=true",
                "RESTIC_PASSWORD=secret",
                "RESTIC_REPOSITORY=s3:" + tenant.url() + "/restic",
                "MC_CONFIG_DIR=" + work.resolve("mc"),
                program));
    command.addAll(List.of(arguments));
    MartletProcess.Finished finished = MartletProcess.run(command, work);
    assertThat(finished.exitCode()).as("%s printed:%n%s", command, finished.output()).isZero();
    return finished.output();
  }

  /// @param directory in it, as `.ci/run` installs them
  private static String client(String directory, String name) {
    return CLIENTS.resolve(directory).resolve("bin").resolve(name).toString();
  }

  private String rclone(String program, String... arguments) {
    List<String> all =
        new ArrayList<>(
            List.of(
                "--s3-provider=Other",
                "--s3-env-auth",
                "--s3-endpoint=" + tenant.url(),
                "--retries=1"));
    all.addAll(List.of(arguments));
    return run(program, all.toArray(String[]::new));
  }

  private String s3cmd(String... arguments) {
    String host = tenant.url().substring("http://".length());
    List<String> all =
        new ArrayList<>(
            List.of("--host=" + host, "--host-bucket=" + host, "--no-ssl", "--no-progress"));
    all.addAll(List.of(arguments));
    return run("s3cmd", all.toArray(String[]::new));
  }

  /// Debian's is from 2022, the other one stands on the Go SDK's second version.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("gate")
  void rcloneCopiesChecksMovesAndPurges(boolean isNew) {
    String rclone = isNew ? client("programs", "rclone") : "rclone";
    rclone(rclone, "copy", tree.toString(), ":s3:rclone/from");
    assertThat(rclone(rclone, "check", "--download", tree.toString(), ":s3:rclone/from"))
        .contains("0 differences found");
    // Nothing is copied again: the times of files are kept in metadata.
    assertThat(rclone(rclone, "copy", "-v", tree.toString(), ":s3:rclone/from"))
        .contains("nothing to transfer");
    rclone(rclone, "move", ":s3:rclone/from", ":s3:rclone/to");
    assertThat(rclone(rclone, "lsf", "-R", ":s3:rclone"))
        .contains("to/a/ü b/file 4")
        .doesNotContain("from");
    rclone(rclone, "purge", ":s3:rclone");
    assertThat(rclone(rclone, "lsd", ":s3:")).doesNotContain("rclone");
  }

  @Test
  @Tag("gate")
  void resticBacksUpForgetsChecksAndRestores() throws IOException {
    run("restic", "init");
    run("restic", "backup", tree.toString());
    run("restic", "backup", tree.toString());
    run("restic", "forget", "--keep-last", "1", "--prune");
    assertThat(run("restic", "check", "--read-data")).contains("no errors were found");
    Path restored = work.resolve("restored");
    run("restic", "restore", "latest", "--target", restored.toString());
    assertThat(restored.resolve(tree.toString().substring(1)).resolve("large"))
        .hasSameBinaryContentAs(tree.resolve("large"));
  }

  /// As docs/use/object-lock.md says. Somebody who has the keys lets restic forget a snapshot, and
  /// then removes all old versions.
  @Test
  void resticsSnapshotsInALockedBucketCannotBeDestroyed() throws IOException {
    String[] s3api = {"--region=us-east-1", "--endpoint-url=" + tenant.url(), "s3api"};
    run("aws", s3api[0], s3api[1], s3api[2], "create-bucket", "--bucket=vault", LOCK);
    String rule = "ObjectLockEnabled=Enabled,Rule={DefaultRetention={Mode=COMPLIANCE,Days=30}}";
    String[] locked = {"--bucket=vault", "--object-lock-configuration=" + rule};
    run("aws", s3api[0], s3api[1], s3api[2], "put-object-lock-configuration", locked[0], locked[1]);

    String repository = "--repo=s3:" + tenant.url() + "/vault";
    Path report = Files.createDirectory(work.resolve("documents")).resolve("report");
    run("restic", repository, "init");
    Files.writeString(report, "of the first day");
    run("restic", repository, "backup", "--tag=first", report.toString());
    assertThat(run("restic", repository, "check", "--read-data")).contains("no errors were found");
    assertThat(restored(repository, report)).hasContent("of the first day");
    Instant firstDay = Listings.boundary();

    Files.writeString(report, "of the second day");
    run("restic", repository, "backup", report.toString());
    run("restic", repository, "forget", "--keep-last=1", "--prune");
    assertThat(restored(repository, report)).hasContent("of the second day");
    assertThat(run("restic", repository, "snapshots")).doesNotContain("first");
    assertThatThrownBy(() -> rclone("rclone", "backend", "cleanup-hidden", ":s3:vault"))
        .hasMessageContaining("AccessDenied");

    String earlier = work.resolve("vault-of-the-first-day").toString();
    rclone("rclone", "copy", "--s3-version-at=" + firstDay, ":s3:vault", earlier);
    assertThat(restored("--repo=" + earlier, report)).hasContent("of the first day");
  }

  private Path restored(String repository, Path file) throws IOException {
    Path to = Files.createTempDirectory(work, "restored");
    run("restic", repository, "restore", "latest", "--no-lock", "--target=" + to);
    return to.resolve(file.toString().substring(1));
  }

  @Test
  @Tag("gate")
  void s3cmdPutsListsCopiesAndDeletes() {
    s3cmd("mb", "s3://s3cmd");
    s3cmd("put", tree.resolve("large").toString(), "s3://s3cmd/large");
    assertThat(s3cmd("info", "s3://s3cmd/large")).contains("File size: 7000000");
    s3cmd("setacl", "--acl-public", "s3://s3cmd/large");
    assertThat(s3cmd("info", "s3://s3cmd/large")).contains("*anon*: READ");
    s3cmd("setacl", "--acl-private", "s3://s3cmd/large");
    assertThat(s3cmd("info", "s3://s3cmd/large")).doesNotContain("*anon*");
    s3cmd("cp", "s3://s3cmd/large", "s3://s3cmd/copy");
    Path got = work.resolve("got");
    assertThatThrownBy(() -> s3cmd("mv", "s3://s3cmd/copy", "s3://s3cmd/copy"))
        .hasMessageContaining("s3cmd mv would");
    s3cmd("get", "s3://s3cmd/copy", got.toString());
    assertThat(got).hasSameBinaryContentAs(tree.resolve("large"));
    s3cmd("del", "--recursive", "--force", "s3://s3cmd");
    s3cmd("rb", "s3://s3cmd");
  }

  /// A key that a user has made works like the user's own until it is revoked.
  @Test
  void accessKeysAreMadeUsedAndRevoked() {
    s3cmd("mb", "s3://keys");
    Map<String, String> made = new HashMap<>();
    martlet("create", "--description", "for s3cmd")
        .lines()
        .filter(line -> line.startsWith("export "))
        .map(line -> line.substring("export ".length()).split("=", 2))
        .forEach(variable -> made.put(variable[0], variable[1]));
    String id = made.get("AWS_ACCESS_KEY_ID");
    String[] key = {
      "--access_key=" + id, "--secret_key=" + made.get("AWS_SECRET_ACCESS_KEY"), "ls", "s3://"
    };
    assertThat(s3cmd(key)).contains("s3://keys");
    assertThat(martlet("list")).contains(id, "for s3cmd");
    martlet("revoke", id);
    assertThatThrownBy(() -> s3cmd(key)).hasMessageContaining("InvalidAccessKeyId");
    assertThat(martlet("list")).doesNotContain(id);
  }

  private String martlet(String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "ST_AUTH=" + tenant.url() + "/auth/v1.0",
                "ST_USER=" + tenant.owner(),
                "ST_KEY=" + Tenant.KEY,
                MartletProcess.home().resolve("martlet").toString(),
                "keys"));
    command.addAll(List.of(arguments));
    MartletProcess.Finished finished = MartletProcess.run(command, work);
    assertThat(finished.exitCode()).as(finished.output()).isZero();
    return finished.output();
  }

  /// With uploads in parts, a copy of what was uploaded so, and a region that is not ours.
  @Test
  @Tag("short")
  void theAwsCommandLineKeepsLargeFiles() throws IOException {
    Path large = work.resolve("larger");
    Files.write(large, new byte[20_000_000]);
    String[] to = {"--region=eu-central-1", "--endpoint-url=" + tenant.url(), "s3"};
    run("aws", to[0], to[1], to[2], "mb", "s3://aws");
    run("aws", to[0], to[1], to[2], "cp", "--no-progress", large.toString(), "s3://aws/large");
    run("aws", to[0], to[1], to[2], "cp", "--no-progress", "s3://aws/large", "s3://aws/copy");
    Path got = work.resolve("aws-got");
    run("aws", to[0], to[1], to[2], "cp", "--no-progress", "s3://aws/copy", got.toString());
    assertThat(got).hasSameBinaryContentAs(large);
    run("aws", to[0], to[1], to[2], "rb", "--force", "s3://aws");
  }

  /// MinIO's own client. Its `alias set` wants a secret of 8 letters, its file takes any.
  /// The command line uses each connection again. It would wait for the time limit, and try again,
  /// if the answer to an empty file confused it.
  @Test
  void theAwsCommandLineStoresEmptyFilesBesideOthers() throws IOException {
    run("aws", "--endpoint-url", tenant.url(), "s3", "mb", "s3://empties");
    Path files = Files.createDirectories(work.resolve("empty"));
    for (int i = 0; i < 30; i++) {
      Files.writeString(files.resolve("file" + i), i % 2 == 0 ? "" : "content");
    }
    run(
        "env",
        "AWS_MAX_ATTEMPTS=1",
        "aws",
        "--cli-read-timeout",
        "30",
        "--endpoint-url",
        tenant.url(),
        "s3",
        "sync",
        "--no-progress",
        files.toString(),
        "s3://empties");
  }

  @Test
  @Tag("gate")
  void mcMirrorsMovesTagsAndRemoves() throws IOException {
    Files.writeString(
        Files.createDirectories(work.resolve("mc")).resolve("config.json"),
        """
        {"version": "10", "aliases": {"martlet": {
          "url": "%s", "accessKey": "%s", "secretKey": "%s", "api": "s3v4", "path": "auto"}}}
        """
            .formatted(tenant.url(), tenant.owner(), Tenant.KEY));
    String mc = client("programs", "mc");
    run(mc, "mb", "martlet/minio");
    run(mc, "mirror", tree.toString(), "martlet/minio/tree");
    assertThat(run(mc, "diff", tree.toString(), "martlet/minio/tree")).isBlank();
    run(mc, "mv", "martlet/minio/tree/large", "martlet/minio/moved");
    run(mc, "tag", "set", "martlet/minio/moved", "colour=red");
    assertThat(run(mc, "tag", "list", "martlet/minio/moved")).contains("red");
    assertThat(run(mc, "ls", "-r", "martlet/minio")).contains("tree/a/ü b/file 4", "moved");
    assertThat(run(mc, "cat", "martlet/minio/tree/a/ü b/file 4")).isEqualTo("content 4");
    run(mc, "rb", "--force", "martlet/minio");
  }

  @Test
  void theSdkForJavaScriptDoesADaysWork() throws IOException {
    Path modules = CLIENTS.resolve("sdk-js/node_modules");
    assumeTrue(
        Files.isDirectory(modules),
        "the SDK for JavaScript is not there (.ci/run installs it): this test is skipped");
    Files.createSymbolicLink(work.resolve("node_modules"), modules);
    Path program = work.resolve("sdk.mjs");
    try (InputStream source = S3ProgramsIT.class.getResourceAsStream("/s3/sdk.mjs")) {
      Files.copy(source, program);
    }
    assertThat(run("node", program.toString(), tenant.url())).endsWith("done\n");
  }

  /// `TlsIT` has the same program: over TLS it sends another form of body.
  @Test
  void theSdkForGoDoesADaysWork() {
    assertThat(run(CLIENTS.resolve("sdk-go").toString(), tenant.url())).endsWith("done\n");
  }

  /// OpenTofu keeps its state as Terraform does, by the Go SDK of today. Nothing is asked of
  /// Amazon: that is what the four lines with `skip` are for.
  @Test
  void openTofuKeepsItsStateAndLocksIt() throws IOException {
    tenant.client().put("/terraform", new byte[0]);
    Path directory = Files.createDirectory(work.resolve("terraform"));
    Files.writeString(
        directory.resolve("main.tf"),
        """
        terraform {
          backend "s3" {
            bucket                      = "terraform"
            key                         = "prod/state"
            region                      = "us-east-1"
            endpoints                   = { s3 = "%s" }
            encrypt                     = %b
            use_path_style              = true
            use_lockfile                = true
            skip_credentials_validation = true
            skip_metadata_api_check     = true
            skip_region_validation      = true
            skip_requesting_account_id  = true
          }
        }
        resource "terraform_data" "greeting" {
          input = "hello"
        }
        """
            .formatted(tenant.url(), tenant.encrypts()));
    String there = "-chdir=" + directory;
    String tofu = client("tofu", "tofu");
    run(tofu, there, "init", "-input=false", "-no-color");
    run(tofu, there, "apply", "-input=false", "-no-color", "-auto-approve");
    assertThat(run(tofu, there, "state", "list")).contains("terraform_data.greeting");

    tenant
        .client()
        .put(
            "/terraform/prod/state.tflock",
            "{\"ID\": \"1\", \"Who\": \"somebody else\"}".getBytes(UTF_8));
    assertThatThrownBy(() -> run(tofu, there, "destroy", "-no-color", "-auto-approve"))
        .hasMessageContaining("Error acquiring the state lock")
        .hasMessageContaining("somebody else");
    run(tofu, there, "force-unlock", "-force", "1");
    run(tofu, there, "destroy", "-no-color", "-auto-approve");
    assertThat(run(tofu, there, "plan", "-no-color")).contains("1 to add");
  }

  /// Files are changed in place, which is a copy of all the others' parts.
  @Test
  void s3fsMountsABucket() throws IOException {
    assumeTrue(
        Files.isWritable(Path.of("/dev/fuse")),
        "/dev/fuse is not there for this user: this test is skipped");
    tenant.client().put("/mounted", new byte[0]);
    Path mount = Files.createDirectory(work.resolve("mount"));
    String[] options = {"-o", "url=" + tenant.url(), "-o", "use_path_request_style"};
    run("s3fs", "mounted", mount.toString(), options[0], options[1], options[2], options[3]);
    try {
      run("cp", "-r", tree.toString(), mount.resolve("tree").toString());
      Path file = mount.resolve("tree/a/ü b/file 1");
      Files.writeString(file, " and more", StandardOpenOption.APPEND);
      Files.move(mount.resolve("tree/a"), mount.resolve("renamed"));
      assertThat(mount.resolve("renamed/ü b/file 1")).hasContent("content 1 and more");
      assertThat(mount.resolve("tree/large")).hasSameBinaryContentAs(tree.resolve("large"));
      run("rm", "-r", mount.resolve("tree").toString());
      assertThat(mount.toFile().list()).containsExactly("renamed");
    } finally {
      run("fusermount", "-u", mount.toString());
    }
  }
}
