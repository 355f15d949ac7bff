package org.martlet.e2e.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.Listings;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.machine.UpMachine;

/// A database whose backups and log pgBackRest keeps through the S3 API. It speaks HTTPS only, and
/// accepts no address in a certificate.
@Tag("clients")
class PgBackRestIT {
  private static final Path DEBIANS = Path.of("/usr/lib/postgresql");

  /// PostgreSQL refuses to run as root: this user's files are below it.
  private static final String USER = "postgres";

  private Path home;
  private Path programs;
  private String url;

  @Test
  void aDatabaseIsArchivedBackedUpExpiredAndRestored(@TempDir Path work) throws IOException {
    assumeTrue(
        Files.isExecutable(Path.of("/usr/bin/pgbackrest"))
            && Files.isExecutable(Path.of("/usr/bin/rclone"))
            && newestPostgres().isPresent(),
        "pgbackrest, postgresql or rclone is not there (Debian has them): this test is skipped");
    programs = newestPostgres().get();
    home = Files.createDirectory(work.resolve("home"));
    if (isRoot()) {
      Files.setPosixFilePermissions(work, PosixFilePermissions.fromString("rwx--x--x"));
      Files.setOwner(
          home, home.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(USER));
    }
    try (UpMachine cluster = UpMachine.up(work.resolve("data"), "--tls")) {
      // Not copied: nobody else may read the cluster's own file.
      Files.writeString(
          home.resolve("server.pem"), Files.readString(work.resolve("data/tls/server.pem")));
      url = cluster.url();
      Files.writeString(home.resolve("pgbackrest.conf"), configuration());
      try {
        backUp();
        restore();
        bringBackADestroyedRepository();
      } finally {
        if (Files.exists(home.resolve("database/postmaster.pid"))) {
          server("stop", "--mode=immediate");
        }
      }
    }
  }

  private void backUp() throws IOException {
    postgres("initdb", "-D", "database", "-U", USER, "-A", "trust", "-N", "--wal-segsize=1");
    Files.writeString(
        home.resolve("database/postgresql.conf"),
        """
        listen_addresses = ''
        unix_socket_directories = '%1$s'
        fsync = off
        archive_mode = on
        archive_command = 'pgbackrest --config=%1$s/pgbackrest.conf --stanza=main archive-push %%p'
        """
            .formatted(home),
        StandardOpenOption.APPEND);
    server("start");
    backRest("repo-create");
    rclone("backend", "versioning", ":s3:databases", "Enabled");
    backRest("stanza-create");
    backRest("check");
    sql("create table numbers as select generate_series(1, 1000) n");
    backRest("backup", "--type=full");
    backRest("backup", "--type=diff");
    String first = backRest("repo-ls", "backup/main", "--filter=D$").strip();
    sql("insert into numbers values (1001)");
    backRest("backup", "--type=diff");
    assertThat(backRest("repo-ls", "backup/main", "--filter=D$").strip())
        .as("of two backups that hold differences, one is to be kept")
        .isNotEqualTo(first)
        .hasSameSizeAs(first);

    // In no backup, only in the log.
    sql("insert into numbers values (1002)");
  }

  private void restore(String... options) {
    server("stop", "--mode=fast");
    run("rm", "-r", "database");
    backRest("restore", options);
    server("start");
    sql("do 'begin while pg_is_in_recovery() loop perform pg_sleep(0.05); end loop; end'");
    assertThat(sql("select count(*), max(n) from numbers").strip()).isEqualTo("1002|1002");
  }

  /// Debian's pgBackRest cannot read the repository as it was: `--repo-target-time` came later. A
  /// copy as of that time does the same.
  private void bringBackADestroyedRepository() {
    Instant before = Listings.boundary();
    rclone("delete", ":s3:databases");
    rclone("copyto", "log", ":s3:databases/backup/main/backup.info");
    assertThat(backRest("info")).contains("error");
    rclone("copy", "--s3-version-at=" + before, ":s3:databases", "earlier");
    restore("--repo1-type=posix", "--repo1-path=" + home.resolve("earlier"));
  }

  /// Files in bundles, since a new database has a thousand, and uncompressed, so that a bundle goes
  /// up in parts.
  private String configuration() {
    return """
    [global]
    repo1-type=s3
    repo1-path=/
    repo1-s3-bucket=databases
    repo1-s3-region=us-east-1
    repo1-s3-endpoint=localhost
    repo1-storage-port=%2$d
    repo1-storage-ca-file=%1$s/server.pem
    repo1-s3-uri-style=path
    repo1-s3-key=test:tester
    repo1-s3-key-secret=testing
    repo1-retention-full=1
    repo1-retention-diff=1
    repo1-bundle=y
    compress-type=none
    start-fast=y
    log-path=%1$s
    lock-path=%1$s/lock
    log-level-console=warn
    [main]
    pg1-path=%1$s/database
    pg1-socket-path=%1$s
    """
        .formatted(home, URI.create(url).getPort());
  }

  private static Optional<Path> newestPostgres() throws IOException {
    if (!Files.isDirectory(DEBIANS)) {
      return Optional.empty();
    }
    try (Stream<Path> versions = Files.list(DEBIANS)) {
      return versions
          .map(version -> version.resolve("bin"))
          .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
          .max(Comparator.comparing(Path::toString));
    }
  }

  private static boolean isRoot() {
    return System.getProperty("user.name").equals("root");
  }

  private void postgres(String program, String... arguments) {
    List<String> command = new ArrayList<>(List.of(programs.resolve(program).toString()));
    command.addAll(List.of(arguments));
    run(command.toArray(String[]::new));
  }

  private void server(String action, String... options) {
    List<String> arguments =
        new ArrayList<>(List.of(action, "-w", "-t", "600", "-D", "database", "-l", "log"));
    arguments.addAll(List.of(options));
    postgres("pg_ctl", arguments.toArray(String[]::new));
  }

  private String sql(String statement) {
    return run("psql", "-X", "-A", "-t", "-h", home.toString(), "-U", USER, "-c", statement);
  }

  private String backRest(String action, String... arguments) {
    List<String> command =
        new ArrayList<>(List.of("pgbackrest", "--config=" + home.resolve("pgbackrest.conf")));
    if (!action.startsWith("repo-")) {
      command.add("--stanza=main");
    }
    command.add(action);
    command.addAll(List.of(arguments));
    return run(command.toArray(String[]::new));
  }

  private void rclone(String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "-u",
                "AWS_CA_BUNDLE",
                "rclone",
                "--s3-provider=Other",
                "--s3-access-key-id=test:tester",
                "--s3-secret-access-key=testing",
                "--s3-endpoint=" + url,
                "--ca-cert=" + home.resolve("server.pem"),
                "--retries=1"));
    command.addAll(List.of(arguments));
    run(command.toArray(String[]::new));
  }

  private String run(String... arguments) {
    List<String> command = new ArrayList<>();
    if (isRoot()) {
      command.addAll(List.of("runuser", "-u", USER, "--"));
    }
    command.addAll(List.of(arguments));
    MartletProcess.Finished finished = MartletProcess.run(command, home);
    assertThat(finished.exitCode()).as("%s printed:%n%s", command, finished.output()).isZero();
    return finished.output();
  }
}
