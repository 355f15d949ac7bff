package org.martlet.e2e.ci;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.Ext4Image;
import org.martlet.e2e.MartletProcess.Finished;

@Tag("scripts")
class ShellCheckIT {
  private static final String CARELESS = "#!/bin/sh\nrm $1\n";

  @Test
  void aNewScriptIsCheckedAndAnOldOneIsNot(@TempDir Path root) throws IOException {
    assumeTrue(Ext4Image.isInstalled("shellcheck"), "shellcheck is not installed");
    Sandbox checkout = new Sandbox(root);
    checkout.copy(".ci/shellcheck");
    checkout.write(".ci/shellcheck-exempt", "bin/old\n");
    checkout.write("bin/old", CARELESS);
    assertThat(checkout.run("git init -q && .ci/shellcheck").exitCode()).isZero();

    checkout.write("bin/new", CARELESS);
    Finished finished = checkout.run(".ci/shellcheck");
    assertThat(finished.output()).contains("bin/new", "SC2086").doesNotContain("bin/old");
    assertThat(finished.exitCode()).isEqualTo(1);
  }
}
