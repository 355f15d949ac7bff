package org.martlet.common.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class OpenFilesTest {
  @Test
  void aLimitBelowWhatTheConnectionsNeedIsNamed() {
    assertThat(new OpenFiles(4096).tooFewFor(8080, 2048)).isEmpty();
    assertThat(new OpenFiles(1024).tooFewFor(8080, 2048).orElseThrow())
        .contains("1024 files", "max_connections", "LimitNOFILE");
  }

  @Test
  void aFailureAtTheLimitNamesIt() {
    OpenFiles files = new OpenFiles(1024);
    assertThat(files.explain(new IOException("accept(..) failed: Too many open files")))
        .contains("1024 files", "LimitNOFILE");
    assertThat(files.explain(new IOException("No buffer space"))).isEqualTo("No buffer space");
  }
}
