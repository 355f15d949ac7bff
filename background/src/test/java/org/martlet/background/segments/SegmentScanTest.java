package org.martlet.background.segments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.background.FakeClock;
import org.martlet.background.FakeCluster;
import org.martlet.background.FakeListings;
import org.martlet.background.FakeObject;
import org.martlet.background.backend.Transport;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;

class SegmentScanTest {
  private static final String ACCOUNT = "AUTH_test";
  private static final List<Integer> PRIMARIES = List.of(0, 1, 2);
  private static final long WRITTEN = 1_000_000;
  private static final Duration DAY = Duration.ofDays(1);

  private final FakeCluster cluster = new FakeCluster();
  private final FakeListings listings = new FakeListings(cluster);
  private final FakeClock clock = new FakeClock(WRITTEN + 10 * DAY.toSeconds());

  @BeforeEach
  void fill() {
    listings.existing.addAll(PRIMARIES);
    listings.containers.put(ACCOUNT, new TreeSet<>(List.of("films", "parts")));
    for (String film : List.of("a", "b", "ü")) {
      for (int part = 1; part <= 3; part++) {
        put(parts(film + "/" + part), WRITTEN);
      }
    }
  }

  private static ObjectPath parts(String name) {
    return ObjectPath.object(ACCOUNT, "parts", name);
  }

  private static ObjectPath film(String name) {
    return ObjectPath.object(ACCOUNT, "films", name);
  }

  private static Timestamp seconds(long seconds) {
    return Timestamp.ofTicks(seconds * Timestamp.TICKS_PER_SECOND);
  }

  private void put(ObjectPath path, long at) {
    cluster.put(PRIMARIES, 0, path, seconds(at), 0);
  }

  private void manifest(ObjectPath path, long at, String... segments) {
    put(path, at);
    StringBuilder json = new StringBuilder("[{\"data\": \"AAAA\"}");
    for (String segment : segments) {
      json.append(", {\"name\": \"/parts/").append(segment).append("\", \"bytes\": 10}");
    }
    for (int device : PRIMARIES) {
      FakeObject object = cluster.on(device, 0, path);
      object.headers.put("X-Static-Large-Object", "True");
      object.body = json.append(']').toString().getBytes(StandardCharsets.UTF_8);
      json.setLength(json.length() - 1);
    }
  }

  private void attribute(ObjectPath path, String name, String value) {
    PRIMARIES.forEach(device -> cluster.on(device, 0, path).headers.put(name, value));
  }

  private SegmentScan scan() throws ReplicaFault {
    return scan(listings);
  }

  private SegmentScan scan(Transport transport) throws ReplicaFault {
    return SegmentScan.of(
            cluster.backends(transport), ObjectPath.container(ACCOUNT, "parts"), 1, clock)
        .orElseThrow();
  }

  private Set<String> found(SegmentScan scan) throws ReplicaFault {
    List<String> names = new ArrayList<>();
    scan.find(clock.instant().minus(DAY), segment -> names.add(segment.name()));
    assertThat(names).doesNotHaveDuplicates();
    return new TreeSet<>(names);
  }

  private boolean isThere(String segment) {
    return cluster.isLive(0, 0, parts(segment));
  }

  @Test
  void findsWhatNeitherManifestNorPrefixNorLinkRefersTo() throws Exception {
    manifest(film("static"), WRITTEN, "a/1", "a/2");
    put(film("dynamic"), WRITTEN);
    attribute(film("dynamic"), "X-Object-Manifest", "parts/%C3%BC/");
    put(film("link"), WRITTEN);
    attribute(film("link"), "X-Object-Sysmeta-Symlink-Target", "parts/b/1");
    assertThat(found(scan())).containsExactly("a/3", "b/2", "b/3");
  }

  @Test
  void anOverwriteThatFullDevicesHaveRefusedFreesNoSegments() throws Exception {
    manifest(film("static"), WRITTEN, "a/1", "a/2", "a/3");
    cluster.put(List.of(0), 0, film("static"), seconds(WRITTEN + 1), 0);
    assertThat(found(scan())).as("with room, replication completes it").contains("a/1");

    listings.states.putAll(Map.of(1, "low_space", 2, "full"));
    assertThat(found(scan())).containsExactly("b/1", "b/2", "b/3", "ü/1", "ü/2", "ü/3");
  }

  @Test
  void aDeviceThatDoesNotTellMayBeAsFullAsAnother() throws Exception {
    manifest(film("static"), WRITTEN, "a/1", "a/2", "a/3");
    cluster.put(List.of(0), 0, film("static"), seconds(WRITTEN + 1), 0);
    listings.states.putAll(Map.of(1, "low_space", 2, ""));

    assertThat(found(scan())).containsExactly("b/1", "b/2", "b/3", "ü/1", "ü/2", "ü/3");
  }

  @Test
  void aDeletionThatFullDevicesHaveRefusedFreesNoSegments() {
    manifest(film("static"), WRITTEN, "a/1", "a/2", "a/3");
    cluster.delete(List.of(0), 0, film("static"), seconds(WRITTEN + 1));
    listings.states.putAll(Map.of(1, "full", 2, "full"));

    assertThatThrownBy(() -> found(scan())).hasMessageContaining("too full");
  }

  @Test
  void reportsWithoutAStateFreeNoSegments() {
    listings.states.putAll(Map.of(0, "", 1, "", 2, ""));

    assertThatThrownBy(() -> found(scan())).hasMessageContaining("too full");
  }

  @Test
  void aLargeObjectIsNoSegmentItself() throws Exception {
    manifest(parts("nested"), WRITTEN, "a/1", "a/2", "a/3");
    put(parts("joined"), WRITTEN);
    attribute(parts("joined"), "X-Object-Manifest", "parts/b/");
    assertThat(found(scan())).containsExactly("ü/1", "ü/2", "ü/3");
  }

  @Test
  void anUploadThatGoesOnKeepsWhatItBeganWithLongAgo() throws Exception {
    put(parts("ü/4"), clock.instant().getEpochSecond() - DAY.toSeconds() + 1);
    put(parts("young"), clock.instant().getEpochSecond());
    assertThat(found(scan())).containsExactly("a/1", "a/2", "a/3", "b/1", "b/2", "b/3");
    clock.advance(Duration.ofSeconds(2));
    SegmentScan scan = scan();
    assertThat(found(scan)).hasSize(10);
    put(parts("ü/5"), clock.instant().getEpochSecond());
    assertThat(scan.remove(segment -> true).segments()).isEqualTo(6);
    assertThat(isThere("ü/1") && isThere("ü/4")).isTrue();
  }

  @Test
  void aManifestThatOneReplicaAloneListsCounts() throws Exception {
    manifest(film("static"), WRITTEN, "a/1", "a/2", "a/3");
    listings.late.put(0, Set.of(film("static")));
    listings.late.put(2, Set.of(film("static")));
    assertThat(found(scan())).containsExactly("b/1", "b/2", "b/3", "ü/1", "ü/2", "ü/3");
  }

  @Test
  void aDeviceThatHasAnOlderManifestIsNotAskedForIt() throws Exception {
    manifest(film("film"), WRITTEN, "a/1", "a/2", "a/3");
    FakeObject old = new FakeObject();
    old.merge(cluster.on(0, 0, film("film")));
    old.headers = cluster.on(0, 0, film("film")).headers;
    manifest(film("film"), WRITTEN + 1, "b/1", "b/2", "b/3");
    FakeObject behind = cluster.on(0, 0, film("film"));
    behind.data = old.data;
    behind.typed = old.typed;
    behind.metadata = old.metadata;
    behind.body = old.body;
    assertThat(found(scan())).containsExactly("a/1", "a/2", "a/3", "ü/1", "ü/2", "ü/3");
  }

  @Test
  void nothingIsToldWhereSomethingCannotBeRead() throws Exception {
    manifest(film("static"), WRITTEN, "a/1");
    SegmentScan scan = scan();
    cluster.before =
        (device, request) -> {
          if (request.method().equals("GET") && request.rawPath().contains("/films/static")) {
            throw new ReplicaFault(ReplicaFault.Kind.UNREACHABLE, "it breaks off");
          }
        };
    assertThatThrownBy(() -> found(scan)).isInstanceOf(ReplicaFault.class);
    cluster.before = (device, request) -> {};
    SegmentScan another = scan();
    cluster.down.add(2);
    assertThatThrownBy(() -> found(another))
        .as("a replica of a listing may know more than the others")
        .isInstanceOf(ReplicaFault.class);
    assertThat(another.remove(segment -> true).segments()).isZero();
    assertThat(isThere("b/1")).isTrue();
  }

  @Test
  void removesWhatWasFoundAndNothingElse() throws Exception {
    manifest(film("static"), WRITTEN, "a/1", "a/2");
    SegmentScan scan = scan();
    assertThat(found(scan)).hasSize(7);
    SegmentScan.Removed removed = scan.remove(segment -> !segment.name().equals("b/3"));
    assertThat(removed).isEqualTo(new SegmentScan.Removed(6, 60, 0));
    assertThat(found(scan())).containsExactly("b/3");
    assertThat(isThere("a/1") && isThere("a/2") && isThere("b/3")).isTrue();
    assertThat(isThere("a/3") || isThere("ü/1")).isFalse();
  }

  @Test
  void aManifestThatIsWrittenMeanwhileKeepsItsSegments() throws Exception {
    SegmentScan scan = scan();
    assertThat(found(scan)).hasSize(9);
    manifest(film("resumed"), clock.instant().getEpochSecond(), "a/1", "a/2", "a/3");
    assertThat(scan.remove(segment -> true).segments()).isEqualTo(6);
    assertThat(isThere("a/1") && isThere("a/2") && isThere("a/3")).isTrue();
  }

  @Test
  void aSegmentThatIsWrittenAgainMeanwhileStays() throws Exception {
    SegmentScan scan = scan();
    found(scan);
    long now = clock.instant().getEpochSecond();
    cluster.before =
        (device, request) -> {
          if (request.method().equals("DELETE") && request.rawPath().endsWith("/a/1")) {
            cluster.before = (other, later) -> {};
            put(parts("a/1"), now);
          }
        };
    SegmentScan.Removed removed = scan.remove(segment -> true);
    assertThat(removed.segments()).isEqualTo(8);
    assertThat(removed.left()).isEqualTo(1);
    assertThat(isThere("a/1")).isTrue();
  }

  @Test
  void whereDeletedObjectsAreKeptNothingIsRemoved() throws Exception {
    listings.attributes.put("parts", Headers.of("X-Container-Sysmeta-Versions-Enabled", "true"));
    SegmentScan scan = scan();
    assertThat(found(scan)).hasSize(9);
    assertThat(scan.keepsVersions()).isTrue();
    assertThatThrownBy(() -> scan.remove(segment -> true))
        .isInstanceOf(IllegalStateException.class);
  }

  private void encrypt(ObjectPath... paths) throws IOException {
    for (ObjectPath path : paths) {
      for (int device : PRIMARIES) {
        cluster.on(device, 0, path).encrypt();
      }
    }
  }

  @Test
  void encryptedObjectsKeepTheirSegmentsAndEncryptedOrphansGo() throws Exception {
    manifest(film("static"), WRITTEN, "a/1", "nested");
    manifest(parts("nested"), WRITTEN, "a/2");
    put(film("dynamic"), WRITTEN);
    attribute(film("dynamic"), "X-Object-Manifest", "parts/%C3%BC/");
    put(film("link"), WRITTEN);
    attribute(film("link"), "X-Object-Sysmeta-Symlink-Target", "parts/b/1");
    encrypt(film("static"), parts("nested"), film("dynamic"), film("link"), parts("a/3"));
    SegmentScan scan = scan();

    assertThat(found(scan)).containsExactly("a/3", "b/2", "b/3");
    assertThat(scan.remove(segment -> true).segments()).isEqualTo(3);
  }

  @Test
  void aManifestThatIsCutOffAnywhereStopsTheScan() throws Exception {
    for (boolean isEncrypted : List.of(false, true)) {
      manifest(film("static"), WRITTEN, "a/1");
      if (isEncrypted) {
        encrypt(film("static"));
      }
      byte[] whole = cluster.on(0, 0, film("static")).body;
      for (int length = 0; length < whole.length; length += 7) {
        byte[] cut = Arrays.copyOf(whole, length);
        PRIMARIES.forEach(device -> cluster.on(device, 0, film("static")).body = cut);

        assertThatThrownBy(() -> found(scan()), "%d bytes", length)
            .isInstanceOf(ReplicaFault.class);
      }
    }
  }

  @Test
  void anObjectThatDevicesRefuseToShowStopsTheScan() throws Exception {
    manifest(film("static"), WRITTEN, "a/1");
    for (int status : List.of(400, 403, 409, 412, 501)) {
      Transport refusing =
          (device, request) ->
              request.rawPath().endsWith("/films/static")
                  ? Response.empty(status)
                  : listings.send(device, request);
      SegmentScan scan = scan(refusing);

      assertThatThrownBy(() -> found(scan), "status %d", status).isInstanceOf(ReplicaFault.class);
      assertThat(scan.remove(segment -> true).segments()).isZero();
    }
  }
}
