package org.martlet.launcher.sites;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.cli.imports.ImportCommands;
import org.martlet.cli.mirror.MirrorCommand;
import org.martlet.cli.restore.RestoreBucketCommand;
import org.martlet.common.json.Json;

/// Two real sites, of which the second keeps what the first removes.
@Tag("sites")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WayBackIT {
  private static final String LOCKABLE = "x-amz-bucket-object-lock-enabled";
  private static final Pattern VERSION = Pattern.compile("<Key>(.*?)</Key><VersionId>(.*?)<");

  private Site first;
  private Site second;

  @BeforeAll
  void start(@TempDir Path root) throws Exception {
    first = new Site(root.resolve("first"));
    second = new Site(root.resolve("second"));
    first.addRemote("other", second.url(), second.key);
    second.addRemote("other", first.url(), first.key);
  }

  @AfterAll
  void stop() {
    first.close();
    second.close();
  }

  private static String mirror(Site site, int exitCode, String line) {
    return site.run(exitCode, new MirrorCommand(), line);
  }

  private void replicate(String bucket, String... headers) {
    first.versioned(bucket, headers);
    second.versioned(bucket, headers);
    send(first, bucket);
  }

  private static void send(Site from, String bucket) {
    from.replicate(bucket, "other", Site.EXISTING);
    mirror(from, 0, "status " + bucket + " --wait");
  }

  private static String listing(Site site, String bucket) {
    return site.get("/" + bucket + "?versions").body().replaceAll("<Owner>.*?</Owner>", "");
  }

  private static void destroy(Site site, String bucket) {
    VERSION
        .matcher(listing(site, bucket))
        .results()
        .toList()
        .reversed()
        .forEach(
            row ->
                site.s3(
                    "DELETE",
                    "/%s/%s?versionId=%s".formatted(bucket, row.group(1), row.group(2)),
                    ""));
  }

  private void fill(String bucket) {
    first.put("/" + bucket + "/twice", "one", "x-amz-tagging", "k=v");
    first.put("/" + bucket + "/twice", "two", "x-amz-meta-colour", "red");
    first.put("/" + bucket + "/deleted", "gone");
    first.s3("DELETE", "/" + bucket + "/deleted", "");
    String target = "/" + bucket + "/parts";
    String upload = between(first.s3("POST", target + "?uploads", "").body(), "UploadId");
    String etag =
        first
            .s3("PUT", target + "?partNumber=1&uploadId=" + upload, "in parts")
            .headers()
            .firstValue("ETag")
            .orElseThrow();
    first.s3(
        "POST",
        target + "?uploadId=" + upload,
        "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>%s</ETag></Part></CompleteMultipartUpload>"
            .formatted(etag));
    mirror(first, 0, "status " + bucket + " --wait");
  }

  private static String between(String xml, String element) {
    return xml.replaceAll("(?s).*<%s>(.*?)</%1$s>.*".formatted(element), "$1");
  }

  private void assertWhole(String bucket, String before) {
    for (Site site : List.of(first, second)) {
      assertThat(listing(site, bucket)).isEqualTo(before);
      assertThat(site.get("/" + bucket + "/twice").headers().firstValue("x-amz-meta-colour"))
          .contains("red");
      assertThat(site.get("/" + bucket + "/parts").body()).isEqualTo("in parts");
      assertThat(site.get("/" + bucket + "/deleted").statusCode()).isEqualTo(404);
      String oldest =
          VERSION
              .matcher(before)
              .results()
              .filter(row -> row.group(1).equals("twice"))
              .toList()
              .getLast()
              .group(2);
      assertThat(site.get("/" + bucket + "/twice?versionId=" + oldest).body()).isEqualTo("one");
      assertThat(site.get("/" + bucket + "/twice?tagging&versionId=" + oldest).body())
          .contains("<Key>k</Key>");
    }
    assertThat(mirror(first, 0, "verify " + bucket).strip())
        .endsWith("0 missing or different, 0 changed or removed at the destination");
  }

  @Test
  void theSecondSiteShowsWhatARemovalUncoversAndNamesWhatItKeeps() {
    replicate("undone");
    first.put("/undone/u", "u");
    String marker =
        first.s3("DELETE", "/undone/u", "").headers().firstValue("x-amz-version-id").orElseThrow();
    first.put("/undone/r", "one");
    String two = first.put("/undone/r", "two");
    first.put("/undone/m", "one");
    first.s3("DELETE", "/undone/m", "");
    String above = first.put("/undone/m", "two");
    mirror(first, 0, "status undone --wait");

    first.s3("DELETE", "/undone/u?versionId=" + marker, "");
    first.s3("DELETE", "/undone/r?versionId=" + two, "");
    first.s3("DELETE", "/undone/m?versionId=" + above, "");
    mirror(first, 0, "status undone --wait");

    assertThat(second.get("/undone/u").body()).isEqualTo("u");
    assertThat(second.get("/undone/r").body()).isEqualTo("one");
    assertThat(second.get("/undone/m").statusCode()).isEqualTo(404);
    assertThat(second.get("/undone/r?versionId=" + two).body()).isEqualTo("two");
    assertThat(mirror(first, 0, "verify undone"))
        .contains("r, version " + two + ": left out. It was removed here")
        .contains("0 changed or removed at the destination, 3 left out");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void destroyedVersionsComeBackWithTheirIdsAndDates(boolean isLockable) {
    String bucket = "destroyed-" + isLockable;
    replicate(bucket, LOCKABLE, "" + isLockable);
    fill(bucket);
    String before = listing(first, bucket);
    for (int round = 0; round < 2; round++) {
      destroy(first, bucket);
      mirror(first, 0, "status " + bucket + " --wait");
      first.s3("DELETE", "/" + bucket + "?replication", "");
      second.replicate(bucket, "other", Site.EXISTING);
      assertThat(mirror(second, 1, "status " + bucket + " --wait")).contains("twice", "resync");
      assertThat(mirror(second, 1, "verify " + bucket)).contains("twice: missing");

      mirror(second, 0, "resync " + bucket + " --yes");
      mirror(second, 0, "status " + bucket + " --wait");
      second.s3("DELETE", "/" + bucket + "?replication", "");
      send(first, bucket);
      assertWhole(bucket, before);
    }
  }

  @Test
  void aBucketThatIsMadeAgainIsFilledAtEitherSite() {
    replicate("remade");
    fill("remade");
    String before = listing(first, "remade");
    destroy(second, "remade");
    second.s3("DELETE", "/remade", "");
    second.versioned("remade");
    assertThat(mirror(first, 1, "status remade --wait")).contains("resync");
    mirror(first, 0, "resync remade --yes");
    mirror(first, 0, "status remade --wait");
    assertWhole("remade", before);

    destroy(first, "remade");
    first.s3("DELETE", "/remade", "");
    first.versioned("remade");
    send(second, "remade");
    second.s3("DELETE", "/remade?replication", "");
    send(first, "remade");
    assertWhole("remade", before);
  }

  @Test
  void anObjectFromBeforeVersioningComesBackWithItsDate() {
    first.s3("PUT", "/old", "");
    first.put("/old/k", "plain");
    replicate("old");
    String date = between(listing(first, "old"), "LastModified");
    destroy(first, "old");
    second.replicate("old", "other", Site.EXISTING);
    mirror(second, 0, "resync old --yes");
    mirror(second, 0, "status old --wait");
    mirror(first, 0, "resync old --yes");
    mirror(first, 0, "status old --wait");
    assertThat(first.get("/old/k?versionId=former-null").body()).isEqualTo("plain");
    assertThat(between(listing(first, "old"), "LastModified")).isEqualTo(date);
    assertThat(listing(second, "old")).containsOnlyOnce("<Key>k</Key>");
    assertThat(mirror(first, 0, "verify old")).doesNotContain("k, version");
  }

  @Test
  void whatAnImportHasBroughtBackIsNotStoredTwice() {
    replicate("imported");
    fill("imported");
    String before = listing(second, "imported");
    destroy(first, "imported");
    first.s3("DELETE", "/imported?replication", "");
    first.run(0, new ImportCommands(), "run other --bucket imported --yes");
    first.run(0, new ImportCommands(), "finish other");
    send(first, "imported");
    assertWhole("imported", before);
  }

  @Test
  void aGrantThatStaysBehindIsNamed() {
    replicate("granted");
    second.s3(
        "PUT",
        "/granted?publicAccessBlock",
        "<PublicAccessBlockConfiguration><BlockPublicAcls>true</BlockPublicAcls></PublicAccessBlockConfiguration>");
    first.put("/granted/k", "x", "x-amz-acl", "public-read");
    mirror(first, 0, "status granted --wait");
    assertThat(mirror(first, 0, "verify granted")).contains("k, version", "all of its grants");
  }

  @Test
  void aComparisonNamesEveryDifference() {
    first.versioned("many");
    second.versioned("many");
    IntStream.range(0, 110).forEach(i -> first.put("/many/before-" + i, ""));
    first.replicate("many", "other", Site.ALL);
    IntStream.range(0, 140).forEach(i -> second.put("/many/there-" + i, ""));
    mirror(first, 0, "status many --wait");
    assertThat(mirror(first, 0, "verify many").lines())
        .hasSize(251)
        .endsWith(
            "110 compared, 0 missing or different, 140 changed or removed at the destination, 110 left out");
    assertThat(Json.MAPPER.readTree(mirror(first, 0, "verify many --json")).get("named"))
        .hasSize(250);
  }

  @Test
  void theSecondSiteIsRestoredToATimeBetweenTwoRestoresOfTheFirst() {
    replicate("past");
    List<Instant> times = new ArrayList<>();
    for (String body : List.of("one", "two", "three")) {
      first.put("/past/k", body);
      times.add(Instant.now());
    }
    restore(first, times.get(0));
    Instant between = Instant.now();
    restore(first, times.get(1));
    mirror(first, 0, "status past --wait");
    restore(second, between);
    assertThat(second.get("/past/k").body()).isEqualTo("one");
  }

  private static void restore(Site site, Instant to) {
    site.run(0, new RestoreBucketCommand(), "past --account main --yes --to " + to);
  }
}
