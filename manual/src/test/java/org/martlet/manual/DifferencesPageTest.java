package org.martlet.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The manual lists each response that `SwiftAnswersIT` allows to differ from Swift's.
class DifferencesPageTest {
  private static final Path DIFFERENCES =
      Checkout.HOME.resolve("e2e/src/test/resources/swift-answers/differences.json");

  private static final String HEAD = "| Request | Swift | Martlet | Reason and consequence |";

  @Test
  void theManualShowsThemAll() throws IOException {
    List<String> page = Files.readAllLines(Checkout.HOME.resolve("docs/reference/swift-api.md"));
    List<String> rows =
        JsonMapper.shared().readTree(DIFFERENCES).valueStream().map(this::row).toList();
    assertThat(page.stream().skip(page.indexOf(HEAD) + 2).takeWhile(line -> line.startsWith("|")))
        .as("the table in docs/reference/swift-api.md")
        .isNotEmpty()
        .containsExactlyElementsOf(rows);
  }

  private String row(JsonNode difference) {
    return Stream.of("request", "swift", "martlet", "why")
        .map(cell -> difference.required(cell).asString())
        .collect(Collectors.joining(" | ", "| ", " |"));
  }
}
