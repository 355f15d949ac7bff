package org.martlet.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The README is short, and shows the figures of `docs/performance.md` without flattering them.
class ReadmeTest {
  private static final Path README = Checkout.HOME.resolve("README.md");

  /// Load, clients, Martlet's rate with its p99, three other servers, and the ratio.
  private static final Pattern MEASURED =
      Pattern.compile(
          "(?m)^\\| ([^|]+ \\| \\d+) \\| [\\d.,]+ \\(([\\d,]+)\\)(?: \\|[^|]+){3} \\| ([\\d.]+) \\|$");

  private record Figure(String load, String p99, String ratio) {
    String cell() {
      return "%s (%s ms)".formatted(ratio, p99);
    }
  }

  @Test
  void itHasAboutAHundredLines() throws IOException {
    assertThat(Files.readAllLines(README).size())
        .as("move details to a page, and list that in docs/README.md")
        .isLessThanOrEqualTo(110);
  }

  @Test
  void itsFiguresAreTheMeasuredOnesAndIncludeTheWorst() throws IOException {
    List<Figure> all =
        MEASURED
            .matcher(Files.readString(Checkout.HOME.resolve("docs/performance.md")))
            .results()
            .map(row -> new Figure(row.group(1), row.group(2), row.group(3)))
            .toList();
    List<String> shown =
        Files.readAllLines(README).stream().filter(line -> line.endsWith(" ms) |")).toList();

    assertThat(shown).isNotEmpty().isSubsetOf(all.stream().map(one -> row(one, all)).toList());
    assertThat(shown)
        .as("the loads with the two worst ratios")
        .containsAll(
            all.stream()
                .sorted(Comparator.comparingDouble(one -> Double.parseDouble(one.ratio())))
                .limit(2)
                .map(one -> row(one, all))
                .toList());
  }

  /// The README's row for the load of a figure: one server, then the cluster.
  private static String row(Figure figure, List<Figure> all) {
    List<String> cells =
        all.stream().filter(one -> one.load().equals(figure.load())).map(Figure::cell).toList();
    return "| %s | %s |".formatted(figure.load(), String.join(" | ", cells));
  }
}
