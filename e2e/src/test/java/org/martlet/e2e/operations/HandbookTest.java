package org.martlet.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.MartletProcess;

class HandbookTest {
  private static final Path ALERTS = MartletProcess.home().resolve("docs/run/alerts.md");

  @TempDir Path work;

  @Test
  void findsWhatIsToBeRunWhereAndWhatItPrints() throws IOException {
    Path file = work.resolve("handbook.md");
    Files.writeString(
        file,
        """
        ## Disks

        ```sh
        apt install martlet
        ```

        ```sh on=s1,s2 in=checkout exit=1
        one
        two
        ```

        ```text
        1 …
        ```

        ```text
        of nothing
        ```
        """);
    Handbook handbook = Handbook.read(file);
    assertThat(handbook.headings()).containsExactly("Disks");
    assertThat(handbook.blocks())
        .containsExactly(
            new Handbook.Block(3, "Disks", List.of(), false, 0, "apt install martlet", ""),
            new Handbook.Block(7, "Disks", List.of("s1", "s2"), true, 1, "one\ntwo", "1 …"));
  }

  @Test
  void linesMayComeBetweenThoseThatAreShownButTheirOrderCounts() {
    String printed = "node   state\ns1     online (12)\nbetween\ns2     offline\n";
    assertThat(Handbook.missing("node state\n…\ns1 online (…)\ns2 offline", printed)).isEmpty();
    assertThat(Handbook.missing("s2 offline\ns1 online (…)", printed))
        .containsExactly("s1 online (…)");
    assertThat(Handbook.missing("online", printed)).containsExactly("online");
  }

  @Test
  void everyAlertHasASectionThatSaysWhatToDo() throws IOException {
    Path rules = MartletProcess.home().resolve("etc/prometheus/martlet-alerts.yml");
    assumeTrue(Files.exists(rules), "there are no alert rules");
    List<String> alerts =
        Pattern.compile("alert: *(\\w+)")
            .matcher(Files.readString(rules))
            .results()
            .map(found -> found.group(1))
            .toList();
    assertThat(Handbook.read(ALERTS).headings()).containsAll(alerts).doesNotHaveDuplicates();
  }
}
