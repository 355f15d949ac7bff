package org.martlet.control.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.martlet.common.config.ConfigException;
import org.martlet.common.config.ConfigReader;

class ManagedTomlTest {
  @Test
  void changesOnlyItsOwnLines() {
    String text =
        new ManagedToml(
                """
                [listen] # mine\r
                bind_port = 1  # managed\r
                  "bind_ip" = "::"\r
                # tls = true\r
                [[tempauth.user]]\r
                tls = 1\r
                """)
            .set("listen", "bind_port", 2)
            .set("listen", "bind_ip", "0.0.0.0")
            .remove("listen", "bind_ip")
            .set("listen", "tls", false)
            .set("s3", "domains", List.of("a"))
            .text();
    assertThat(text)
        .isEqualTo(
            """
            [listen] # mine
            bind_port = 2  # managed
            tls = false  # managed
              "bind_ip" = "::"
            # tls = true
            [[tempauth.user]]
            tls = 1

            [s3]
            domains = ["a"]  # managed
            """);
  }

  @Test
  void anyTextComesBackAsItWasSet() throws ConfigException {
    Random random = new Random(26);
    String letters = "a \"'\\#=[]\n\r\té€";
    String text = "";
    for (int round = 0; round < 100; round++) {
      StringBuilder value = new StringBuilder();
      random.ints(12, 0, letters.length()).forEach(i -> value.append(letters.charAt(i)));
      text = new ManagedToml(text).set("t", "k", value.toString()).text();
      assertThat(
              ConfigReader.parse("t", text, root -> root.table("t", t -> t.text("k", ""))).config())
          .isEqualTo(value.toString());
    }
  }

  @Test
  void findsATableWithThoseBelowIt() {
    ManagedToml file =
        new ManagedToml(
            "[ a ] # one\r\nx = 1\r\n[ab]\r\ny = 2\r\n[\"a\".'b@c']\r\nz = 3\r\n[[b.a]]");
    assertThat(file.tables("a")).isEqualTo("[ a ] # one\nx = 1\n[\"a\".'b@c']\nz = 3");
  }

  @Test
  void repeatedTablesAreReplacedAndTheOperatorsLinesStay() {
    String own = "[[to]]\nname = 'own'\n";
    String first = new ManagedToml(own).setAll("to", Map.of("a", Map.of("token", "old"))).text();
    Map<String, Map<String, String>> next = Map.of("a", Map.of("url", "new"));
    String second = new ManagedToml(first + "queue = 5\n# why\n[log]\n").setAll("to", next).text();

    assertThat(second).endsWith("url = \"new\"  # managed\nqueue = 5\n").doesNotContain("old");
    assertThat(new ManagedToml(second).setAll("to", next).text()).isEqualTo(second);
    assertThat(new ManagedToml(second).setAll("to", Map.of()).text())
        .isEqualTo(own + "# why\n[log]\n");
  }
}
