package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Clients that nobody here wrote, as their users call them.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedCluster.class)
@Tag("clients")
class RealClientsIT {
  private Path work;
  private Path tree;
  private Tenant tenant;

  @BeforeAll
  void start(@TempDir Path directory, Tenant tenant) throws IOException {
    work = directory;
    tree = Files.createDirectory(work.resolve("tree"));
    SampleTree.write(tree, 7);
    this.tenant = tenant;
  }

  private static void assumeProgram(String name) {
    boolean found =
        Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(directory -> Files.isExecutable(Path.of(directory, name)));
    assumeTrue(found, name + " is not installed (Debian has it): this test is skipped");
  }

  private String run(List<String> command) {
    MartletProcess.Finished finished = MartletProcess.run(command, work);
    assertThat(finished.exitCode()).as("%s printed:%n%s", command, finished.output()).isZero();
    return finished.output();
  }

  private String rclone(String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "rclone",
                "--swift-auth=" + tenant.url() + "/auth/v1.0",
                "--swift-user=" + tenant.owner(),
                "--swift-key=" + Tenant.KEY,
                "--retries=1"));
    command.addAll(List.of(arguments));
    return run(command);
  }

  private String swift(String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "swift",
                "-A",
                tenant.url() + "/auth/v1.0",
                "-U",
                tenant.owner(),
                "-K",
                Tenant.KEY));
    command.addAll(List.of(arguments));
    return run(command);
  }

  @Test
  @Tag("short")
  void rcloneCopiesATreeAndFindsNoDifference() {
    assumeProgram("rclone");
    rclone("copy", tree.toString(), ":swift:rclone-tree");
    String report = rclone("check", "--download", tree.toString(), ":swift:rclone-tree");
    assertThat(report).contains("0 differences found");
    rclone("delete", "--include", "/a/**", ":swift:rclone-tree");
    assertThat(rclone("lsf", "-R", ":swift:rclone-tree/a")).isBlank();
    rclone("purge", ":swift:rclone-tree");
    assertThat(rclone("lsd", ":swift:")).doesNotContain("rclone-tree");
  }

  @Test
  void rcloneMovesAndRenamesOnTheServer() {
    assumeProgram("rclone");
    rclone("copy", tree.resolve("a").toString(), ":swift:rclone-move/from");
    rclone("move", ":swift:rclone-move/from", ":swift:rclone-move/to");
    assertThat(rclone("check", "--download", tree.resolve("a").toString(), ":swift:rclone-move/to"))
        .contains("0 differences found");
  }

  /// Both read no answer before they have sent everything.
  @ParameterizedTest
  @CsvSource({
    "requests, box, AUTH_tkexpired, 401",
    "requests, none, '', 404",
    "swiftclient, box, AUTH_tkexpired, 401",
    "swiftclient, none, '', 404",
  })
  void pythonsClientsReadWhyAStreamIsRefused(
      String library, String container, String token, String status) {
    String python = "/usr/bin/python3";
    assumeTrue(
        Files.isExecutable(Path.of(python))
            && MartletProcess.run(List.of(python, "-c", "import requests, swiftclient"), work)
                    .exitCode()
                == 0,
        "python3-requests and python3-swiftclient are not installed: this test is skipped");
    SwiftClient client = tenant.client();
    String program =
        """
        import requests, swiftclient, sys
        library, storage, token, container = sys.argv[1:]
        stream = (bytes(65536) for _ in range(400))
        if library == 'requests':
            url = storage + '/' + container + '/o'
            print(requests.put(url, data=stream, headers={'X-Auth-Token': token}).status_code)
        else:
            try:
                swiftclient.put_object(storage, token, container, 'o', contents=stream)
            except swiftclient.ClientException as refusal:
                print(refusal.http_status)
        """;
    String used = token.isEmpty() ? client.token() : token;
    String storage = tenant.url() + tenant.path();
    assertThat(run(List.of(python, "-c", program, library, storage, used, container)).strip())
        .isEqualTo(status);
  }

  @Test
  void javasOldClientReadsWhyAStreamIsRefused() throws IOException {
    URL url = URI.create(tenant.url() + tenant.path() + "/box/o").toURL();
    HttpURLConnection connection = (HttpURLConnection) url.openConnection();
    connection.setRequestMethod("PUT");
    connection.setDoOutput(true);
    connection.setChunkedStreamingMode(65_536);
    connection.setRequestProperty("X-Auth-Token", "AUTH_tkexpired");
    try (OutputStream body = connection.getOutputStream()) {
      for (int i = 0; i < 400; i++) {
        body.write(new byte[65_536]);
      }
    }
    assertThat(connection.getResponseCode()).isEqualTo(401);
    connection.disconnect();
  }

  @Test
  @Tag("gate")
  void swiftUploadsAndDownloadsTheSameBytes() {
    assumeProgram("swift");
    Path down = work.resolve("down");
    swift("-q", "upload", "swift-tree", "tree");
    swift("-q", "download", "swift-tree", "-D", down.toString());
    MartletProcess.Finished diff =
        MartletProcess.run(
            List.of("diff", "-r", tree.toString(), down.resolve("tree").toString()), null);
    assertThat(diff.exitCode()).as(diff.output()).isZero();
  }

  /// Without the option it is a dynamic large object.
  @ParameterizedTest
  @ValueSource(strings = {"--use-slo", ""})
  void swiftStoresALargeFileInSegments(String kind) throws IOException {
    assumeProgram("swift");
    String file = tree.resolve("large.bin").toString();
    Path down = work.resolve("large.down");
    List<String> upload =
        new ArrayList<>(List.of("-q", "upload", "parts", "--object-name", "l", "-S", "7000000"));
    if (!kind.isEmpty()) {
      upload.add(kind);
    }
    upload.add(file);
    swift(upload.toArray(String[]::new));
    swift("-q", "download", "parts", "l", "-o", down.toString());
    assertThat(Files.mismatch(tree.resolve("large.bin"), down)).isEqualTo(-1);
    swift("delete", "parts", "l");
    assertThat(swift("list", "parts_segments")).isBlank();
  }

  @Test
  void rcloneStoresALargeFileInSegments() {
    assumeProgram("rclone");
    String file = tree.resolve("large.bin").toString();
    String inSegments = "--swift-chunk-size=5Mi";
    rclone("copyto", inSegments, file, ":swift:rclone-large/l/large.bin");
    rclone("moveto", ":swift:rclone-large/l/large.bin", ":swift:rclone-large/m/large.bin");
    assertThat(
            rclone(
                "check",
                "--download",
                "--include=/large.bin",
                tree.toString(),
                ":swift:rclone-large/m"))
        .contains("0 differences found");
    rclone("copyto", inSegments, file, ":swift:rclone-large/l/large.bin");
    rclone("purge", ":swift:rclone-large");
    assertThat(rclone("lsf", "-R", "--files-only", ":swift:rclone-large_segments")).isBlank();
  }

  @Test
  void swiftStatListPostAndDeleteBehaveAsAgainstSwift() throws IOException {
    assumeProgram("swift");
    Path file = Files.writeString(work.resolve("note.txt"), "hello\n");
    swift("post", "box", "-m", "Colour:blue", "-r", ".r:*,.rlistings");
    swift(
        "upload",
        "box",
        file.toString(),
        "--object-name",
        "note.txt",
        "-H",
        "X-Object-Meta-Kind:note");
    assertThat(swift("list", "box")).isEqualToIgnoringNewLines("note.txt");
    assertThat(swift("list")).contains("box");
    assertThat(swift("stat", "box"))
        .containsPattern("Meta Colour: blue")
        .containsPattern("Read ACL: \\.r:\\*,\\.rlistings");
    assertThat(swift("stat", "box", "note.txt"))
        .containsPattern("Content Length: 6")
        .containsPattern("Content Type: text/plain")
        .containsPattern("ETag: b1946ac92492d2347c6235b4d2611184")
        .containsPattern("Meta Kind: note");
    assertThat(swift("stat")).containsPattern("Account: AUTH_" + tenant.account());
    swift("post", "box", "note.txt", "-m", "Kind:memo");
    assertThat(swift("stat", "box", "note.txt")).containsPattern("Meta Kind: memo");
    swift("copy", "box", "note.txt", "-d", "/box/copy.txt");
    assertThat(swift("list", "box")).contains("copy.txt");
    swift("delete", "box");
    assertThat(swift("list").lines()).doesNotContain("box");
  }

  /// With the variables by which programs are told of Swift's first log-in; whatever they keep for
  /// themselves is below the test's directory.
  private String runWith(Map<String, String> variables, String... command) {
    List<String> all =
        new ArrayList<>(List.of("env", "HOME=" + work, "XDG_CACHE_HOME=" + work + "/cache"));
    all.addAll(
        List.of(
            "ST_AUTH=" + tenant.url() + "/auth/v1.0",
            "ST_USER=" + tenant.owner(),
            "ST_KEY=" + Tenant.KEY));
    variables.forEach((name, value) -> all.add(name + "=" + value));
    all.addAll(List.of(command));
    return run(all);
  }

  private String restic(String... arguments) {
    List<String> command = new ArrayList<>(List.of("restic", "-r", "swift:restic:/laptop"));
    command.addAll(List.of(arguments));
    return runWith(Map.of("RESTIC_PASSWORD", "x"), command.toArray(String[]::new));
  }

  @Test
  void resticBacksUpForgetsChecksAndRestores() throws IOException {
    assumeProgram("restic");
    Path files = Files.createDirectories(work.resolve("restic.files"));
    writeNotes(files);
    restic("init");
    restic("backup", "restic.files");
    Files.delete(files.resolve("5"));
    Files.writeString(files.resolve("new"), "new");
    restic("backup", "restic.files");
    assertThat(restic("forget", "--keep-last=1", "--prune")).contains("remove 1 snapshots");
    assertThat(restic("check", "--read-data")).contains("no errors were found");
    restic("restore", "latest", "--target", "restic.back");
    run(List.of("diff", "-r", "restic.files", "restic.back/restic.files"));
  }

  private String duplicity(String... arguments) {
    List<String> command = new ArrayList<>(List.of("duplicity", "--no-encryption"));
    command.addAll(List.of(arguments));
    return runWith(
        Map.of(
            "SWIFT_AUTHURL",
            tenant.url() + "/auth/v1.0",
            "SWIFT_USERNAME",
            tenant.owner(),
            "SWIFT_PASSWORD",
            Tenant.KEY),
        command.toArray(String[]::new));
  }

  /// duplicity orders its backups by the second, and a fast machine makes two in one.
  private static String hoursAgo(int hours) {
    return "--current-time=" + Instant.now().minus(Duration.ofHours(hours)).getEpochSecond();
  }

  /// The second full backup is stored in segments.
  @Test
  void duplicityBacksUpVerifiesAndRestores() throws IOException {
    assumeProgram("duplicity");
    String place = "swift://duplicity/nightly";
    Path files = Files.createDirectories(work.resolve("duplicity.files"));
    writeNotes(files);
    duplicity("full", hoursAgo(3), "duplicity.files", place);
    Files.delete(files.resolve("5"));
    Files.writeString(files.resolve("new"), "new");
    duplicity("incremental", hoursAgo(2), "duplicity.files", place);
    assertThat(duplicity("verify", "--compare-data", place, "duplicity.files"))
        .contains("0 differences found");
    duplicity("full", hoursAgo(1), "--mp-segment-size=1", "duplicity.files", place);
    assertThat(swift("list", "duplicity_segments").lines()).hasSize(2);
    duplicity("remove-all-but-n-full", "1", "--force", place);
    assertThat(duplicity("collection-status", place)).doesNotContain("Incremental");
    duplicity("restore", place, "duplicity.back");
    run(List.of("diff", "-r", "duplicity.files", "duplicity.back"));
  }

  private static void writeNotes(Path directory) throws IOException {
    for (int i = 0; i < 20; i++) {
      Files.writeString(directory.resolve("" + i), "note " + i);
    }
    byte[] large = new byte[1_500_000];
    new Random(3).nextBytes(large);
    Files.write(directory.resolve("größe 100%"), large);
  }

  @Test
  void openstacksdkKeepsFilesLargeOnesToo() throws IOException {
    String python = "/usr/bin/python3";
    assumeTrue(
        Files.isExecutable(Path.of(python))
            && MartletProcess.run(List.of(python, "-c", "import openstack, swiftclient"), work)
                    .exitCode()
                == 0,
        "python3-openstacksdk and python3-swiftclient are not installed: this test is skipped");
    Path program = MartletProcess.home().resolve("e2e/src/test/resources/clients/openstack_sdk.py");
    run(List.of(python, program.toString(), tenant.url(), tenant.account(), work.toString()));
  }
}
