package org.martlet.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.runtime.Seeds;

/// Whatever a source sends, the caller gets a result or a [SourceFault].
@Tag("slow")
class DamagedResponsesSimTest {
  private static final List<String> ODD =
      List.of(
          "",
          "-",
          "<",
          "&",
          "%ff",
          "\"",
          "[",
          "{}",
          "null",
          "9".repeat(19),
          "1e999",
          "\u0001",
          "ü",
          "&#0;",
          "<a/>");
  private static final String VERSIONS =
      "<ListVersionsResult><IsTruncated>false</IsTruncated><DeleteMarker><Key>a</Key><VersionId>1</VersionId><IsLatest>true</IsLatest>"
          + "<LastModified>2026-01-01T00:00:00Z</LastModified></DeleteMarker><CommonPrefixes><Prefix>b/</Prefix></CommonPrefixes></ListVersionsResult>";
  private static final List<String> HEAD =
      List.of(
          "ETag",
          "\"e-1\"",
          "Content-Length",
          "4",
          "Last-Modified",
          "Thu, 01 Jan 2026 00:00:00 GMT",
          "X-Timestamp",
          "1700000000.00000",
          "X-Delete-At",
          "1800000000",
          "x-amz-tagging-count",
          "1",
          "x-amz-object-lock-mode",
          "COMPLIANCE",
          "x-amz-object-lock-retain-until-date",
          "2030-01-01T00:00:00Z");

  @Test
  void nothingElseIsThrown() {
    int[] outcomes = new int[2];
    for (long seed : Seeds.from(1, 1500, 20_000)) {
      try {
        ask(new Random(seed));
        outcomes[0]++;
      } catch (SourceFault expected) {
        outcomes[1]++;
      } catch (RuntimeException e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
    assertThat(outcomes).doesNotContain(0);
  }

  private static void ask(Random random) throws SourceFault {
    ScriptedStore store = new ScriptedStore();
    int what = random.nextInt(7);
    if (what == 0) {
      store
          .then(201, damaged(SwiftSourceTest.TOKEN, random), "X-Subject-Token", "t")
          .connector
          .discover(SwiftSourceTest.keystone("north"));
      return;
    }
    boolean swift = random.nextBoolean();
    Source source = swift ? store.swift() : store.s3("https://old.test");
    String[] head = HEAD.toArray(String[]::new);
    int value = 2 * random.nextInt(head.length / 2) + 1;
    head[value] = damaged(head[value], random);
    String body =
        swift
            ? SwiftSourceTest.page("a")
            : switch (what) {
              case 1 -> S3SourceTest.page("t", "a%20b", "c");
              case 2 -> VERSIONS;
              case 3 -> ScriptedStore.BUCKETS;
              default -> "<Error><Code>InvalidRequest</Code><Region>eu-west-1</Region></Error>";
            };
    store.then(what == 4 ? 400 : 200, damaged(body, random), head);
    switch (what) {
      case 1 -> source.objects("b", "", "", "", 1);
      case 2 -> source.versions("b", "", "/", VersionMarker.START, 1);
      case 3 -> source.buckets("");
      default -> source.parts(source.open(ObjectRef.current("b", "o"), Optional.empty()).version());
    }
  }

  private static String damaged(String text, Random random) {
    int at = random.nextInt(text.length());
    return new StringBuilder(text)
        .replace(at, at + random.nextInt(4), ODD.get(random.nextInt(ODD.size())))
        .toString();
  }
}
