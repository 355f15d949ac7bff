package org.martlet.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// People read "bucket" and `main`. "Container" and `AUTH_main` are for Swift's API.
class OneNameTest {
  /// Not in the name of a header, a class of the style sheet, an attribute or a place.
  private static final Pattern SWIFTS =
      Pattern.compile("(?i:(?<![-\\w/]|class=\")containers?(?![-\\w=/]))|AUTH_");

  private static final Pattern DECIMAL = Pattern.compile("(?<![-\\w])[kKMGTP]B\\b");

  @Test
  void theConsoleSaysBucket() throws IOException {
    List<String> found = new ArrayList<>();
    List<Path> modules = Checkout.files("console/src/main/.*\\.(js|java)");
    for (Path module : modules) {
      Literals.of(Files.readString(module)).stream()
          // The page of a bucket's settings has this name in bookmarks.
          .filter(text -> !text.equals("container") && SWIFTS.matcher(text).find())
          .forEach(text -> found.add(module.getFileName() + ": " + text));
    }
    assertThat(modules).hasSizeGreaterThan(100);
    assertThat(found).as("write \"bucket\", and show accounts with accountName").isEmpty();
  }

  /// Forms still show a size in the unit in which another program has set it.
  @Test
  void pagesAndCommandsShowSizesInPowersOf1024() throws IOException {
    List<String> found = new ArrayList<>();
    for (Path file :
        Checkout.files(
            "console/src/main/.*\\.js|(cli|control)/src/main/.*/(terminal|operator|status)/.*")) {
      Literals.of(Files.readString(file)).stream()
          .filter(text -> DECIMAL.matcher(text).find())
          .forEach(text -> found.add(file.getFileName() + ": " + text));
    }
    assertThat(found).isEmpty();
  }

  @Test
  void thePagesAboutTheConsoleSayBucket() throws IOException {
    List<String> found = new ArrayList<>();
    for (Path page : Checkout.files("docs/\\w+/console.*\\.md")) {
      Files.readAllLines(page).stream()
          .filter(line -> SWIFTS.matcher(line).find() && !line.contains("Swift"))
          .forEach(line -> found.add(page.getFileName() + ": " + line));
    }
    assertThat(found).isEmpty();
  }

  @Test
  void textsAreFoundAmongCommentsAndCode() {
    assertThat(
            Literals.of(
                """
                // it's no text
                const a = /['"]/.test('one'), b = n / 2; /* "none" */
                html`<p>two ${f({ c: "three" }, `four`)} it's $5</p>`;
                """))
        .containsExactly("one", "<p>two ", "three", "four", " it's $5</p>");
  }
}
