package org.martlet.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Readers search the manual for the names that Amazon, Swift and the trade use.
class TermsTest {
  /// Each stands in a title or heading of a page for users.
  private static final List<String> HEADINGS =
      List.of(
          "multipart upload",
          "conditional write",
          "consistency",
          "Object Lock",
          "lifecycle rule",
          "S3 Inventory",
          "bulk delete",
          "versioning",
          "symlink",
          "bucket polic",
          "CORS",
          "presigned URL");

  /// Each stands somewhere on a page for users.
  private static final List<String> WORDS =
      List.of(
          "SigV4",
          "SigV2",
          "POST Object",
          "virtual-hosted",
          "path-style",
          "eventual",
          "read-after-write",
          "server-side encryption",
          "WORM",
          "SLO",
          "DLO",
          "TempURL",
          "throughput",
          "latency");

  /// Paraphrases, and what the trade calls the thing.
  private static final Map<String, String> PARAPHRASES =
      Map.of(
          "uploads? in parts", "multipart upload",
          "most machines with copies", "a majority of the replicas");

  /// Each is explained in the glossary, and used on a page about the internals.
  private static final List<String> INTERNALS =
      List.of(
          "read repair",
          "hinted handoff",
          "anti-entropy",
          "Merkle tree",
          "garbage collection",
          "reference check",
          "scrubbing",
          "envelope encryption",
          "key encryption key",
          "cluster layout",
          "log entry",
          "concurrent writer",
          "heartbeat");

  /// Words that only this project uses, or "record" for anything but an object's, and what to say.
  /// They may stand in the glossary, and between backticks as what a program prints.
  private static final Map<String, String> PRIVATE_WORDS =
      Map.of(
          "write-backs?", "read repair",
          "rivals?", "concurrent writer",
          "(the|an) audit(?![ -](log|entr))|auditor", "scrubbing",
          "sweeper|swept", "garbage collector, collected",
          "den(y|ies|ied) (a|its|the) body", "calls the body unreferenced",
          "cluster's record|record of (its )?machines", "cluster layout",
          "gone records?|record headers?|kind of record", "log entry",
          "record of imports", "import history");

  /// Decisions stay as they were written, and the page of metrics has the servers' own texts.
  private static final Pattern OWN_WORDS =
      Pattern.compile("docs/(adr/.*|glossary\\.md|reference/metrics\\.md)");

  private static final String ABOUT_INTERNALS =
      "ARCHITECTURE\\.md|docs/durability\\.md|docs/internals/.*\\.md";

  private static final String FOR_USERS = "README\\.md|docs/performance\\.md|docs/use/.*\\.md";

  @Test
  void pagesForUsersHaveTheWordsThatUsersSearchFor() throws IOException {
    StringBuilder all = new StringBuilder();
    for (Path page : Checkout.files(FOR_USERS)) {
      all.append(prose(page));
    }
    assertThat(HEADINGS).filteredOn(term -> !has(all, "(?im)^#.*\\b" + term)).isEmpty();
    assertThat(WORDS).filteredOn(term -> !has(all, "(?i)\\b" + term + "\\b")).isEmpty();
  }

  @Test
  void noPageHidesATermBehindAParaphrase() throws IOException {
    List<String> found = new ArrayList<>();
    for (Path page : Checkout.pages()) {
      String name = Checkout.HOME.relativize(page).toString();
      String text = Files.readString(page).replaceAll("\\s+", " ");
      PARAPHRASES.forEach(
          (paraphrase, term) -> {
            // Decisions stay as they were written.
            if (!name.startsWith("docs/adr/") && has(text, "(?i)" + paraphrase)) {
              found.add("%s: write \"%s\" for \"%s\"".formatted(name, term, paraphrase));
            }
          });
    }
    assertThat(found).isEmpty();
  }

  @Test
  void theGlossaryExplainsTheTradesWordsAndTheInternalsUseThem() throws IOException {
    String glossary = sentences(Checkout.HOME.resolve("docs/glossary.md"));
    StringBuilder internals = new StringBuilder();
    for (Path page : Checkout.files(ABOUT_INTERNALS)) {
      internals.append(sentences(page));
    }
    assertThat(INTERNALS).filteredOn(term -> !has(glossary, "(?i)\\b" + term)).isEmpty();
    assertThat(INTERNALS).filteredOn(term -> !has(internals, "(?i)\\b" + term)).isEmpty();
  }

  @Test
  void noPageUsesAPrivateWord() throws IOException {
    List<String> found = new ArrayList<>();
    for (Path page : Checkout.pages()) {
      String name = Checkout.HOME.relativize(page).toString();
      String text = OWN_WORDS.matcher(name).matches() ? "" : sentences(page);
      PRIVATE_WORDS.forEach(
          (words, term) ->
              Pattern.compile("(?i)\\b(" + words + ")\\b")
                  .matcher(text)
                  .results()
                  .map(word -> "%s: write \"%s\" for \"%s\"".formatted(name, term, word.group()))
                  .forEach(found::add));
    }
    assertThat(found).isEmpty();
  }

  /// The prose on one line, without code, emphasis and the targets of links.
  private static String sentences(Path page) throws IOException {
    return prose(page).replaceAll("\\s+", " ").replaceAll("`[^`]*`|\\]\\([^)]*\\)|[*\\[]", "");
  }

  private static String prose(Path page) throws IOException {
    StringBuilder text = new StringBuilder();
    Page.read(page).lines().forEach(line -> text.append(line.text()).append('\n'));
    return text.toString();
  }

  private static boolean has(CharSequence text, String pattern) {
    return Pattern.compile(pattern).matcher(text).find();
  }
}
