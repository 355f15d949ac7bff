package org.martlet.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class MartletTest {
  @Test
  void aFileThatCannotBeUsedIsNamedWithoutAStackTrace() throws Exception {
    AccessDeniedException denied = new AccessDeniedException("/home/etc");
    for (Exception failure : new Exception[] {denied, new UncheckedIOException(denied)}) {
      assertThat(reported(failure)).isEqualTo("martlet: /home/etc: permission denied\n");
    }
    assertThat(reported(new IllegalStateException())).contains("please report it", "\tat ");
  }

  private static String reported(Exception failure) throws Exception {
    StringWriter err = new StringWriter();
    CommandLine martlet = Martlet.commandLine("help").setErr(new PrintWriter(err));
    martlet.getExecutionExceptionHandler().handleExecutionException(failure, martlet, null);
    return err.toString();
  }
}
