package org.martlet.cli.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class KeyFileCommandTest {
  @TempDir Path directory;

  private static String run(int code, String... arguments) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    CommandLine command =
        new CommandLine(new KeyFileCommand())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setOut(out)
            .setErr(out);
    assertThat(command.execute(arguments)).as("%s", text).isEqualTo(code);
    return text.toString().replaceAll(" +", " ");
  }

  @Test
  void eachStepShowsTheVersionsAndTheNextStepButNoKey() {
    String file = directory.resolve("keys").toString();
    assertThat(run(1, "create", file, "acme")).contains("only add, rotate and activate");
    assertThat(run(0, "create", file)).contains("default 1 current", "Back the file up");
    assertThat(run(0, "add", file, "acme")).contains("acme 1 current");
    assertThat(run(0, "rotate", file))
        .contains("default 1 current", "default 2 staged", "activate " + file);
    assertThat(run(0, "activate", file)).contains("default 1 old", "default 2 current", "rewrap");
    assertThat(run(0, "list", file)).hasLineCount(4).doesNotContainPattern("\\S{20}");
  }
}
