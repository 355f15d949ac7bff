package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Jobs with the real `mc admin`, in the styles of public set-ups, against `martlet server` with
/// the smallest heap that it takes.
@Tag("iam")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class McAdminIT {
  private static final String HOST = "127.0.1.171:18171";
  private static final String SECRET = "root-secret";
  private static final Path JOBS = Path.of("src/test/resources/mc").toAbsolutePath();
  private static final Path PROGRAMS =
      Path.of(System.getProperty("user.home"), ".cache/martlet-clients/programs/bin");

  private MartletProcess server;

  @BeforeAll
  void start(@TempDir Path data) throws IOException {
    assumeTrue(
        Files.isExecutable(PROGRAMS.resolve("mc")),
        "mc is not there (.ci/run installs it): this test is skipped");
    Map<String, String> variables = new HashMap<>(MartletProcess.NO_RESERVE);
    variables.putAll(MartletProcess.UNHURRIED);
    variables.putAll(
        Map.of("MINIO_ROOT_USER", "root", "MINIO_ROOT_PASSWORD", SECRET, "MARTLET_HEAP", "64MiB"));
    server =
        MartletProcess.start(
            variables, "server", data.toString(), "--address", HOST, "--storage-port=18173");
    server.await(Pattern.compile("^  home "));
  }

  @AfterAll
  void stop() {
    if (server != null) {
      server.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"application", "chart", "provisioning"})
  void aJobWorksTwice(String job, @TempDir Path work) {
    for (int run = 1; run <= 2; run++) {
      MartletProcess.Finished done =
          MartletProcess.run(
              List.of(
                  "env",
                  "PATH=" + PROGRAMS + ":" + System.getenv("PATH"),
                  "MC_CONFIG_DIR=" + work.resolve("mc"),
                  "SERVER=" + HOST,
                  "ROOT_SECRET=" + SECRET,
                  "BASH_ENV=" + JOBS.resolve("common.sh"),
                  "bash",
                  JOBS.resolve(job + ".sh").toString()),
              work);
      assertThat(done.exitCode()).as("run %d printed:%n%s", run, done.output()).isZero();
    }
    assertThat(server.output()).contains("heap 64 MiB").doesNotContain("-secret", " ERROR ");
  }
}
