package org.martlet.background;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.background.segments.PartScans;
import org.martlet.background.segments.SegmentRemover;
import org.martlet.background.segments.SegmentRemoverConfig;
import org.martlet.background.segments.SegmentScan;
import org.martlet.background.segments.WaitingParts;
import org.martlet.clusterclient.parts.PartHolds;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.work.Page;

/// What becomes of the parts of uploads.
class UploadedPartsTest {
  private static final String ACCOUNT = "AUTH_test";
  private static final List<Integer> PRIMARIES = List.of(0, 1, 2);
  private static final long WRITTEN = 1_000_000;
  private static final Duration HALF_A_DAY = Duration.ofHours(12);
  private static final ObjectPath PHOTOS = ObjectPath.container(ACCOUNT, "photos");
  private static final ObjectPath PARTS = UploadNames.parts(PHOTOS, 0);
  private static final ObjectPath UPLOAD =
      ObjectPath.object(PARTS.account(), "photos~uploads", "key\1\1id");

  private final FakeCluster cluster = new FakeCluster();
  private final FakeListings listings = new FakeListings(cluster);
  private final FakeClock clock = new FakeClock(WRITTEN + 10 * Duration.ofDays(1).toSeconds());
  private boolean hasOlderData = true;
  private boolean isHeld;
  private final PartScans scans =
      new PartScans() {
        @Override
        public boolean hasOlderData(ObjectPath parts) {
          return hasOlderData;
        }

        @Override
        public boolean isHeld(String upload) {
          return isHeld && upload.equals("id");
        }
      };
  private final SegmentRemover remover =
      new SegmentRemover(
          SegmentRemoverConfig.DEFAULT,
          cluster.backends(listings),
          scans,
          List.of(cluster.local(0, (from, limit) -> Page.of(List.of(PARTS), Optional.empty()))),
          clock);

  @BeforeEach
  void fill() {
    listings.existing.addAll(PRIMARIES);
    listings.containers.put(ACCOUNT, new TreeSet<>(List.of("archive", "photos")));
    listings.containers.put(
        PARTS.account(), new TreeSet<>(List.of("photos~parts-0", "photos~uploads")));
    listings.attributes.put("photos~parts-0", Headers.of(ListingAttributes.REMOVE_PARTS, "True"));
    for (String name : List.of("id/bytes/1", "id/bytes/2", "id/part/1")) {
      put(part(name), WRITTEN);
    }
  }

  private static ObjectPath part(String name) {
    return ObjectPath.object(PARTS.account(), "photos~parts-0", name);
  }

  private void put(ObjectPath path, long at) {
    cluster.put(PRIMARIES, 0, path, Timestamp.ofTicks(at * Timestamp.TICKS_PER_SECOND), 0);
  }

  private void open() {
    put(UPLOAD, WRITTEN);
    for (int device : PRIMARIES) {
      cluster.on(device, 0, UPLOAD).headers.put("X-Object-Manifest", "photos~parts-0/id/");
    }
  }

  private void end() {
    cluster.delete(PRIMARIES, 0, UPLOAD, Timestamp.of(clock.instant()));
  }

  private void finish(ObjectPath path) {
    put(path, clock.instant().getEpochSecond());
    byte[] json = "[{\"name\": \"/photos~parts-0/id/bytes/1\"}]".getBytes(StandardCharsets.UTF_8);
    for (int device : PRIMARIES) {
      cluster.on(device, 0, path).headers.put("X-Static-Large-Object", "True");
      cluster.on(device, 0, path).body = json;
    }
  }

  private void passes(int count) {
    for (int i = 0; i < count; i++) {
      remover.pass();
      assertThat(remover.status().errors()).isZero();
      clock.advance(HALF_A_DAY);
    }
  }

  private List<String> there() {
    return List.of("id/bytes/1", "id/bytes/2", "id/part/1").stream()
        .filter(name -> cluster.isLive(0, 0, part(name)))
        .toList();
  }

  @Test
  void allStaysWhileTheUploadIsOpenAndGoesWhenItIsAborted() {
    open();
    passes(5);
    assertThat(there()).hasSize(3);
    end();
    passes(2);
    assertThat(there()).hasSize(3);
    passes(2);
    assertThat(there()).isEmpty();
  }

  @Test
  void aFinishedObjectKeepsWhatItNamesWhereverItIs() {
    open();
    passes(2);
    finish(ObjectPath.object(ACCOUNT, "archive", "003key/version"));
    end();
    passes(6);
    assertThat(there()).containsExactly("id/bytes/1");
  }

  @Test
  void anUploadThatIsCompletedDuringAPassLosesNothing() {
    open();
    boolean[] done = {false};
    cluster.before =
        (device, request) -> {
          if (!done[0] && request.rawPath().endsWith("/" + ACCOUNT)) {
            done[0] = true;
            finish(ObjectPath.object(ACCOUNT, "photos", "key"));
            end();
          }
        };
    passes(1);
    assertThat(done[0]).isTrue();
    passes(6);
    assertThat(there()).containsExactly("id/bytes/1");
  }

  @Test
  void whereLedgersDoTheWorkTheAccountIsReadOnlyOnceAMonth() {
    hasOlderData = false;
    open();
    AtomicInteger readings = new AtomicInteger();
    cluster.before = (device, request) -> readings.addAndGet(isReading(request) ? 1 : 0);
    passes(60);
    assertThat(readings).hasValue(2 * PRIMARIES.size());
    end();
    passes(64);
    assertThat(there()).isEmpty();
  }

  /// Whether a request begins a reading of the account.
  private static boolean isReading(Request request) {
    return request.rawPath().endsWith("/" + ACCOUNT) && !request.rawQuery().contains("marker");
  }

  @Test
  void aDownloadKeepsThePartsThatTheScanHasFound() {
    isHeld = true;
    passes(6);
    assertThat(there()).hasSize(3);
    isHeld = false;
    passes(4);
    assertThat(there()).isEmpty();
  }

  private void count(long parts) {
    listings.attributes.get("photos~parts-0").set("X-Container-Object-Count", parts);
  }

  @Test
  void ofVeryManyPartsTheScanRemembersOnlyTheirUploads() {
    count(200_000_000);
    put(part("other/bytes/1"), WRITTEN);
    finish(ObjectPath.object(ACCOUNT, "photos", "key"));
    passes(4);
    assertThat(there()).hasSize(3);
    assertThat(cluster.isLive(0, 0, part("other/bytes/1"))).isFalse();
  }

  /// Runs the operator's command, and something while it waits for requests that are under way.
  private SegmentScan.Removed freeNow(PartHolds.State held, Runnable meanwhile) throws Exception {
    List<SegmentScan.Removed> results = new ArrayList<>();
    WaitingParts.Holds holds =
        new WaitingParts.Holds() {
          @Override
          public void awaitGrace() {
            meanwhile.run();
          }

          @Override
          public PartHolds.State state(String upload) {
            return held;
          }
        };
    WaitingParts.Listener listener =
        new WaitingParts.Listener() {
          @Override
          public void found(SegmentScan.Segment part) {}

          @Override
          public void removed(SegmentScan.Removed removed) {
            results.add(removed);
          }

          @Override
          public void failed(String account, ReplicaFault fault) {
            throw new AssertionError(fault);
          }
        };
    new WaitingParts(cluster.backends(listings), holds, 1, clock, listener)
        .run(Set.of(PARTS), clock.instant(), true);
    return results.getFirst();
  }

  @Test
  void theCommandKeepsWhatIsHeldOrMayBeAndWhatACompletionUnderWayNames() throws Exception {
    count(3);
    assertThat(freeNow(PartHolds.State.HELD, () -> {}).left()).isEqualTo(3);
    assertThat(freeNow(PartHolds.State.UNKNOWN, () -> {}).left()).isEqualTo(3);
    assertThat(there()).hasSize(3);
    freeNow(PartHolds.State.FREE, () -> finish(ObjectPath.object(ACCOUNT, "photos", "key")));
    assertThat(there()).containsExactly("id/bytes/1");
  }

  @Test
  void uploadsToAContainerThatIsGoneCountNoMore() {
    open();
    listings.containers.get(ACCOUNT).remove("photos");
    passes(3);
    assertThat(there()).isEmpty();
  }

  @Test
  void nothingGoesWhileTheAccountIsDeletedAndItsContentIsStillThere() {
    listings.existing.clear();
    for (int i = 0; i < 4; i++) {
      remover.pass();
      assertThat(remover.status().errors()).isEqualTo(1);
      clock.advance(HALF_A_DAY);
    }
    assertThat(there()).hasSize(3);
  }

  @Test
  void anEncryptedUploadKeepsItsPartsAndItsObjectThoseThatItNames() throws Exception {
    ObjectPath object = ObjectPath.object(ACCOUNT, "photos", "key");
    open();
    for (int device : PRIMARIES) {
      cluster.on(device, 0, UPLOAD).encrypt();
      cluster.on(device, 0, part("id/bytes/2")).encrypt();
    }
    passes(5);
    assertThat(there()).hasSize(3);

    finish(object);
    for (int device : PRIMARIES) {
      cluster.on(device, 0, object).encrypt();
    }
    end();
    passes(6);
    assertThat(there()).containsExactly("id/bytes/1");
  }
}
