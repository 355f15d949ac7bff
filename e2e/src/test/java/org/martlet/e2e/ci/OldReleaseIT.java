package org.martlet.e2e.ci;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.e2e.MartletProcess.Finished;
import org.martlet.e2e.upgrade.OldRelease;
import org.opentest4j.TestAbortedException;

/// `e2e/old-release` in a made-up repository, with a script in Maven's place.
@Tag("scripts")
class OldReleaseIT {
  private static final String MAVEN =
      """
      #!/bin/sh
      { echo "mvn $*"; cat pom.xml; ls common/src; } >>"$XDG_CACHE_HOME/../builds"
      mkdir -p launcher/target/dist/lib launcher/target/dist/native
      exit "${MAVEN_EXIT:-0}"
      """;

  @TempDir private Path root;
  private Sandbox checkout;
  private String commit;

  @BeforeEach
  void makeARepository() throws IOException {
    checkout = new Sandbox(root);
    assumeTrue(checkout.run("git --version").exitCode() == 0, "git is not installed");
    checkout.copy("e2e/old-release");
    checkout.write("bin/mvn", MAVEN);
    checkout.write("martlet", "#!/bin/sh\ntouch \"$0.aot\"\n");
    checkout.write("etc/cluster.toml", "");
    checkout.write("common/src/main/A.java", "");
    checkout.write("common/src/test/ATest.java", "");
    checkout.write("pom.xml", "<arg>-Xplugin:ErrorProne</arg>\n<old/>\n");
    must("chmod +x martlet bin/mvn && git init -q");
    commit = commit();
    checkout.write("pom.xml", "<new/>\n");
    commit();
  }

  @Test
  void buildsTheCommitOnceAndKeepsOnlyItsInstallation() throws IOException {
    Path kept = releases().resolve(commit);
    assertThat(must("e2e/old-release " + commit + " 2>/dev/null")).isEqualTo(kept.toString());
    assertThat(must("e2e/old-release " + commit)).isEqualTo(kept.toString());

    assertThat(Files.readString(root.resolve("builds")))
        .containsOnlyOnce("mvn ")
        .contains("-Dproduct", "<old/>", "\nmain\n")
        .doesNotContain("ErrorProne", "\ntest\n");
    assertThat(releases().toFile().list()).containsExactly(commit);
    assertThat(kept.toFile().list()).containsOnly("martlet", "martlet.aot", "etc", "lib", "native");
  }

  @Test
  void aFailedBuildFailsTheTestAndLeavesNothing() {
    Finished failed = run("MAVEN_EXIT=3 e2e/old-release " + commit);

    assertThatThrownBy(() -> OldRelease.from(failed))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("the build of " + commit + " failed");
    assertThat(releases()).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(strings = {"git clone -q --depth 1 \"file://$PWD\" c && cd c", "rm -rf .git"})
  void aCheckoutWithoutTheCommitSkipsTheTest(String loss) {
    Finished lacking = run(loss + " && e2e/old-release " + commit);

    assertThat(lacking.exitCode()).isEqualTo(3);
    assertThatThrownBy(() -> OldRelease.from(lacking))
        .isInstanceOf(TestAbortedException.class)
        .hasMessageContaining("this checkout lacks the commit " + commit);
  }

  @Test
  void aRepositoryThatGitCannotReadFailsTheTest() {
    assertThat(run("echo [ >.git/config && e2e/old-release " + commit).exitCode()).isOne();
  }

  @Test
  void refusesANameThatCanMove() {
    assertThat(run("e2e/old-release HEAD").exitCode()).isEqualTo(2);
  }

  private Path releases() {
    return root.resolve("cache/martlet-releases");
  }

  private String commit() {
    must("git add . && git -c user.name=t -c user.email=t@example.org commit --no-gpg-sign -m c");
    return must("git rev-parse --short=8 HEAD");
  }

  private String must(String commandLine) {
    Finished done = run(commandLine);
    assertThat(done.exitCode()).as(done.output()).isZero();
    return done.output().strip();
  }

  private Finished run(String commandLine) {
    return checkout.run(
        "export XDG_CACHE_HOME='%s/cache' PATH=\"$PWD/bin:$PATH\"; %s"
            .formatted(root, commandLine));
  }
}
