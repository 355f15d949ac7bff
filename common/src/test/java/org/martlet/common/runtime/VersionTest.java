package org.martlet.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class VersionTest {
  private static final String HASH = "c6388556" + "0".repeat(32);

  @Test
  void theFirstCommitThatTheBuildHasWrittenCounts() {
    assertThat(Version.text("1.0.0", "${martlet.commit}\n" + HASH + "\n$Format$\n"))
        .isEqualTo("1.0.0+c6388556");
    assertThat(Version.text("1.0.0", "12345678\n" + HASH)).isEqualTo("1.0.0+12345678");
    assertThat(Version.text("1.0.0", "\n${git.commit.id}\n$Format$\n")).isEqualTo("1.0.0");
  }
}
