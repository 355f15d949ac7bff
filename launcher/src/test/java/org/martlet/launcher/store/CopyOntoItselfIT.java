package org.martlet.launcher.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.martlet.launcher.store.model.Content;
import org.martlet.launcher.store.steps.OpenSite;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Census;
import org.martlet.launcher.store.world.World;

/// CopyObject onto its own source leaves the body where it is, and clients see a real copy.
@Tag("store")
@Isolated
class CopyOntoItselfIT {
  private static final byte[] BODY = new Content(2_000_000, false).bytes();
  private static final byte[] INLINE = new Content(150_000, false).bytes();
  private static final long FEW_BYTES = 20_000;
  private static final Map<String, String> CODED = Map.of("x-amz-storage-class", "STANDARD_IA");
  private static final Map<String, String> ENCRYPTED =
      Map.of("x-amz-server-side-encryption", "AES256");
  private static final Map<String, String> OLD =
      Map.of(
          "x-amz-meta-old", "1",
          "Cache-Control", "no-cache",
          "Content-Type", "a/old",
          "x-amz-tagging", "old=yes");

  /// How a body is stored.
  private record Kind(String path, byte[] body, Map<String, String> headers) {}

  private static final List<Kind> KINDS =
      List.of(
          new Kind("/files/blob", BODY, Map.of()),
          new Kind("/files/inline", INLINE, Map.of()),
          new Kind("/files/coded", BODY, CODED),
          new Kind("/files/encrypted", BODY, ENCRYPTED),
          new Kind("/files/both", BODY, Call.s3("", "").with(CODED).with(ENCRYPTED).headers()));

  private final World world = new World();
  private final OpenSite site = new OpenSite(world, "disks=1x3 erasure=2+1");

  CopyOntoItselfIT() throws IOException {
    site.must(Call.s3("PUT", "/files"));
  }

  @AfterEach
  void close() throws IOException {
    Optional<String> defect = world.log.defect();
    world.close();
    assertThat(defect).isEmpty();
  }

  private void put(Kind kind) {
    site.must(Call.s3("PUT", kind.path).with(OLD).with(kind.headers).body(kind.body).checked());
  }

  private static Call copy(String from, String to) {
    return Call.s3("PUT", to)
        .with("x-amz-copy-source", from)
        .with("x-amz-metadata-directive", "REPLACE")
        .with("x-amz-meta-new", "2")
        .with("Content-Type", "a/new");
  }

  private static Call copy(Kind kind) {
    return copy(kind.path, kind.path).with(kind.headers);
  }

  private long bytesWrittenFor(Call call) {
    world.awaitQuiet();
    long before = site.site.first().metric("martlet_object_written_bytes_total");
    site.must(call);
    world.awaitQuiet();
    return site.site.first().metric("martlet_object_written_bytes_total") - before;
  }

  /// All but what differs between two requests.
  private Map<String, String> shown(String path) {
    Answer head = site.must(Call.s3("HEAD", path).with("x-amz-checksum-mode", "ENABLED"));
    Map<String, String> shown = new TreeMap<>(head.headers());
    shown.keySet().removeIf(name -> name.matches("date|last-modified|.*-id(-2)?"));
    shown.put("tags", site.must(Call.s3("GET", path + "?tagging")).text());
    shown.put("acl", site.must(Call.s3("GET", path + "?acl")).text());
    return shown;
  }

  private static String withoutDate(Answer copied) {
    return copied.text().replaceFirst("<LastModified>.*</LastModified>", "");
  }

  private void assertBodies() {
    for (Kind kind : KINDS) {
      Answer got = site.must(Call.s3("GET", kind.path));
      assertThat(got.body()).as(kind.path).isEqualTo(kind.body);
      assertThat(got.headers()).containsEntry("x-amz-meta-new", "2");
    }
  }

  @Test
  void itWritesOnlyTheRecordAndShowsWhatACopyToAnotherNameShows() {
    KINDS.forEach(this::put);
    // Devices take no new record of the fragments by now, unless it replaces theirs.
    site.live(Duration.ofHours(3));
    Instant later = world.time.instant().minusSeconds(1);
    for (Kind kind : KINDS) {
      for (String tags : List.of("COPY", "REPLACE")) {
        Map<String, String> directive = Map.of("x-amz-tagging-directive", tags);
        Answer real = site.must(copy(kind.path, "/files/other").with(kind.headers).with(directive));

        long bytes = bytesWrittenFor(copy(kind).with(directive));

        System.out.printf("%s of %d bytes: %d written%n", kind.path, kind.body.length, bytes);
        assertThat(bytes).as(kind.path).isBetween(1L, FEW_BYTES);
        assertThat(shown(kind.path))
            .isEqualTo(shown("/files/other"))
            .doesNotContainKeys("x-amz-meta-old", "cache-control");
        assertThat(withoutDate(site.must(copy(kind)))).isEqualTo(withoutDate(real));
      }
      String row = site.must(Call.s3("GET", "/files?prefix=" + kind.path.substring(7))).text();
      assertThat(Instant.parse(Answer.element(row, "LastModified"))).isAfter(later);
      assertThat(Answer.element(row, "Size")).isEqualTo("" + kind.body.length);
      assertThat(Answer.element(row, "ETag").replace("&quot;", "\""))
          .isEqualTo(shown(kind.path).get("etag"));
      assertThat(site.send(copy(kind).with("x-amz-copy-source-if-match", "\"other\"")).status())
          .isEqualTo(412);
    }
    assertBodies();
  }

  @Test
  void theBodyLivesAsLongAsTheCopyAndNoLonger() throws Exception {
    KINDS.forEach(this::put);
    site.must(
        Call.s3("PUT", "/files?lifecycle")
            .document(
                "<LifecycleConfiguration><Rule><Status>Enabled</Status><Filter/>"
                    + "<Expiration><Days>12</Days></Expiration></Rule></LifecycleConfiguration>"));
    site.live(Duration.ofDays(5));
    KINDS.forEach(kind -> assertThat(bytesWrittenFor(copy(kind))).isLessThan(FEW_BYTES));
    site.stop();
    for (Path disk : site.disks()) {
      MoreFiles.deleteRecursively(disk.resolve("index"), RecursiveDeleteOption.ALLOW_INSECURE);
    }
    site.start();

    site.live(Duration.ofDays(10));

    assertBodies();
    assertThat(site.fsck("--bytes").code()).isZero();

    site.live(Duration.ofDays(5));

    assertThat(new Census(site.site.first()).all())
        .noneMatch(line -> line.startsWith("fragment") || line.matches(".*/files/.* live .*"));
    assertThat(site.disks())
        .flatMap(
            disk ->
                ImmutableList.copyOf(MoreFiles.fileTraverser().breadthFirst(disk.resolve("blobs"))))
        .noneMatch(Files::isRegularFile);
  }

  @Test
  void whatNeedsOtherBytesOrAnotherRecordIsReallyCopied() {
    Kind plain = KINDS.getFirst();
    put(plain);
    String etag = shown(plain.path).get("etag");
    for (Map<String, String> change :
        List.of(
            Map.of("If-Match", etag),
            Map.of("x-amz-checksum-algorithm", "SHA256"),
            CODED,
            Map.<String, String>of(),
            ENCRYPTED)) {
      assertThat(bytesWrittenFor(copy(plain).with(change)))
          .as("%s", change)
          .isGreaterThan(BODY.length);
    }
    site.must(Call.swift("PUT", "/files/swift").body(BODY));
    site.upload("/files/parts", Map.of(), Map.of(), BODY);
    for (String path : List.of("/files/swift", "/files/parts")) {
      assertThat(bytesWrittenFor(copy(path, path))).as(path).isGreaterThan(BODY.length);
      assertThat(bytesWrittenFor(copy(path, path))).as(path).isLessThan(FEW_BYTES);
      assertThat(shown(path)).containsEntry("etag", etag);
    }
    site.createVersioned("/versions");
    Kind version = new Kind("/versions/a", BODY, Map.of());
    put(version);
    assertThat(bytesWrittenFor(copy(version))).isGreaterThan(BODY.length);
  }
}
