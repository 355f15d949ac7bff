package org.martlet.control.audit.search;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.audit.AuditEntry;
import org.martlet.common.audit.AuditEntry.Kind;
import org.martlet.common.audit.AuditQuery;
import org.martlet.control.audit.AuditFiles;
import org.martlet.control.audit.search.FileSearch.Found;
import tools.jackson.databind.JsonNode;

class FileSearchIT {
  private final Random random = new Random(7);
  @TempDir Path root;

  private static String line(int millis, int seq, String more) {
    return "{'time':'%s','seq':%s,%s}\n"
        .formatted(AuditEntry.TIME.format(Instant.ofEpochMilli(millis)), seq, more)
        .replace('\'', '"');
  }

  private static Found search(Path directory, String query) {
    return new FileSearch(AuditQuery.parse(query), () -> false).in(directory, 2);
  }

  private List<Integer> found(String query) {
    return search(root, query).entries().stream().map(one -> one.path("seq").asInt()).toList();
  }

  /// As the search of a cluster merges them.
  private static List<JsonNode> allPages(Path... directories) {
    List<JsonNode> all = new ArrayList<>();
    String before = "9000-01-01T00:00:00.000Z";
    while (!before.isEmpty()) {
      NewestEntries page = new NewestEntries(before, 40);
      for (Path directory : directories) {
        Found found = search(directory, "limit=40&before=" + before);
        page.endAt(found.next());
        found.entries().forEach(page::add);
      }
      assertThat(page.entries()).hasSizeBetween(1, 40);
      assertThat(page.entries().toString().length()).isLessThan(NewestEntries.MAX_CHARS + 100);
      all.addAll(page.entries());
      before = page.next();
    }
    return all;
  }

  @Test
  void pagesHaveEachEntryOnceWhateverTheFilesAndTheirDamage() throws IOException {
    Path shared = Files.createDirectory(root.resolve("shared"));
    for (int seq = 0; seq < 300; seq++) {
      Path file =
          AuditFiles.file(
              random.nextBoolean() ? root : shared,
              Kind.values()[random.nextInt(4)],
              random.nextInt(3));
      String line = line(random.nextInt(20), seq, "'user':'é'");
      byte[] noise = new byte[random.nextInt(80)];
      random.nextBytes(noise);
      Files.writeString(file, "\n" + line + line.substring(0, random.nextInt(45)), CREATE, APPEND);
      Files.write(file, noise, APPEND);
    }
    List<JsonNode> all = allPages(shared, root, shared);

    assertThat(all.reversed()).map(one -> one.path("time").asString()).isSorted();
    assertThat(all).map(one -> one.path("seq").asInt()).doesNotHaveDuplicates().hasSize(300);
  }

  @Test
  void longEntriesShortenAPageAndAHoleHidesNone() throws IOException {
    for (int seq = 0; seq < 15; seq++) {
      String hole = seq == 12 ? "\0".repeat(2_200_000) + "\n" : "";
      String line = line(5, seq, "'reason':'" + "x".repeat(100_000) + "'");
      Files.writeString(root.resolve("changes.log"), hole + line, CREATE, APPEND);
    }

    assertThat(allPages(root).reversed().stream().map(one -> one.path("seq").asInt()))
        .containsExactlyElementsOf(IntStream.range(0, 15).boxed().toList());
  }

  @Test
  void filtersLookAtValuesAndIgnoreCase() throws IOException {
    Files.writeString(
        root.resolve("changes.log"),
        line(1000, 1, "'outcome':'done','user':'a:Änn','details':{'document':'/b/\\'refused\\''}")
            + line(2000, 2, "'outcome':'done','user':'a:bob','resource':'a:änn'"));
    Files.writeString(
        root.resolve("refusals.log.2"), line(3000, 3, "'outcome':'refused','claimed':'a:änn'"));

    assertThat(found("user=%C3%A4NN")).containsExactly(3, 1);
    assertThat(found("kind=change")).containsExactly(2, 1);
    assertThat(found("outcome=refused")).containsExactly(3);
    assertThat(found("text=/b/%22ref")).containsExactly(1);
    assertThat(found("text=document")).containsExactly(1);
    assertThat(found("text=outcome")).isEmpty();
    assertThat(found("before=1970-01-01T00:00:02Z")).containsExactly(1);
    assertThat(found("before=1970-01-01T24:00:00Z")).hasSize(3);
  }

  @Test
  void aSearchSaysWhyItMayHaveMissedEntries() throws IOException {
    Files.writeString(root.resolve("changes.log"), line(1, 1, "'user':'a'"));
    assertThat(new FileSearch(AuditQuery.parse(""), () -> true).in(root, 2).fault())
        .contains("no time");
    assertThat(search(root.resolve("gone"), "").fault()).contains("is missing");
    Files.createSymbolicLink(root.resolve("logins.log"), root.resolve("changes.log"));
    assertThat(search(root, "").fault()).contains("cannot read", "logins.log");
  }

  @Test
  void anyQueryIsRefusedInWordsOrReachesOtherServersUnchanged() {
    String alphabet = "&=%+_-:.09afTZ";
    for (int i = 0; i < 3000; i++) {
      StringBuilder text =
          new StringBuilder(
              "kind=login&user=A%2B%26&text=%C4%B0+x&before=2030-01-31T12:00:00Z_0a_ff&limit=7");
      int at = random.nextInt(text.length());
      text.replace(
          at, at + random.nextInt(3), "" + alphabet.charAt(random.nextInt(alphabet.length())));
      AuditQuery query;
      try {
        query = AuditQuery.parse(text.toString());
      } catch (IllegalArgumentException e) {
        assertThat(e).hasMessageMatching(".* (must be|can have) .*");
        continue;
      }
      assertThat(AuditQuery.parse(query.rawQuery())).isEqualTo(query);
    }
  }
}
