package org.martlet.e2e.ci;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.e2e.MartletProcess.Finished;

/// What `.ci/run` installs and starts. The programs that it calls only print their arguments.
@Tag("scripts")
class RunIT {
  private Sandbox checkout;

  @BeforeEach
  void aCheckoutWithThreeSuites(@TempDir Path root) throws IOException {
    checkout = new Sandbox(root);
    for (String script : List.of("run", "suites.sh", "new-seeds", "report")) {
      checkout.copy(".ci/" + script);
    }
    for (String fake :
        List.of("install", "maven", "shellcheck", "with-docker", "../console/check")) {
      checkout.write(".ci/" + fake, "#!/bin/sh\necho \"${0##*/} $*\"\n[ \"$0\" != \"$BROKEN\" ]\n");
    }
    checkout.write(".ci/allowed-skips", "");
    checkout.write("common/src/test/java/Helper.java", "");
    checkout.write(
        ".ci/suites",
        """
        [gate]
          needs = rclone
        [suite "browser"]
          about = all pages
          needs = chromium
        [suite "identity"]
          about = real providers
          needs = slapd
        [suite "new-seeds"]
          about = other stories
          command = .ci/new-seeds
        """);
    assertThat(checkout.run("chmod +x .ci/* console/check").exitCode()).isZero();
  }

  private String passing(String command) {
    Finished finished = checkout.run(command);
    assertThat(finished.exitCode()).as(finished.output()).isZero();
    return finished.output();
  }

  @Test
  void theGateRunsTheReadmesCommandAndNamesAllSuitesAsLeftOut() {
    assertThat(passing(".ci/run"))
        .contains(" rclone\n", "maven verify\n", "shellcheck ", "-Dsuites=gate ", "--short")
        .containsSubsequence("left out", "all pages", "real providers", "other stories")
        .doesNotContain("chromium", "slapd", "seed=");
  }

  @Test
  void aSuiteInstallsAndRunsOnlyItsOwn() {
    assertThat(passing(".ci/run identity"))
        .contains(" slapd\n", "-Dsuites=identity\n")
        .containsSubsequence("left out", "the gate", "all pages")
        .doesNotContain("chromium", "rclone", "maven verify\n", "real providers");
  }

  @Test
  void allLeavesNothingOutAndPrintsItsSeed() {
    assertThat(passing("env -u MARTLET_TEST_SEED .ci/run --all"))
        .contains(
            "chromium rclone slapd",
            "maven verify\n",
            "browser|identity",
            "left out ----\n  nothing")
        .containsPattern("(?s)the new seed is (\\d+);.*-Dsim.further=\\1 .*-Dchaos.seed=\\1 ");
    assertThat(passing("MARTLET_TEST_SEED=7 .ci/run new-seeds")).contains("-Dproperty.seed=7 ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"install", "maven", "shellcheck", "with-docker"})
  void aStageThatFailsMakesTheRunRedButDoesNotEndIt(String program) {
    Finished finished = checkout.run("BROKEN=.ci/" + program + " .ci/run");
    assertThat(finished.output()).containsSubsequence("--short", "all failures", "exit code 1");
    assertThat(finished.exitCode()).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"browsers", "--all browser", "''"})
  void anUnknownSuiteIsRefusedBeforeAnythingRuns(String arguments) {
    Finished refused = checkout.run(".ci/run " + arguments);
    assertThat(refused.output()).contains("there is no suite", "browser identity").hasLineCount(1);
    assertThat(refused.exitCode()).isEqualTo(2);
  }
}
