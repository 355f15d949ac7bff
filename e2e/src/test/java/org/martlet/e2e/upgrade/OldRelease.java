package org.martlet.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.MartletProcess.Finished;

/// Installations of earlier commits, which `e2e/old-release` builds and keeps.
public final class OldRelease {
  private static final int LACKS_THE_COMMIT = 3;

  private OldRelease() {}

  /// The directory with that commit's `martlet`. Skips the test if the checkout lacks the commit.
  public static Path of(String commit) {
    String script = MartletProcess.home().resolve("e2e/old-release").toString();
    return from(MartletProcess.run(List.of(script, commit), null));
  }

  /// The same for a run of the script that has ended.
  public static Path from(Finished script) {
    assumeTrue(script.exitCode() != LACKS_THE_COMMIT, script.output().strip());
    assertThat(script.exitCode()).as(script.output()).isZero();
    return Path.of(script.output().lines().toList().getLast());
  }
}
