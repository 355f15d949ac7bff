package org.martlet.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ManualTest {
  private static final Path HOME = Checkout.HOME;

  private static final int WIDTH = 160;

  /// Decisions stay as they were written; the other page is generated.
  private static final Pattern UNBOUNDED = Pattern.compile("docs/(adr/.*|reference/metrics\\.md)");

  /// A page's path in code, configuration or a message.
  private static final Pattern MENTION = Pattern.compile("\\bdocs/[\\w/-]+\\.md\\b");

  private static final String SOURCES =
      ".*\\.(java|js|md|toml|yml|yaml|service|sh|env)|.*/Dockerfile|martlet";

  @Test
  void everyLinkLeadsToAPageAndItsSection() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path file : Checkout.pages()) {
      for (String link : Page.read(file).links()) {
        if (!leadsSomewhere(file, link)) {
          broken.add(HOME.relativize(file) + ": " + link);
        }
      }
    }
    assertThat(broken).isEmpty();
  }

  private static boolean leadsSomewhere(Path from, String link) throws IOException {
    String[] parts = link.split("#", 2);
    Path to = parts[0].isEmpty() ? from : from.resolveSibling(parts[0]).normalize();
    return Files.exists(to) && (parts.length == 1 || Page.read(to).anchors().contains(parts[1]));
  }

  /// Decisions are found by their numbers, and the protocol's pages by `protocol.md`.
  @Test
  void theIndexListsEveryPage() throws IOException {
    Path index = HOME.resolve("docs/README.md");
    List<Path> listed =
        Page.read(index).links().stream()
            .map(link -> index.resolveSibling(link.split("#")[0]).normalize())
            .toList();
    assertThat(Checkout.files("docs/(?!README|adr/|internals/protocol/).*\\.md"))
        .filteredOn(page -> !listed.contains(page))
        .as("pages that need a line in docs/README.md")
        .isEmpty();
  }

  @Test
  void linesAndCellsAreShort() throws IOException {
    List<String> tooLong = new ArrayList<>();
    for (Path file : Checkout.pages()) {
      String name = HOME.relativize(file).toString();
      if (!UNBOUNDED.matcher(name).matches()) {
        Page.read(file).linesBeyond(WIDTH).forEach(line -> tooLong.add(name + ":" + line));
      }
    }
    assertThat(tooLong).as("break the line; a long cell is better a list").isEmpty();
  }

  @Test
  void everyPageThatSourcesAndPagesNameIsThere() throws IOException {
    TreeSet<String> missing = new TreeSet<>();
    for (Path file : Checkout.files(SOURCES)) {
      MENTION
          .matcher(Files.readString(file))
          .results()
          .map(found -> found.group())
          .filter(page -> !Files.exists(HOME.resolve(page)))
          .forEach(page -> missing.add(HOME.relativize(file) + ": " + page));
    }
    assertThat(missing).isEmpty();
  }
}
