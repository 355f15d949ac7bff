package org.martlet.ringbuilder.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.json.Golden;
import picocli.CommandLine;

/// Programs get the bytes that they got from earlier releases.
class JsonOutputTest {
  @TempDir Path directory;

  private void assertIs(String golden, String output) {
    String anywhere = output.replace(directory.toString(), "DIR");
    assertThat(anywhere.replaceFirst("\"id\" : \"\\w+\"", "\"id\" : \"ID\"").stripTrailing())
        .isEqualTo(Golden.text(golden));
  }

  @Test
  void theCommandsPrintWhatTheyPrinted() throws IOException {
    InstantSource clock = InstantSource.fixed(Instant.parse("2026-01-01T00:00:00Z"));
    BuilderShell shell = new BuilderShell(directory.resolve("object.builder"), clock);
    shell.done("create", "3", "3", "0");
    shell.done(
        "add r1z1-10.0.0.1:6200/a 100 r1z2-10.0.0.2:6200/a 100 r1z2-10.0.0.2:6200/b 100"
            .split(" "));
    Path scenario = directory.resolve("s.json");
    Files.writeString(scenario, "{\"rounds\":[[[\"set_weight\",0,50]]]}");

    assertIs("rebalance", shell.run("rebalance", "1", "--json").out());
    assertIs("summary", shell.run("--json").out());
    assertIs("dispersion", shell.run("dispersion", "--json").out());
    assertIs("analysis", shell.run("analyze", scenario.toString(), "--json").out());

    StringWriter out = new StringWriter();
    new CommandLine(new GetNodesCommand())
        .setOut(new PrintWriter(out))
        .execute(directory + "/object.ring.gz", "a", "c", "o", "--hash-prefix", "x", "--json");
    assertIs("nodes", out.toString());
  }
}
