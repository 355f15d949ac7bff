package org.martlet.background;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.background.backend.Backends;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.listing.MajorityPages;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BlockSums;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.LockableVersion;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.runtime.ManualClock;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.common.work.MisplacedContainers.Marked;
import org.martlet.common.work.Page;
import org.martlet.storageservice.FixedInfo;
import org.martlet.storageservice.ObjectLayers;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.object.Coding;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectConfig;
import org.martlet.storageservice.object.PolicyCopier;
import org.martlet.storageservice.scope.ScopeKeys;

@Tag("slow")
class ReconcilerTest {
  private static final List<Integer> PRIMARIES = List.of(0, 1, 2);
  private static final ObjectPath OBJECT = ObjectPath.object("AUTH_a", "c", "o");
  private static final int RIGHT = 0;
  private static final int WRONG = 1;
  private static final Timestamp WRITTEN = seconds(1_000);
  private static final Timestamp MOVED = new Timestamp(WRITTEN.ticks(), 3);
  private static final Timestamp DELETED = new Timestamp(WRITTEN.ticks(), 1);

  private FakeCluster cluster;
  private FakeListings listings;
  private int settled;

  /// What devices have of a body that lies apart from its record.
  private Optional<byte[]> fragment = Optional.empty();

  /// The policy of the container.
  private int own = RIGHT;

  @BeforeEach
  void begin() {
    cluster = new FakeCluster();
    listings = new FakeListings(cluster);
    listings.containers.put("AUTH_a", new TreeSet<>(List.of("c")));
  }

  private static Timestamp seconds(long seconds) {
    return Timestamp.ofTicks(seconds * Timestamp.TICKS_PER_SECOND);
  }

  private Reconciler on(int device) {
    Backends backends = cluster.backends(this::send);
    PolicyCopier copier = copier(backends.cluster());
    return new Reconciler(
        new ReconcilerConfig(Duration.ofMinutes(1), 1),
        backends,
        () -> copier,
        List.of(cluster.local(device, new Source())),
        new ManualClock(Instant.ofEpochSecond(9_000)));
  }

  private Response send(RingDevice device, Request request) throws ReplicaFault {
    String[] path = request.rawPath().split("/");
    String kind = path.length > 3 ? path[3] : "";
    if (!kind.equals("fragment") && !kind.equals("body")) {
      return listings.send(device, request);
    }
    return fragment
        .filter(bytes -> kind.equals("fragment"))
        .map(
            bytes ->
                new Response(
                    206,
                    Headers.of(
                        "Content-Range",
                        new ByteRange(0, bytes.length).contentRange(bytes.length),
                        BackendHeaders.BLOCK_SUMS,
                        BlockSums.encode(List.of(crc(bytes)))),
                    Body.of(bytes)))
        .orElseGet(() -> Response.empty(404));
  }

  private static int crc(byte[] bytes) {
    return Hashing.crc32c().hashBytes(bytes).asInt();
  }

  private PolicyCopier copier(StorageCluster storage) {
    ObjectAccess access =
        new ObjectAccess(new FixedInfo().account("AUTH_a").container("AUTH_a", "c"));
    return ObjectLayers.over(
            storage,
            new MajorityPages(storage),
            access,
            new TimestampSource(new ManualClock(Instant.ofEpochSecond(9_000))),
            ObjectConfig.defaults(),
            ByteSize.ofMiB(1),
            100,
            SharedMemory.ofHeap(64 << 20),
            ScopeKeys.NONE,
            Coding.none(storage, access))
        .copier();
  }

  private final class Source implements MisplacedSource {
    @Override
    public Page<Marked> containers(Optional<String> from, int limit) {
      ObjectHash hash = new ObjectHash(1, 1);
      return Page.of(List.of(new Marked(hash, "AUTH_a", "c", WRITTEN)), Optional.empty());
    }

    @Override
    public Page<ListingRow> rows(Marked container, Optional<String> from, int limit) {
      List<ListingRow> rows = new ArrayList<>();
      cluster.rows.values().stream().filter(row -> row.policy() != own).forEach(rows::add);
      return Page.of(rows, Optional.empty());
    }

    @Override
    public void settled(Marked container) {
      settled++;
    }
  }

  private FakeObject right(int device) {
    return cluster.find(device, RIGHT, OBJECT).orElseThrow();
  }

  private void assertMoved() {
    for (int device : PRIMARIES) {
      assertThat(right(device).isLive()).isTrue();
      assertThat(right(device).data).isEqualTo(MOVED);
      assertThat(new String(right(device).body)).isEqualTo(WRITTEN.toString());
      assertThat(right(device).etag).isEqualTo(FakeCluster.etagOf(WRITTEN));
      assertThat(cluster.isLive(device, WRONG, OBJECT)).isFalse();
    }
    assertListed(OBJECT, WRITTEN);
  }

  /// @param written when it was put
  private void assertListed(ObjectPath path, Timestamp written) {
    ListingRow row = cluster.rows.get(path);
    assertThat(row.deleted()).isFalse();
    assertThat(row.policy()).isEqualTo(RIGHT);
    assertThat(row.data().ticks()).isEqualTo(written.ticks());
    assertThat(row.size()).isEqualTo(written.toString().length());
    assertThat(row.etag()).isEqualTo(FakeCluster.etagOf(written));
    assertThat(row.contentType()).isEqualTo("text/plain");
  }

  private long changes() {
    return cluster.log.stream()
        .filter(line -> line.contains(" PUT ") || line.contains(" DELETE "))
        .count();
  }

  @Test
  void movesAnObjectToTheContainersPolicyAndCorrectsItsRow() {
    cluster.put(PRIMARIES, WRONG, OBJECT, WRITTEN, 5_000);
    Reconciler reconciler = on(0);
    reconciler.pass();
    assertMoved();
    assertThat(right(1).deleteAt()).isEqualTo(5_000);
    assertThat(reconciler.status().done()).isEqualTo(1);
    assertThat(settled).isZero();
    reconciler.pass();
    assertThat(settled).isEqualTo(1);
  }

  @Test
  void anOlderObjectDoesNotGetTheMetadataOfACopyThatHasFailed() {
    cluster.put(PRIMARIES, RIGHT, OBJECT, seconds(900), 0);
    cluster.put(PRIMARIES, WRONG, OBJECT, WRITTEN, 0);
    cluster.post(PRIMARIES, WRONG, OBJECT, seconds(1_100), 20_000);
    cluster.before =
        (device, request) -> {
          if (request.method().equals("PUT")) {
            throw new ReplicaFault(ReplicaFault.Kind.UNREACHABLE, "it breaks off");
          }
        };
    on(0).pass();
    assertThat(PRIMARIES).allMatch(device -> right(device).deleteAt() == 0);

    cluster.before = (device, request) -> {};
    on(0).pass();
    assertMoved();
    assertThat(right(0).deleteAt()).isEqualTo(20_000);
  }

  @Test
  void aManifestOfPartsIsNotMovedBehindTheBackOfItsLedger() {
    int unknownPolicy = 7;
    LedgerMark mark =
        new LedgerMark(
            "0".repeat(32), unknownPolicy, ObjectPath.container(".uploads_AUTH_a", "c~parts-1"));
    cluster.put(PRIMARIES, WRONG, OBJECT, WRITTEN, 0);
    for (int device : PRIMARIES) {
      mark.addedTo(new Headers(), OBJECT, WRONG)
          .forEach(cluster.on(device, WRONG, OBJECT).headers::put);
    }
    Reconciler reconciler = on(0);
    reconciler.pass();
    assertThat(reconciler.status().lastError().orElseThrow()).contains(".ledgers");
    assertThat(cluster.isLive(0, WRONG, OBJECT)).isTrue();
    assertThat(cluster.find(0, RIGHT, OBJECT)).isEmpty();
  }

  @Test
  void movesEachVersionAndKeepsItsName() {
    for (int second = 1_100; second < 1_104; second++) {
      cluster.put(PRIMARIES, WRONG, version(second), seconds(second), 0);
    }
    cluster.delete(PRIMARIES, WRONG, version(1_103), seconds(1_200));
    on(0).pass();
    for (int second = 1_100; second < 1_104; second++) {
      boolean isLive = second < 1_103;
      for (int device : PRIMARIES) {
        assertThat(cluster.isLive(device, RIGHT, version(second))).isEqualTo(isLive);
        assertThat(cluster.isLive(device, WRONG, version(second))).isFalse();
      }
      assertThat(cluster.rows.get(version(second)).policy()).isEqualTo(RIGHT);
      assertThat(cluster.rows.get(version(second)).deleted()).isEqualTo(!isLive);
    }
  }

  @Test
  void aLockedVersionIsCopiedWithItsLockAndNeverRemoved() {
    Timestamp written = new Timestamp(seconds(1_100).ticks(), LockableVersion.offset(7, true));
    ObjectPath locked =
        ObjectPath.object("AUTH_a", "c", FakeCluster.nameOf("o", written.internal()));
    cluster.put(PRIMARIES, WRONG, locked, written, 0);
    String register = BackendHeaders.REGISTER_PREFIX + "Retention";
    for (int device : List.of(0, 1)) {
      cluster.find(device, WRONG, locked).orElseThrow().headers.put(register, "until");
    }
    on(0).pass();

    assertThat(cluster.rows.get(locked).policy()).isEqualTo(RIGHT);
    for (int device : PRIMARIES) {
      assertThat(cluster.find(device, RIGHT, locked).orElseThrow().headers)
          .containsEntry(register, "until");
      assertThat(cluster.isLive(device, WRONG, locked)).isTrue();
    }
  }

  private static ObjectPath version(int second) {
    return ObjectPath.object("AUTH_a", "c", FakeCluster.nameOf("o", seconds(second).internal()));
  }

  /// Replication tells the container of the tombstone, too, before or after the row is corrected.
  @Test
  void itsRemovalFromTheWrongPolicyDoesNotHideAnObject() {
    cluster.put(PRIMARIES, WRONG, OBJECT, WRITTEN, 0);
    on(0).pass();
    Timestamp removed = cluster.find(0, WRONG, OBJECT).orElseThrow().data;
    ListingRow tombstone = new ListingRow("o", removed, removed, removed, true, 0, "", "", WRONG);
    cluster.rows.tell(OBJECT, tombstone);
    on(0).pass();
    assertMoved();
    cluster.rows.put(OBJECT, tombstone);
    on(0).pass();
    assertThat(right(0).isLive()).isTrue();
  }

  @Test
  void newerMetadataKeepsItsClock() {
    cluster.put(PRIMARIES, WRONG, OBJECT, WRITTEN, 0);
    cluster.post(PRIMARIES, WRONG, OBJECT, seconds(1_100), 6_000);
    on(0).pass();
    assertMoved();
    assertThat(right(2).metadata).isEqualTo(seconds(1_100));
    assertThat(right(2).deleteAt()).isEqualTo(6_000);
  }

  @Test
  void nothingIsLostWhereverItIsCut() {
    for (int cut = 0; cut < 40; cut++) {
      begin();
      cluster.put(PRIMARIES, WRONG, OBJECT, WRITTEN, 0);
      cluster.post(PRIMARIES, WRONG, OBJECT, seconds(1_100), 6_000);
      int[] left = {cut};
      cluster.before =
          (device, request) -> {
            if (left[0]-- <= 0) {
              throw new ReplicaFault(ReplicaFault.Kind.STOPPED, "cut");
            }
          };
      on(0).pass();
      cluster.before = (device, request) -> {};
      long inWrong = PRIMARIES.stream().filter(d -> cluster.isLive(d, WRONG, OBJECT)).count();
      long inRight = PRIMARIES.stream().filter(d -> cluster.isLive(d, RIGHT, OBJECT)).count();
      assertThat(inWrong == 3 || inRight >= 2).as("after a cut at " + cut).isTrue();
      assertThat(cluster.rows.get(OBJECT).deleted()).isFalse();
      on(0).pass();
      cluster.replicate(WRONG, OBJECT);
      cluster.replicate(RIGHT, OBJECT);
      on(0).pass();
      assertMoved();
      assertThat(right(0).metadata).isEqualTo(seconds(1_100));
    }
  }

  /// What a move may be cut short by, and what may happen until somebody goes on.
  private enum Meanwhile {
    NOTHING,
    /// Servers tell the container of what they get from each other.
    REPLICATION,
    /// The same, and one device was not there while the object was moved.
    RETURN_OF_A_DEVICE
  }

  /// Cuts the moves of a pass after each request to a server, and lets others be made later.
  ///
  /// @param check what must hold then
  private void cutEverywhere(List<ObjectPath> paths, Runnable write, Runnable check) {
    for (Meanwhile meanwhile : Meanwhile.values()) {
      boolean isCut = true;
      for (int requests = 0; isCut; requests++) {
        begin();
        write.run();
        if (meanwhile == Meanwhile.RETURN_OF_A_DEVICE) {
          cluster.down.add(2);
        }
        isCut = passCutAfter(requests);
        cluster.down.clear();
        if (meanwhile != Meanwhile.NOTHING) {
          paths.forEach(this::replicate);
        }
        on(0).pass();
        paths.forEach(this::replicate);
        on(0).pass();
        assertThat(check)
            .as("cut after %d requests, then %s", requests, meanwhile)
            .satisfies(Runnable::run);
      }
    }
  }

  private void replicate(ObjectPath path) {
    cluster.replicate(WRONG, path);
    cluster.replicate(RIGHT, path);
  }

  /// @return whether there were more
  private boolean passCutAfter(int requests) {
    int[] left = {requests};
    cluster.before =
        (device, request) -> {
          if (left[0]-- <= 0) {
            throw new ReplicaFault(ReplicaFault.Kind.STOPPED, "cut");
          }
        };
    on(0).pass();
    cluster.before = (device, request) -> {};
    return left[0] < 0;
  }

  private void assertOnlyInTheRightPolicy(ObjectPath path) {
    for (int device : PRIMARIES) {
      assertThat(cluster.isLive(device, RIGHT, path)).isTrue();
      assertThat(cluster.isLive(device, WRONG, path)).isFalse();
    }
  }

  @Test
  void anObjectIsListedWhereverItsMoveIsCut() {
    cutEverywhere(
        List.of(OBJECT),
        () -> cluster.put(PRIMARIES, WRONG, OBJECT, WRITTEN, 0),
        () -> {
          assertOnlyInTheRightPolicy(OBJECT);
          assertListed(OBJECT, WRITTEN);
        });
  }

  @Test
  void newerMetadataIsKeptWhereverTheMoveIsCut() {
    cutEverywhere(
        List.of(OBJECT),
        () -> {
          cluster.put(PRIMARIES, WRONG, OBJECT, WRITTEN, 0);
          cluster.post(PRIMARIES, WRONG, OBJECT, seconds(1_100), 6_000);
        },
        () -> {
          assertOnlyInTheRightPolicy(OBJECT);
          assertListed(OBJECT, WRITTEN);
          assertThat(right(0).deleteAt()).isEqualTo(6_000);
        });
  }

  /// The newest version is a delete marker, and one without a name of its own is left, too.
  @Test
  void versionsAndDeleteMarkersAreListedWhereverTheirMovesAreCut() {
    ObjectPath marker = version(1_200);
    cutEverywhere(
        List.of(version(1_100), marker, OBJECT),
        () -> {
          cluster.put(PRIMARIES, WRONG, version(1_100), seconds(1_100), 0);
          cluster.mark(PRIMARIES, WRONG, marker, seconds(1_200));
          cluster.mark(PRIMARIES, WRONG, OBJECT, WRITTEN);
        },
        () -> {
          assertOnlyInTheRightPolicy(version(1_100));
          assertListed(version(1_100), seconds(1_100));
          for (ObjectPath path : List.of(marker, OBJECT)) {
            assertThat(cluster.rows.get(path).version().marker()).isTrue();
            assertThat(cluster.rows.get(path).policy()).isEqualTo(RIGHT);
            for (int device : PRIMARIES) {
              assertThat(cluster.on(device, RIGHT, path).marker).isTrue();
              assertThat(cluster.on(device, WRONG, path).marker).isFalse();
            }
          }
        });
  }

  /// The container may get yet another policy; what is listed is ahead of the object then.
  @Test
  void anObjectIsMovedAgainAfterItWasMoved() {
    cluster.put(PRIMARIES, WRONG, OBJECT, WRITTEN, 0);
    on(0).pass();
    assertMoved();
    own = WRONG;
    PRIMARIES.forEach(device -> listings.policies.put(device, WRONG));
    on(0).pass();
    for (int device : PRIMARIES) {
      assertThat(cluster.isLive(device, WRONG, OBJECT)).isTrue();
      assertThat(cluster.isLive(device, RIGHT, OBJECT)).isFalse();
    }
    assertThat(cluster.rows.get(OBJECT).policy()).isEqualTo(WRONG);
    assertThat(cluster.rows.get(OBJECT).deleted()).isFalse();
  }

  @Test
  void carriesADeletionToTheRightPolicy() {
    cluster.put(PRIMARIES, RIGHT, OBJECT, seconds(900), 0);
    cluster.delete(PRIMARIES, WRONG, OBJECT, WRITTEN);
    on(0).pass();
    for (int device : PRIMARIES) {
      assertThat(right(device).isLive()).isFalse();
      assertThat(right(device).data).isEqualTo(DELETED);
    }
    ListingRow row = cluster.rows.get(OBJECT);
    assertThat(row.data()).isEqualTo(DELETED);
    assertThat(row.deleted()).isTrue();
    assertThat(row.policy()).isEqualTo(RIGHT);
  }

  @Test
  void aNewerObjectInTheRightPolicySurvivesAnOldDeletion() {
    cluster.delete(PRIMARIES, WRONG, OBJECT, WRITTEN);
    ListingRow row = cluster.rows.get(OBJECT);
    cluster.put(PRIMARIES, RIGHT, OBJECT, seconds(1_200), 0);
    ListingRow newer = cluster.rows.get(OBJECT);
    cluster.rows.put(OBJECT, row);
    on(0).pass();
    assertThat(right(0).isLive()).isTrue();
    cluster.rows.tell(OBJECT, newer);
    assertThat(cluster.rows.get(OBJECT)).isEqualTo(newer);
  }

  @Test
  void doesNotReplaceWhatIsNewerInTheRightPolicy() {
    cluster.put(PRIMARIES, WRONG, OBJECT, WRITTEN, 0);
    ListingRow row = cluster.rows.get(OBJECT);
    cluster.put(PRIMARIES, RIGHT, OBJECT, seconds(1_200), 0);
    cluster.rows.put(OBJECT, row);
    on(0).pass();
    for (int device : PRIMARIES) {
      assertThat(right(device).data).isEqualTo(seconds(1_200));
      assertThat(cluster.isLive(device, WRONG, OBJECT)).isFalse();
    }
    assertThat(cluster.rows.get(OBJECT)).isEqualTo(row);
  }

  @Test
  void aNewWriteInTheWrongPolicyMeanwhileIsKept() {
    cluster.put(PRIMARIES, WRONG, OBJECT, WRITTEN, 0);
    cluster.before =
        (device, request) -> {
          if (request.method().equals("DELETE")) {
            cluster.before = (other, later) -> {};
            cluster.put(PRIMARIES, WRONG, OBJECT, seconds(1_300), 0);
          }
        };
    on(0).pass();
    assertThat(cluster.isLive(0, WRONG, OBJECT)).isTrue();
    assertThat(cluster.rows.get(OBJECT).policy()).isEqualTo(WRONG);
    on(0).pass();
    assertThat(right(0).data).isEqualTo(new Timestamp(seconds(1_300).ticks(), 3));
    assertThat(cluster.isLive(0, WRONG, OBJECT)).isFalse();
  }

  @Test
  void newMetadataInTheWrongPolicyMeanwhileIsCarriedOver() {
    cluster.put(PRIMARIES, WRONG, OBJECT, WRITTEN, 0);
    cluster.before =
        (device, request) -> {
          if (request.method().equals("PUT") && device.device().equals("d2")) {
            cluster.before = (other, later) -> {};
            cluster.post(PRIMARIES, WRONG, OBJECT, seconds(1_400), 7_000);
          }
        };
    on(0).pass();
    on(0).pass();
    assertMoved();
    assertThat(right(0).deleteAt()).isEqualTo(7_000);
  }

  @Test
  void waitsUntilTheContainersReplicasAgree() {
    cluster.put(PRIMARIES, WRONG, OBJECT, WRITTEN, 0);
    listings.policies.put(2, WRONG);
    Reconciler reconciler = on(0);
    reconciler.pass();
    assertThat(changes()).isZero();
    assertThat(reconciler.status().left()).isEqualTo(1);
    listings.policies.put(2, RIGHT);
    reconciler.pass();
    assertMoved();
  }

  @Test
  void onlyTheFirstReachablePrimaryMoves() {
    cluster.put(PRIMARIES, WRONG, OBJECT, WRITTEN, 0);
    on(1).pass();
    on(4).pass();
    assertThat(changes()).isZero();
    cluster.down.add(0);
    on(1).pass();
    cluster.down.clear();
    cluster.replicate(WRONG, OBJECT);
    cluster.replicate(RIGHT, OBJECT);
    assertMoved();
  }

  @Test
  void leavesAnObjectThatNoMajorityCanTake() {
    cluster.put(PRIMARIES, WRONG, OBJECT, WRITTEN, 0);
    cluster.before =
        (device, request) -> {
          if (request.method().equals("PUT") && !device.device().equals("d0")) {
            throw new ReplicaFault(ReplicaFault.Kind.UNAVAILABLE, "full");
          }
        };
    Reconciler reconciler = on(0);
    reconciler.pass();
    assertThat(reconciler.status().left()).isEqualTo(1);
    assertThat(PRIMARIES).allMatch(device -> cluster.isLive(device, WRONG, OBJECT));
    cluster.before = (device, request) -> {};
    reconciler.pass();
    assertMoved();
  }

  @Test
  void aRowThatIsAheadOfItsObjectWaits() {
    cluster.put(PRIMARIES, WRONG, OBJECT, WRITTEN, 0);
    Timestamp ahead = seconds(1_500);
    cluster.rows.put(
        OBJECT, new ListingRow("o", ahead, ahead, ahead, false, 7, "e", "text/plain", WRONG));
    on(0).pass();
    assertThat(changes()).isZero();
  }

  @Test
  void aCodedObjectMovesWithItsBytesAndStaysWhileTheyCannotBeRead() {
    cluster.put(PRIMARIES, WRONG, OBJECT, WRITTEN, 0);
    byte[] content = cluster.on(0, WRONG, OBJECT).body;
    CodedBody coded =
        new CodedBody(
            new BodyId(MOVED),
            WRONG,
            WRONG,
            Scheme.copies(3),
            content.length,
            crc(content),
            Collections.nCopies(3, crc(content)),
            Instant.EPOCH);
    for (int device : PRIMARIES) {
      cluster
          .on(device, WRONG, OBJECT)
          .headers
          .put(BackendHeaders.CRC32C, HexFormat.of().toHexDigits(crc(content)));
      cluster.on(device, WRONG, OBJECT).headers.put(Attributes.CODED, coded.text());
      cluster.on(device, WRONG, OBJECT).body = new byte[0];
    }
    on(0).pass();
    assertThat(changes()).isZero();

    fragment = Optional.of(content);
    on(0).pass();

    assertMoved();
    assertThat(right(0).headers).doesNotContainKey(Attributes.CODED);
  }

  @Test
  void bytesThatLackTheirChecksumAreNotCopied() {
    cluster.put(PRIMARIES, WRONG, OBJECT, WRITTEN, 0);
    PRIMARIES.forEach(
        device -> cluster.on(device, WRONG, OBJECT).headers.put(BackendHeaders.CRC32C, "00000001"));
    on(0).pass();
    assertThat(changes()).isZero();
    assertThat(cluster.rows.get(OBJECT).policy()).isEqualTo(WRONG);
  }

  @Test
  void anEncryptedObjectMovesAsItIsWithoutAKey() {
    cluster.put(PRIMARIES, WRONG, OBJECT, WRITTEN, 0);
    for (int device : PRIMARIES) {
      cluster.on(device, WRONG, OBJECT).encrypt();
    }
    byte[] stored = cluster.on(0, WRONG, OBJECT).body;
    on(0).pass();
    assertOnlyInTheRightPolicy(OBJECT);
    assertThat(right(0).body).isEqualTo(stored);
    assertThat(right(0).data).isEqualTo(MOVED);
    assertThat(right(0).etag).isEqualTo(FakeCluster.etagOf(WRITTEN));
    assertThat(right(0).headers).containsEntry(Attributes.CRYPTO, "opaque");
  }
}
