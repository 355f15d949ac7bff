package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.background.segments.SegmentScan;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ListingAttributes;

@Tag("repair")
class SegmentScanIT extends ScanCase {
  private static final List<String> ALL = List.of("a/1", "a/2", "b/1", "ü/1");

  @BeforeEach
  void fill() {
    ALL.forEach(name -> put("segments/" + name));
  }

  private SegmentScan scan() throws ReplicaFault {
    return SegmentScan.of(scanned, path("segments"), 1, clock).orElseThrow();
  }

  private List<String> found(SegmentScan scan) throws ReplicaFault {
    List<String> names = new ArrayList<>();
    scan.find(clock.instant(), segment -> names.add(segment.name()));
    return names;
  }

  private List<String> there() {
    return ALL.stream().filter(name -> isThere(path("segments/" + name))).toList();
  }

  private void clearManifest(int replicas, String segment) {
    plant(
        path("films/film"),
        replicas,
        "[{\"name\": \"/segments/" + segment + "\"}]",
        Attributes.SLO_FLAG,
        "True");
  }

  @Test
  void findsWhatNeitherManifestNorPrefixNorLinkRefersTo() throws Exception {
    manifest("segments/static", "a/1");
    put("segments/dynamic", "X-Object-Manifest", "segments/%C3%BC/");
    send("PUT", path("films/link"), "", "X-Symlink-Target", "segments/b/1");
    assertThat(found(scan())).containsExactly("a/2");
  }

  @Test
  void removesWhatWasFoundAndChosen() throws Exception {
    clearManifest(3, "a/1");
    send("POST", path("segments/a/2"), "", "X-Object-Meta-A", "b");
    SegmentScan scan = scan();
    found(scan);
    assertThat(scan.remove(segment -> !segment.name().equals("b/1")).segments()).isEqualTo(2);
    assertThat(there()).containsExactly("a/1", "b/1");
  }

  @Test
  void anOverwriteWithoutAMajorityKeepsTheSegmentsOfBothManifests() throws Exception {
    clearManifest(3, "a/1");
    clearManifest(1, "b/1");
    assertThat(found(scan())).containsExactly("a/2", "ü/1");
  }

  @Test
  void devicesThatRefuseDeletionsOrTellNoStateStopTheScan() {
    for (String state : List.of("full", "")) {
      report("online", state, state);
      assertThatThrownBy(() -> found(scan())).hasMessageContaining("too full");
    }
  }

  @Test
  void whatCannotBeReadStopsTheScan() throws Exception {
    manifest("films/film", "a/1");
    for (String request :
        List.of("GET .*/films/film", "HEAD /d[12]/.*/films/film", "GET /d2/.*/films\\?.*")) {
      for (int status : List.of(403, 503)) {
        SegmentScan scan = scan();
        respond(request, status);
        assertThatThrownBy(() -> found(scan), "%s: %d", request, status)
            .isInstanceOf(ReplicaFault.class);
        assertThat(scan.remove(segment -> true).segments()).isZero();
      }
    }
  }

  @Test
  void aManifestThatIsCutOffStopsTheScan() {
    plant(path("films/film"), 3, "[{\"name\": \"/segments/a/1\"}", Attributes.SLO_FLAG, "True");
    assertThatThrownBy(() -> found(scan())).hasMessageContaining("cannot be read");
  }

  @Test
  void aNewManifestAndAnUploadThatGoesOnKeepTheirSegments() throws Exception {
    SegmentScan scan = scan();
    assertThat(found(scan)).isEqualTo(ALL);
    manifest("films/film", "b/1");
    put("segments/a/3");
    scan.remove(segment -> true);
    assertThat(there()).containsExactly("a/1", "a/2", "b/1");
  }

  @Test
  void aSegmentThatIsWrittenAgainAtTheLastMomentStays() throws Exception {
    SegmentScan scan = scan();
    found(scan);
    onceBefore("DELETE .*/a/1", () -> put("segments/a/1"));
    assertThat(scan.remove(segment -> true)).isEqualTo(new SegmentScan.Removed(3, 21, 1));
    assertThat(get(path("segments/a/1"))).isEqualTo(BODY);
  }

  @Test
  void whereDeletedObjectsAreKeptNothingIsRemoved() throws Exception {
    set(path("segments"), ListingAttributes.VERSIONING, "true");
    SegmentScan scan = scan();
    assertThat(found(scan)).isEqualTo(ALL);
    assertThatThrownBy(() -> scan.remove(segment -> true))
        .isInstanceOf(IllegalStateException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"static", "dynamic", "link"})
  void whatIsRenamedOrCopiedPastEachReadingKeepsItsSegments(String kind) throws Exception {
    switch (kind) {
      case "static" -> manifest("films/film", "a/1");
      case "dynamic" -> put("films/film", "X-Object-Manifest", "segments/a/1");
      default -> send("PUT", path("films/film"), "", "X-Symlink-Target", "segments/a/1");
    }
    for (var move : List.<BiConsumer<String, String>>of(this::rename, this::copyAndDelete)) {
      evade(move);
      SegmentScan scan = scan();
      assertThatThrownBy(() -> found(scan)).hasMessageContaining("renamed or copied");
      assertThat(scan.remove(segment -> true).segments()).isZero();
    }
  }

  private void copyAndDelete(String from, String to) {
    send("COPY", path(from) + "?multipart-manifest=get&symlink=get", "", "Destination", to);
    send("DELETE", path(from), "");
    awaitRows();
  }

  @Test
  void aVersionThatIsArchivedBehindTheReadingKeepsItsSegments() throws Exception {
    send("PUT", path("archive"), "");
    send("PUT", path("kept"), "", "X-History-Location", "archive");
    manifest("kept/film", "a/1");
    onceBefore("GET .*/films\\?.*", () -> put("kept/film"));
    assertThat(found(scan())).containsExactly("a/2", "b/1", "ü/1");
  }

  @Test
  void theObjectsOfADeletedAccountKeepTheirSegments() throws Exception {
    manifest("films/film", "a/1");
    send("DELETE", "/" + account, "");
    assertThat(found(scan())).doesNotContain("a/1");
  }

  @Test
  void aSegmentThatGetsMetadataAtTheLastMomentStays() throws Exception {
    SegmentScan scan = scan();
    found(scan);
    onceBefore(
        "DELETE .*/a/1", () -> send("POST", path("segments/a/1"), "", "X-Object-Meta-A", "b"));
    assertThat(scan.remove(segment -> true)).isEqualTo(new SegmentScan.Removed(3, 21, 1));
    assertThat(get(path("segments/a/1"))).isEqualTo(BODY);
  }
}
