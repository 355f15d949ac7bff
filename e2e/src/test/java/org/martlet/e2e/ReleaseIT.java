package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `packaging/release` and the workflows. A whole release takes minutes: the suite `release` makes
/// one.
class ReleaseIT {
  private static final Path HOME = MartletProcess.home();

  /// `.ci/run` installs it.
  private static final Path ACTIONLINT =
      Path.of(System.getProperty("user.home"), ".cache/martlet-clients/packaging/bin/actionlint");

  @Test
  void theWorkflowsPassTheirLinter() {
    assumeTrue(Files.isExecutable(ACTIONLINT), "actionlint is not installed");
    MartletProcess.Finished linted =
        MartletProcess.run(
            List.of("sh", "-c", "\"$0\" .github/workflows/*.yml", ACTIONLINT.toString()), HOME);
    assertThat(linted.exitCode()).as(linted.output()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "v1.2.3                  | is not a version",
        "1.2                     | is not a version",
        "1.2.3 1.2.4             | give one version",
        "1.2.3 --image martlet:1 | without a tag",
        "1.2.3 --to              | needs a value",
        "1.2.3 --to docs         | exists already"
      })
  void mistakesAreRefusedBeforeAnythingIsBuilt(String arguments, String reason) {
    List<String> command =
        Stream.concat(Stream.of(HOME + "/packaging/release"), Stream.of(arguments.split(" ")))
            .toList();
    MartletProcess.Finished refused = MartletProcess.run(command, HOME);
    assertThat(refused.exitCode()).isOne();
    assertThat(refused.output()).contains(reason);
  }

  @Test
  void aJavaWithAKnownFlawIsNotShipped(@TempDir Path jdk) throws IOException {
    Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"25.0.5\"\n");
    Files.createDirectory(jdk.resolve("bin"));
    Files.createSymbolicLink(jdk.resolve("bin/java"), Path.of("/bin/false"));

    MartletProcess.Finished refused =
        MartletProcess.run(
            List.of("env", "MARTLET_JAVA_HOME=" + jdk, HOME + "/packaging/release", "1.2.3"), HOME);

    assertThat(refused.exitCode()).isOne();
    assertThat(refused.output()).contains("Java 25.0.5 in " + jdk, "must not be shipped");
  }
}
