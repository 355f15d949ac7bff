package org.martlet.e2e.ci;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.Ext4Image;
import org.martlet.e2e.MartletProcess.Finished;

/// `./martlet` in a checkout, with doubles of Maven and Java, and BusyBox's tools for GNU's.
@Tag("scripts")
class FirstStartIT {
  /// A training run lasts until the test ends it.
  private static final String JAVA =
      """
      #!/bin/sh
      echo "$@"
      for word; do
        case $word in -XX:AOTCacheOutput=*)
          echo "port=$MARTLET_PROXY_SERVER__METRICS__BIND_PORT" >>trainings
          until [ -e trained ]; do sleep 0.05; done
          touch "${word#*=}" ;;
        esac
      done
      """;

  private static final String MAVEN =
      """
      #!/bin/sh
      echo "$@" >>builds
      echo '[INFO] Building martlet-common 1.0      [2/13]'
      mkdir -p launcher/target/dist/lib
      touch launcher/target/dist/lib/martlet.jar
      """;

  private static final String TOOLS =
      """
      chmod +x bin/mvn jdk/bin/java && ln -s ../martlet bin/link && ln -s bin/link link
      ln -s "$BASH" "$(command -v nice)" "$(command -v getconf)" bin/
      for tool in awk cat cp dirname find grep head mkdir mktemp mv readlink rm sed sleep tail tee touch tr wc; do
        ln -s "$(command -v busybox)" bin/$tool
      done
      """;

  private Path root;
  private Sandbox checkout;

  @BeforeEach
  void aFreshCheckout(@TempDir Path directory) throws IOException {
    root = directory.resolve("my checkout");
    checkout = new Sandbox(root);
    assumeTrue(Ext4Image.isInstalled("busybox"), "busybox is not installed");
    checkout.copy("martlet");
    checkout.write("pom.xml", "");
    checkout.write("jdk/release", "JAVA_VERSION=\"25\"\n");
    checkout.write("jdk/bin/java", JAVA);
    checkout.write("bin/mvn", MAVEN);
    assertThat(checkout.run(TOOLS).exitCode()).isZero();
  }

  @AfterEach
  void endTraining() throws IOException {
    checkout.write("trained", "");
    Waiting.await(
        "the end of the training",
        () -> Files.notExists(root.resolve("launcher/target/training.pid")));
  }

  /// Through a pipe, which a process in the background must not keep open.
  private String run(String command) {
    Finished finished =
        checkout.run(
            "set -o pipefail; env -i BASH_COMPAT=32 PATH=\"$PWD/bin:$PWD/jdk/bin\" "
                + command
                + " 2>&1 | cat");
    assertThat(finished.exitCode()).as(finished.output()).isZero();
    assertThat(finished.output()).doesNotContain("not found");
    return finished.output();
  }

  @Test
  void theServerStartsBeforeTheTrainingEndsAndALaterOneHasItsResult() throws IOException {
    assertThat(run("MARTLET_PROXY_SERVER__METRICS__BIND_PORT=9100 ./link up"))
        .contains("  2/13 martlet-common\n", "martlet.jar up\n")
        .doesNotContain("AOTCache=");
    assertThat(run("./martlet up")).doesNotContain("AOTCache=");
    endTraining();
    assertThat(run("./martlet up")).contains("AOTCache=");
    assertThat(root.resolve("builds")).content().contains("-Dproduct").hasLineCount(1);
    assertThat(root.resolve("trainings")).hasContent("port=");

    replaceJar();
    assertThat(run("./martlet status")).doesNotContain("AOTCache=");
  }

  @Test
  void aTrainingThatABuildOvertakesIsDiscarded() throws IOException {
    run("./martlet up");
    Waiting.await("the training", () -> Files.exists(root.resolve("trainings")));
    replaceJar();
    endTraining();
    assertThat(root.resolve("launcher/target/dist/martlet.aot")).doesNotExist();
  }

  private void replaceJar() {
    assertThat(checkout.run("touch -t 209901010000 launcher/target/dist/lib/*").exitCode())
        .isZero();
  }

  /// `BASH_COMPAT` takes no newer syntax away, and BusyBox has some options that BSD's tools lack.
  @Test
  void theScriptAvoidsWhatMacOsLacks() throws IOException {
    assertThat(Files.readAllLines(root.resolve("martlet")))
        .filteredOn(line -> !line.strip().startsWith("#"))
        .allSatisfy(
            line ->
                assertThat(line)
                    .doesNotContainPattern(
                        "\\$\\{\\w+(\\[.])?[\\^,@]|\\[-\\d+]|&>>|\\|&|;&|\\[ -v |=\\(\\)")
                    .doesNotContainPattern(
                        "mapfile|readarray|coproc|BASHPID|(declare|local|wait) -[Agnlu]")
                    .doesNotContainPattern("readlink -|sed -\\w*[iuzr]|-printf|(stat|date) -"));
  }
}
