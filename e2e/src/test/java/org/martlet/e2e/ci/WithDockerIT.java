package org.martlet.e2e.ci;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.MartletProcess.Finished;

/// What `.ci/with-docker` decides, with fakes of all that needs root or an engine.
@EnabledOnOs(OS.LINUX)
@Tag("scripts")
class WithDockerIT {
  @TempDir private Path root;
  private Sandbox checkout;

  @BeforeEach
  void rootWithoutAnEngine() throws IOException {
    checkout = new Sandbox(root);
    checkout.copy(".ci/with-docker");
    checkout.copy(".ci/steps.sh");
    checkout.write("docker/Dockerfile", "FROM builder:1 AS build\nFROM base:2 AS runtime\n");
    Files.createDirectory(root.resolve("tmp"));
    program(".ci/install", "touch installed");
    program(".ci/stand-in", "echo $2 >>images");
    program("bin/docker", "exit 1");
    program("bin/id", "echo 0");
    program("bin/unshare", "echo $$ >../../engine.pid; : >ready; exec sleep 300");
    program("bin/nsenter", "shift 3; exec \"$@\"");
    program(
        "job", "echo \"job at $DOCKER_HOST${MARTLET_TEST_RESTART_DOCKER:+ may restart}\"; exit 7");
  }

  @Test
  void anEngineThatAnswersIsUsedAsItIs() throws IOException {
    program("bin/docker", "exit 0");
    Finished finished = withDocker();
    assertThat(finished.output().strip()).isEqualTo("job at theirs");
    assertThat(finished.exitCode()).isEqualTo(7);
    assertThat(root.resolve("installed")).doesNotExist();
    assertThat(root.resolve("images")).doesNotExist();
  }

  @Test
  void anotherUserIsToldWhatToDo() throws IOException {
    program("bin/id", "echo 1000");
    Finished finished = withDocker();
    assertThat(finished.output()).contains("start Docker").doesNotContain("job at");
    assertThat(finished.exitCode()).isEqualTo(1);
  }

  @Test
  void rootGetsATemporaryEngineThatMayBeRestarted() throws IOException {
    Finished finished = withDocker();
    assertThat(finished.output()).contains("stand in for", "job at unix://", "may restart");
    assertThat(finished.exitCode()).isEqualTo(7);
    assertThat(root.resolve("images")).hasContent("base:2");
    assertNothingIsLeft();
  }

  @Test
  void anEngineThatDoesNotStartIsAFailedStep() throws IOException {
    program("bin/unshare", "echo $$ >../../engine.pid; echo not permitted; exit 1");
    Finished finished = withDocker();
    assertThat(finished.output())
        .contains("FAILED  a temporary Docker engine starts\n        not permitted")
        .doesNotContain("job at");
    assertThat(finished.exitCode()).isEqualTo(1);
    assertNothingIsLeft();
  }

  @Test
  void aSignalStopsTheCommandBeforeTheEngine() throws IOException {
    program(
        "job",
        """
        trap 'kill -0 $(cat engine.pid) && echo the engine still runs; exit' TERM
        sleep 300 &
        kill $PPID
        wait
        """);
    Finished finished = withDocker();
    assertThat(finished.output()).contains("the engine still runs");
    assertThat(finished.exitCode()).isEqualTo(1);
    assertNothingIsLeft();
  }

  private void program(String name, String script) throws IOException {
    checkout.write(name, "#!/bin/sh\n" + script + "\n");
    assertThat(root.resolve(name).toFile().setExecutable(true)).isTrue();
  }

  private Finished withDocker() {
    return checkout.run(
        "unset MARTLET_TEST_RESTART_DOCKER;"
            + " PATH=$PWD/bin:$PATH TMPDIR=$PWD/tmp DOCKER_HOST=theirs .ci/with-docker ./job 2>&1");
  }

  private void assertNothingIsLeft() throws IOException {
    long engine = Long.parseLong(Files.readString(root.resolve("engine.pid")).strip());
    assertThat(ProcessHandle.of(engine)).isEmpty();
    assertThat(root.resolve("tmp")).isEmptyDirectory();
  }
}
