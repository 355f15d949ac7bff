package org.martlet.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// `docs/reference/configuration.md` says what the samples in `etc/` say. Tests of each server hold
/// the samples equal to the code.
class ConfigurationPageTest {
  private static final Path PAGE = Checkout.HOME.resolve("docs/reference/configuration.md");

  private static final List<String> FILES =
      List.of("cluster", "proxy-server", "object-server", "container-server", "replicator");

  private static final String HEAD =
      """
      # Configuration

      ```sh
      martlet config list --all         # the values in force, and where they come from
      martlet serve --check             # every problem of the files, without starting
      ```

      Every key of every file, with its default. [`martlet config set`](../run/settings.md) sets a key for the
      whole cluster. A machine's own files are in `etc/` of its home, usually `/var/lib/martlet/etc`; those of a
      cluster made by hand are in `/etc/martlet`.
      Each key has an environment variable, too: [docker.md](../run/docker.md). What the
      JVM gets is in `/etc/default/martlet`: [plan.md](../run/plan.md). The files are TOML in UTF-8,
      with or without a byte-order mark, and may nest 32 levels.

      This page is generated from the samples in `etc/`:
      `mvn test -pl manual -Dmanual.write=true` writes it, and the same test
      fails where it differs.
      """;

  @Test
  void thePageShowsTheSamples() throws IOException {
    StringBuilder page = new StringBuilder(HEAD);
    for (String file : FILES) {
      Path sample = Checkout.HOME.resolve("etc/" + file + ".toml");
      page.append("\n## ").append(file).append(".toml\n\n");
      page.append(ConfigurationSample.toMarkdown(Files.readAllLines(sample)));
    }
    String text = page.toString();
    if (Boolean.getBoolean("manual.write")) {
      Files.writeString(PAGE, text);
    }
    assertThat(PAGE).as("run the test with -Dmanual.write=true to write it").hasContent(text);
  }

  @Test
  void aCommentIsAboutTheTableOrTheKeysBelowIt() {
    List<String> sample =
        """
        # A file.

        # The log.
        [log]

        # How much
        # is written.
        # level = "info"
        # levels = []

        # Like this:
        #   a line
        file = "x"
        """
            .lines()
            .toList();
    assertThat(ConfigurationSample.toMarkdown(sample))
        .isEqualTo(
            """
            A file.

            ### `[log]`

            The log.

            - `level = "info"`, `levels = []`: How much is written.
            - `file = "x"`: Like this:

              ```
              a line
              ```
            """);
  }
}
