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
  private static final String COMMIT = "git -c user.name=t -c user.email=t commit -qam change";
  private static final String GATE = "maven verify -Pgate\n";
  private static final String ALL = "XDG_CACHE_HOME=$PWD/cache .ci/run --all";

  private Sandbox checkout;

  @BeforeEach
  void aCheckoutWithThreeSuites(@TempDir Path root) throws IOException {
    checkout = new Sandbox(root);
    for (String script : List.of("run", "all", "suites.sh", "new-seeds", "report")) {
      checkout.copy(".ci/" + script);
    }
    for (String fake :
        List.of(
            "install", "maven", "shellcheck", "with-docker", "../console/check", "../site/build")) {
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
    assertThat(checkout.run("chmod +x .ci/* console/check site/build").exitCode()).isZero();
    checkout.write(".gitignore", "cache/\n");
    passing("git init -q && git add . && " + COMMIT);
  }

  private String passing(String command) {
    Finished finished = checkout.run(command);
    assertThat(finished.exitCode()).as(finished.output()).isZero();
    return finished.output();
  }

  @Test
  void theGateRunsTheReadmesCommandWithItsProfileAndNamesAllSuitesAsLeftOut() {
    assertThat(passing(".ci/run"))
        .contains(" rclone\n", GATE, "shellcheck ", "-Dsuites=gate ", "--short")
        .containsSubsequence("left out", "all pages", "real providers", "other stories")
        .doesNotContain("chromium", "slapd", "seed=");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "@Tag(\"slow\")", "@Tag(\"short\")", "@Tag(\"gate\")"})
  void theGateFailsIfOneOfItsClassesDidNotRun(String tag) throws IOException {
    checkout.write("common/src/test/java/LostTest.java", tag + "\n");
    Finished finished = checkout.run(".ci/run");
    assertThat(finished.output()).contains("FAILED  common LostTest: did not run");
    assertThat(finished.exitCode()).isOne();
  }

  @Test
  void aSuiteInstallsAndRunsOnlyItsOwn() {
    assertThat(passing(".ci/run identity"))
        .contains(" slapd\n", "-Dsuites=identity\n")
        .containsSubsequence("left out", "the gate", "all pages")
        .doesNotContain("chromium", "rclone", GATE, "real providers");
  }

  @Test
  void allLeavesNothingOutAndPrintsItsSeed() {
    assertThat(passing("env -u MARTLET_TEST_SEED " + ALL))
        .containsSubsequence(GATE, "-Dsuites=browser\n", "-Dsuites=identity\n")
        .containsPattern("(?s)the new seed is (\\d+);.*-Dsim.further=\\1 .*-Dchaos.seed=\\1 ")
        .endsWith("4 of 4 have passed\n");
    assertThat(passing("MARTLET_TEST_SEED=7 .ci/run new-seeds")).contains("-Dproperty.seed=7 ");
  }

  @Test
  void newSeedsDoNotRepeatTheSearchForPlantedFaults() throws IOException {
    checkout.write("launcher/src/test/java/PlantedFaultsIT.java", "Seeds.from(1, 9, 9)");
    checkout.write("launcher/src/test/java/WholeStoreIT.java", "Seeds.from(1, 9, 9)");
    assertThat(passing(".ci/run new-seeds")).contains(" -Dit.test=WholeStoreIT.java ");
  }

  @Test
  void allGoesOnAfterAFailureAndThenRepeatsOnlyWhatHasNotPassed() {
    Finished first = checkout.run("BROKEN=.ci/shellcheck " + ALL);
    assertThat(first.output()).containsPattern("FAILED +gate ").endsWith("3 of 4 have passed\n");
    assertThat(first.exitCode()).isOne();

    assertThat(passing(ALL)).contains(GATE).doesNotContain("-Dsuites=browser");
    assertThat(passing(ALL)).doesNotContain("maven ").endsWith("4 of 4 have passed\n");
    assertThat(passing("cat cache/martlet-results/*/gate.failed.*")).contains("exit code 1");
  }

  @Test
  void allGoesOnWhereItWasKilled() throws IOException {
    checkout.write(
        ".ci/install",
        "#!/bin/sh\necho \"install $*\"\ncase $* in *slapd*) [ -z \"$STOP\" ] || kill -KILL 0;; esac\n");
    passing(COMMIT);
    assertThat(checkout.run("STOP=yes setsid -w env " + ALL).exitCode()).isNotZero();

    assertThat(passing(ALL))
        .contains("-Dsuites=identity\n", "the new seed is")
        .doesNotContain(GATE, "-Dsuites=browser");
  }

  @Test
  void resultsHoldOnlyForTheirCommit() throws IOException {
    passing(ALL);
    checkout.write("common/src/test/java/Helper.java", "// changed\n");
    Finished refused = checkout.run(ALL);
    assertThat(refused.output()).contains("not committed").doesNotContain("have passed");
    assertThat(refused.exitCode()).isEqualTo(2);

    assertThat(passing(COMMIT + " && " + ALL)).contains(GATE, "-Dsuites=browser\n");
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
