package org.martlet.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The manual describes the present product. Only the changelog and the page on older data speak of
/// earlier builds.
class HistoryTest {
  private static final String FOR_USERS =
      "(README|SECURITY)\\.md|docs/(?!adr/|internals/|older-data\\.md).*\\.md|etc/.*|helm/.*";

  /// An abbreviated hash: seven to twelve hexadecimal digits, among them a letter and a number. It
  /// stands by itself or after a version, and not within a longer id, a path or an address.
  private static final Pattern COMMIT =
      Pattern.compile("(?<![\\w/.:-])(?=[0-9]*[a-f])(?=[a-f]*[0-9])[0-9a-f]{7,12}(?![\\w/…-])");

  @Test
  void theChangelogIsShort() throws IOException {
    assertThat(Files.size(Checkout.HOME.resolve("CHANGELOG.md")))
        .as("the bytes of CHANGELOG.md: give a step a sentence or two, and link to the details")
        .isLessThan(8_000);
  }

  @Test
  void noOtherPageForUsersNamesACommit() throws IOException {
    List<String> found = new ArrayList<>();
    for (Path file : Checkout.files(FOR_USERS)) {
      commitsIn(Files.readString(file))
          .forEach(commit -> found.add(Checkout.HOME.relativize(file) + ": " + commit));
    }
    assertThat(found).as("what belongs into docs/older-data.md").isEmpty();
  }

  @Test
  void commitsAreToldFromWordsNumbersAndIds() {
    assertThat(commitsIn("Since `3bece12b8`, 1.0+c6388556 and ebedb8b."))
        .containsExactly("3bece12b8", "c6388556", "ebedb8b");
    assertThat(commitsIn("defaced 10000000 tx5ce785c2dbb69731c79f5-006b2ca68d")).isEmpty();
  }

  private static List<String> commitsIn(String text) {
    return COMMIT.matcher(text).results().map(MatchResult::group).toList();
  }
}
