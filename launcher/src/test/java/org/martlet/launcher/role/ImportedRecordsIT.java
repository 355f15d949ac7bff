package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.martlet.background.HoldLimit;
import org.martlet.background.HorizonWatch;
import org.martlet.background.backend.Majorities;
import org.martlet.background.backend.Place;
import org.martlet.background.segments.SegmentScan;
import org.martlet.clusterclient.lease.ListingHead;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.http.Headers;
import org.martlet.common.mirror.Inflow;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.MirrorSettings;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.mirror.Upstream;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.replication.ListingSummary;
import org.martlet.common.replication.RowDigest;
import org.martlet.common.replication.RowSpan;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.runtime.Timing;
import org.martlet.common.runtime.Waiting;
import org.martlet.jobs.wiring.Jobs;
import org.martlet.proxyserver.ProxyServerConfig;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.MemorySource;
import org.martlet.remote.Source;
import org.martlet.remote.SourceVersion;
import org.martlet.remote.VersionMarker;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.copy.NameCopy;
import org.martlet.storageservice.hold.Hold;
import org.martlet.storageservice.seal.Encryption;
import org.martlet.storageservice.wiring.StorageService;

/// What the background work of real devices does with new records whose clocks are years old, and
/// with deletions during an import.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ImportedRecordsIT extends NodeCase {
  private static final Instant OLD = Instant.parse("2020-01-02T03:04:05Z");
  private static final String LARGE = BODY.repeat(100_000);
  private static final List<String> NAMES = List.of("plain", "coded", "parts", "hidden", "chosen");

  private final List<String> events = new CopyOnWriteArrayList<>();
  private final MemorySource source = new MemorySource(Source.Api.S3);
  private final MemorySource.Bucket old = source.bucket("old");
  private HttpServer receiver;
  private StorageService service;
  private Jobs jobs;

  ImportedRecordsIT() {
    super("");
  }

  @Override
  void adapt() throws Exception {
    receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          events.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    receiver.start();
    Path file = root.resolve("cluster.toml");
    Files.writeString(
        file,
        Files.readString(file).replace("default = true", "default = true\nerasure = '2+1'")
            + "[[event_receiver]]\nname = 'audit'\nurl = 'http://127.0.0.1:%d/'\n"
                .formatted(receiver.getAddress().getPort()));
    writeRings(1, 0, 1, 2);
    for (String device : List.of("d2", "d3", "d4")) {
      createDevice(device);
    }
    put("plain", "null", 0, BODY);
    put("coded", "a", 0, LARGE);
    put("parts", "a", 0, LARGE).inParts(400_000, 300_000);
    put("hidden", "a", 0, BODY);
    old.putMarker("hidden", "b", OLD.plusSeconds(1));
    put("chosen", "a", 0, BODY);
    put("chosen", "b", 1, "not chosen");
  }

  private MemorySource.Stored put(String name, String id, int second, String body) {
    return old.put(name, id, OLD.plusSeconds(second), body.getBytes(UTF_8));
  }

  private void writeRings(int version, int... primaries) throws IOException {
    for (String name : List.of("object", "fragments", "container")) {
      writeRing(name, version, 5, primaries);
    }
  }

  @Override
  void startServers() throws Exception {
    super.startServers();
    var proxy =
        runtime
            .configuration()
            .read(
                ConfigRole.PROXY_SERVER,
                root.resolve("proxy-server.toml"),
                ProxyServerConfig::read);
    service = ProxyService.storageOfNode(proxy.config().encryption(), cluster, runtime);
    jobs = Jobs.over(service);
  }

  @Override
  void stopServers() {
    jobs.close();
    service.close();
    super.stopServers();
  }

  @AfterAll
  void stopReceiver() {
    receiver.stop(0);
  }

  private static Caller caller() {
    return new ClusterCaller(UUID.randomUUID().toString(), Instant.now());
  }

  private static Timestamp daysAgo(int days) {
    return Timestamp.of(Instant.now().minus(Duration.ofDays(days)));
  }

  private static ObjectPath in(ObjectPath bucket, String name) {
    return ObjectPath.object(bucket.account(), bucket.container(), name);
  }

  private ObjectPath create(String account, String... settings) throws Exception {
    ObjectPath bucket = ObjectPath.container("AUTH_" + account, "c");
    send("PUT", bucket, "");
    service.containers().update(caller(), bucket, Headers.of(settings));
    return bucket;
  }

  private ObjectPath begin(String account, String... settings) throws Exception {
    ObjectPath bucket = create(account, settings);
    service.imports().begin(caller(), bucket, "old", "", "old", BucketImport.State.COPYING);
    return bucket;
  }

  private void end(ObjectPath bucket) throws Exception {
    service.imports().change(caller(), bucket, BucketImport.State.ENDED);
  }

  private void copy(ObjectPath bucket, List<String> names) throws Exception {
    for (String name : names) {
      List<ListedVersion> listed =
          source.versionsOf("old", name, VersionMarker.START, 9).versions().stream()
              .map(
                  v ->
                      name.equals("chosen")
                          ? new ListedVersion(
                              name,
                              v.id(),
                              !v.latest(),
                              false,
                              v.modified(),
                              v.etag(),
                              v.size(),
                              "")
                          : v)
              .toList();
      service.copies().into(caller(), bucket, source).copy(listed);
    }
  }

  private SmallObjects holds() {
    return service.own().in(".imports", "holds");
  }

  /// What one primary shows. Reads through a proxy would repair it.
  private List<String> shown(ObjectPath bucket, int primary) throws ReplicaFault {
    Place listing = devices.place(bucket);
    var rows =
        devices.ask(
            listing.primaries().get(primary),
            listing,
            "GET",
            "format=json&versions=true",
            new Headers());
    List<String> all =
        new ArrayList<>(
            List.of(
                new String(rows.body(), UTF_8),
                rows.headers().getOr("X-Container-Object-Count", "")));
    for (String name : NAMES) {
      Place object = devices.place(in(bucket, name), 0);
      all.add(devices.head(object.primaries().get(primary), object).data().internal());
    }
    return all;
  }

  private List<String> copyAll(ObjectPath bucket) throws Exception {
    copy(bucket, NAMES);
    Waiting.await(
        "equal replicas",
        () ->
            shown(bucket, 0).equals(shown(bucket, 1)) && shown(bucket, 1).equals(shown(bucket, 2)));
    return shown(bucket, 0);
  }

  private void awaitEverywhere(ObjectPath bucket, List<String> expected) {
    for (int primary : List.of(0, 1, 2)) {
      Waiting.await(
          "records and rows on primary " + primary, () -> shown(bucket, primary).equals(expected));
    }
    assertThat(get(bucket + "/hidden?version-id=a")).isEqualTo(BODY);
    assertThat(List.of("/coded", "/parts")).allMatch(name -> get(bucket + name).equals(LARGE));
    Waiting.await(
        "the account's count",
        () -> get("/" + bucket.account() + "?format=json").contains("\"count\":4"));
  }

  @Test
  void theyReachAReplicaThatMissedThemAndAReplacedDisk() throws Exception {
    ObjectPath bucket = begin("repaired", ListingAttributes.VERSIONING, "true");
    snapshot("d2");
    List<String> expected = copyAll(bucket);
    end(bucket);

    stopAndRestore("d2");
    startServers();
    awaitEverywhere(bucket, expected);

    stopServers();
    MoreFiles.deleteRecursively(root.resolve("devices/d2"));
    createDevice("d2");
    startServers();
    awaitEverywhere(bucket, expected);
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void aRingMovesThemAlthoughThePrimaryThatStaysHasMissedThem() throws Exception {
    ObjectPath bucket = begin("moved", ListingAttributes.VERSIONING, "true");
    snapshot("d2");
    List<String> expected = copyAll(bucket);

    stopAndRestore("d2");
    for (String name : List.of("object", "fragments", "container")) {
      Files.copy(
          root.resolve(name + ".ring.gz"),
          root.resolve(name + ".ring.gz.previous"),
          StandardCopyOption.REPLACE_EXISTING);
    }
    writeRings(2, 3, 4, 2);
    startServers();

    awaitEverywhere(bucket, expected);
  }

  private boolean hasTombstone(Place object) throws ReplicaFault {
    return !head(object).data().equals(Timestamp.ZERO);
  }

  private Place deleted(ObjectPath bucket, String name, Timestamp at) throws Exception {
    Place object = devices.place(in(bucket, name), 0);
    for (RingDevice device : object.primaries()) {
      changeOn(device, object, new DeviceCommand.Delete(Versioning.NEVER).at(at));
    }
    return object;
  }

  /// Also the deleted ones.
  private List<String> rows(ObjectPath bucket) throws ReplicaFault {
    var members = devices.cluster().members(bucket);
    BitSet leaves = new BitSet();
    leaves.set(0, ListingSummary.LEAVES);
    return members
        .rows(members.placement().members().getFirst(), Duration.ofMinutes(1))
        .rows(members.placement().hash(), leaves, RowSpan.ALL, 100)
        .orElseThrow()
        .rows()
        .stream()
        .map(RowDigest::name)
        .toList();
  }

  /// Devices reclaim after their start, and then once an hour.
  private void awaitReclaim(ObjectPath bucket, Place object) throws Exception {
    stopServers();
    startServers();
    Waiting.await(
        "that it is forgotten",
        () -> !hasTombstone(object) && !rows(bucket).contains(object.path().object()));
  }

  @Test
  @Order(1)
  void deletionsStayUntilTheHoldOfAnEndedImportExpires() throws Exception {
    var record =
        new BucketImport(
            BucketImport.State.STARTED, "old", "", "old", daysAgo(31), daysAgo(31), false);
    ObjectPath bucket = create("long", ListingAttributes.IMPORT, record.text());
    String hold = record.begun().internal() + "/old/AUTH_long/c";
    holds().write("open/" + hold, new byte[0], Optional.empty());
    awaitReclaim(bucket, deleted(bucket, "first", daysAgo(50)));
    assertThat(status().path("warnings").toString())
        .contains("IMPORT_OPEN", "martlet import finish old");

    Place during = deleted(bucket, "during", daysAgo(20));
    awaitReclaim(bucket, deleted(bucket, "second", daysAgo(50)));
    end(bucket);
    awaitReclaim(bucket, deleted(bucket, "third", daysAgo(50)));

    assertThat(hasTombstone(during)).isTrue();
    assertThat(rows(bucket)).containsExactly("during");
    assertThat(status().path("warnings").toString()).doesNotContain("IMPORT_OPEN");
    String expiry =
        head(devices.place(in(Hold.LISTING, "ended/" + hold), 0))
            .attributes()
            .get(Attributes.DELETE_AT);
    assertThat(
            Duration.between(Instant.now(), Instant.ofEpochSecond(Long.parseLong(expiry)))
                .toHours())
        .isEqualTo(23);
    holds().delete("ended/" + hold);
    awaitReclaim(bucket, during);
  }

  @Test
  @Order(1)
  void aHoldKeepsTheDeletionsOfItsOwnBucketAndOfNoOther() throws Exception {
    ObjectPath stalled = create("stalled");
    ObjectPath recent = create("recent");
    Inflow slow = new Inflow("7".repeat(16), "8".repeat(16), daysAgo(60));
    Inflow quick = new Inflow("9".repeat(16), "a".repeat(16), daysAgo(59));
    service.inflows().open(new ClusterCaller("open", daysAgo(60).toInstant()), stalled, slow);
    service.inflows().open(new ClusterCaller("open", daysAgo(59).toInstant()), recent, quick);
    service.inflows().hold(caller(), recent, quick, daysAgo(20), Optional.empty());
    horizonAfterReleases();
    ObjectPath neighbour = ObjectPath.container(stalled.account(), "neighbour");
    ObjectPath segments = ObjectPath.container(stalled.account(), "c_segments");
    send("PUT", neighbour, "");
    send("PUT", segments, "");
    service.uploads().begin(caller(), in(stalled, "open"), new Headers(), Encryption.BY_DEFAULT);
    List<Place> held = new ArrayList<>(List.of(deleted(recent, "held", daysAgo(25))));
    for (ObjectPath container : List.of(stalled, segments, UploadNames.uploads(stalled))) {
      held.add(deleted(container, "held", daysAgo(40)));
    }
    Place walked = deleted(recent, "walked", daysAgo(40));
    Place young = deleted(neighbour, "young", daysAgo(6));

    awaitReclaim(neighbour, deleted(neighbour, "old", daysAgo(40)));

    Waiting.await(
        "the other mirror's", () -> !hasTombstone(walked) && !rows(recent).contains("walked"));
    held.add(young);
    for (Place kept : held) {
      assertThat(hasTombstone(kept)).as("%s", kept.path()).isTrue();
      assertThat(rows(ObjectPath.container(kept.path().account(), kept.path().container())))
          .contains(kept.path().object());
    }
    service.inflows().end(caller(), stalled, slow);
    service.inflows().end(caller(), recent, quick);
    assertThat(horizonAfterReleases()).isEmpty();
  }

  private HoldLimit limit(int days) {
    return new HoldLimit(Duration.ofDays(days), () -> jobs);
  }

  private Optional<Instant> horizonAfterReleases() throws Exception {
    try (var watch = new HorizonWatch(devices, limit(90), Duration.ZERO, runtime.clock())) {
      watch.read();
      Optional<Instant> before = watch.known().heldSince();
      watch.read();
      assertThat(watch.known().heldSince())
          .as("a released hold counts until it expires")
          .isEqualTo(before);
      for (String ended : holds().list(Hold.ENDED, "", 9)) {
        holds().delete(ended);
      }
      watch.read();
      return watch.known().heldSince();
    }
  }

  @Test
  @Order(2)
  void aSourceHoldsDeletionsHereUntilItIsPastThem() throws Exception {
    ObjectPath bucket = create("receiving");
    Timestamp begun = daysAgo(40);
    Timestamp walked = daysAgo(3);
    Inflow inflow = new Inflow("1".repeat(16), "2".repeat(16), begun);
    service.inflows().open(new ClusterCaller("open", begun.toInstant()), bucket, inflow);
    assertThat(horizonAfterReleases()).hasValue(begun.toInstant());
    service
        .inflows()
        .hold(
            caller(), bucket, inflow, walked, Optional.of(new Upstream(Timestamp.ZERO, List.of())));
    service.inflows().hold(caller(), bucket, inflow, daysAgo(99), Optional.empty());
    assertThat(inflow.upstream(service.containers().known(bucket)::header))
        .as("a chain holds the next mirror for a bounded time")
        .map(
            before ->
                Duration.between(before.completeUntil().toInstant(), walked.toInstant()).toDays())
        .containsExactly(0L, 100L);
    assertThat(horizonAfterReleases()).hasValue(walked.toInstant());
    service.inflows().end(caller(), bucket, inflow);
    assertThat(horizonAfterReleases()).isEmpty();
  }

  @Test
  @Order(3)
  void aMirrorHoldsDeletionsUntilItIsPastThemOrBroken() throws Exception {
    ObjectPath bucket = create("sending", ListingAttributes.VERSIONING, "true");
    Timestamp begun = daysAgo(40);
    Timestamp walked = daysAgo(30);
    var target = new MirrorTarget(MirrorTarget.Kind.MARTLET, "away", "", "", "c");
    Mirror mirror =
        new Mirror(
            "3".repeat(16),
            0,
            target,
            "",
            List.of(MirrorRule.forAll()),
            begun,
            begun,
            0,
            false,
            Timestamp.ZERO);
    service.containers().update(caller(), bucket, MirrorSettings.order(mirror));
    service.holds().add(Hold.of(bucket, mirror, begun));
    assertThat(horizonAfterReleases()).hasValue(begun.toInstant());
    service.mirrors().advance(caller(), bucket, mirror, walked);
    assertThat(horizonAfterReleases()).hasValue(walked.toInstant());

    Place during = deleted(bucket, "during", daysAgo(20));
    awaitReclaim(bucket, deleted(bucket, "before", daysAgo(50)));
    assertThat(hasTombstone(during)).isTrue();
    assertThat(rows(bucket)).containsExactly("during");
    service.mirrors().breakOff(caller(), bucket, mirror);
    assertThat(horizonAfterReleases()).isEmpty();
  }

  @Test
  @Order(4)
  void whatHasHeldDeletionsForTooLongIsStoppedBeforeTheyGo() throws Exception {
    var longAgo = new ClusterCaller("open", daysAgo(91).toInstant());
    ObjectPath forgotten = create("forgotten");
    ObjectPath attached = create("attached");
    ObjectPath receiving = create("abandoned");
    service.imports().begin(longAgo, forgotten, "old", "", "old", BucketImport.State.COPYING);
    NameCopy underWay = service.copies().into(caller(), forgotten, source);
    service.imports().begin(longAgo, attached, "old", "", "old", BucketImport.State.ATTACHED);
    service
        .inflows()
        .open(longAgo, receiving, new Inflow("5".repeat(16), "6".repeat(16), daysAgo(91)));

    assertThat(horizonAfterReleases().orElseThrow()).isAfter(daysAgo(1).toInstant());

    assertThat(service.inflows().of(receiving)).isEmpty();
    assertThat(service.imports().of(attached).orElseThrow().state())
        .isEqualTo(BucketImport.State.ATTACHED);
    assertThatThrownBy(() -> underWay.copy("plain")).hasMessageContaining("was stopped");
    assertThatThrownBy(() -> copy(forgotten, NAMES)).hasMessageContaining("was stopped");
    assertThatThrownBy(
            () -> service.imports().change(caller(), forgotten, BucketImport.State.STARTED))
        .hasMessageContaining("was stopped");
    service.imports().begin(caller(), forgotten, "old", "", "old", BucketImport.State.COPYING);
    assertThat(status().path("warnings").toString())
        .contains(
            "AUTH_forgotten/c from old was stopped",
            "martlet import cancel old --account AUTH_forgotten --bucket c");

    end(forgotten);
    end(attached);
    assertThat(status().path("warnings").toString()).doesNotContain("IMPORT_OPEN");
    assertThat(horizonAfterReleases()).isEmpty();
  }

  @Test
  @Order(5)
  void theHoldOfADeletedBucketIsReleased() throws Exception {
    send("DELETE", begin("gone"), "");
    begin("open");

    try (var watch =
        new HorizonWatch(
            devices,
            limit(90),
            Duration.ZERO,
            Timing.of(InstantSource.offset(runtime.clock(), Duration.ofHours(2))))) {
      watch.read();
    }

    assertThat(holds().list("open/", "", 9)).singleElement().asString().endsWith("/AUTH_open/c");
    assertThat(holds().list("ended/", "", 9)).anyMatch(name -> name.endsWith("/AUTH_gone/c"));
  }

  @Test
  void lifecycleRulesRestAndThenFindOldDates() throws Exception {
    String[] rule = {ListingAttributes.LIFECYCLE, "id=r&on=true&form=single&days=30"};
    ObjectPath bucket = begin("ruled", rule);
    copy(bucket, List.of("plain"));

    // The second removal shows that a whole pass has gone by.
    for (String account : List.of("ended1", "ended2")) {
      ObjectPath other = begin(account, rule);
      copy(other, List.of("plain"));
      end(other);
      Waiting.await("the rule's removal", () -> get(other).isEmpty());
    }

    assertThat(get(bucket)).isEqualTo("plain\n");
    end(bucket);
    Waiting.await("the rule's removal", () -> get(bucket).isEmpty());
  }

  @Test
  void aStoppedImportKeepsRulesExpiryAndTheScanOfSegmentsAtRest() throws Exception {
    put("due", "null", 0, BODY).details =
        new SourceVersion.Swift(
            Timestamp.of(OLD), Optional.of(Instant.now()), new SourceVersion.Plain());
    String[] rule = {ListingAttributes.LIFECYCLE, "id=r&on=true&form=single&days=30&prefix=p"};
    ObjectPath bucket = begin("stopped", rule);
    copy(bucket, List.of("due", "plain"));
    service.imports().limit(caller(), bucket, daysAgo(-1));

    for (String account : List.of("over1", "over2")) {
      ObjectPath other = begin(account, rule);
      copy(other, List.of("due", "plain"));
      end(other);
      Waiting.await("both removals", () -> get(other).isEmpty());
    }

    assertThat(get(bucket)).isEqualTo("due\nplain\n");
    ObjectPath segments = ObjectPath.container(bucket.account(), "segments");
    send("PUT", segments, "");
    send("PUT", segments + "/1", BODY);
    SegmentScan scan = SegmentScan.of(devices, segments, 1, runtime.clock()).orElseThrow();
    assertThatThrownBy(() -> scan.find(Instant.MAX, any -> {}))
        .hasMessageContaining("is being imported");
    end(bucket);
    Waiting.await("both removals", () -> get(bucket).isEmpty());
  }

  @Test
  void anExpiredCopyDoesNotKeepANewerOneOut() throws Exception {
    put("brief", "null", 0, BODY).details =
        new SourceVersion.Swift(
            Timestamp.of(OLD),
            Optional.of(Instant.now()),
            new SourceVersion.DynamicManifest("c/none"));
    ObjectPath bucket = begin("expiring");
    copy(bucket, List.of("brief"));
    for (String account : List.of("expired1", "expired2")) {
      ObjectPath other = begin(account);
      copy(other, List.of("brief"));
      end(other);
      Waiting.await("the expirer", () -> get(other).isEmpty());
    }
    assertThat(get(bucket)).isEqualTo("brief\n");

    put("brief", "null", 1, "anew");
    copy(bucket, List.of("brief"));

    assertThat(get(bucket + "/brief")).isEqualTo("anew");
  }

  @Test
  void anExpiredVersionDoesNotHideItsReplacement() throws Exception {
    put("replaced", "a", 0, BODY).details =
        new SourceVersion.Swift(
            Timestamp.of(OLD), Optional.of(Instant.now()), new SourceVersion.Plain());
    ObjectPath bucket = begin("hiding", ListingAttributes.VERSIONING, "true");
    copy(bucket, List.of("replaced"));
    for (String account : List.of("hidden1", "hidden2")) {
      ObjectPath other = begin(account, ListingAttributes.VERSIONING, "true");
      copy(other, List.of("replaced"));
      end(other);
      Waiting.await("the expirer", () -> get(other).isEmpty());
    }
    assertThat(request("GET", "/v1" + bucket + "/replaced", "").statusCode()).isEqualTo(404);

    put("unlinked", "a", 0, BODY).details =
        new SourceVersion.Swift(
            Timestamp.of(OLD), Optional.of(OLD.plusSeconds(1)), new SourceVersion.Plain());
    copy(bucket, List.of("unlinked"));
    Waiting.await("the marker of what came hidden", () -> !get(bucket).contains("unlinked"));

    put("replaced", "b", 1, "anew");
    copy(bucket, List.of("replaced"));

    assertThat(get(bucket + "/replaced")).isEqualTo("anew");
  }

  @Test
  void segmentsStayWhileTheirManifestMayStillCome() throws Exception {
    ObjectPath bucket = begin("segments");
    ObjectPath segments = ObjectPath.container(bucket.account(), "segments");
    send("PUT", segments, "");
    send("PUT", segments + "/1", BODY);
    List<SegmentScan.Segment> found = new ArrayList<>();
    SegmentScan scan = SegmentScan.of(devices, segments, 1, runtime.clock()).orElseThrow();
    assertThatThrownBy(() -> scan.find(Instant.MAX, found::add))
        .hasMessageContaining("is being imported");

    end(bucket);
    awaitEnd(bucket);
    scan.find(Instant.MAX, found::add);
    assertThat(found).hasSize(1);

    end(begin("segments"));
    awaitEnd(bucket);
    assertThatThrownBy(() -> scan.remove(any -> true)).hasMessageContaining("is being imported");
  }

  private void awaitEnd(ObjectPath bucket) {
    Waiting.await(
        "the end on all replicas",
        () ->
            !new Majorities(devices)
                .rollCall(bucket).heads().values().stream()
                    .map(ListingHead::headers)
                    .anyMatch(told -> BucketImport.of(told).orElseThrow().isOpen()));
  }

  @Test
  void copiesSendNoEvents() throws Exception {
    ObjectPath bucket =
        begin(
            "heard",
            ListingAttributes.VERSIONING,
            "true",
            ListingAttributes.EVENT_RULES,
            "id=e&receiver=audit&event=s3:ObjectCreated:*&event=s3:ObjectRemoved:*");
    copy(bucket, NAMES);

    for (String name : List.of("client1", "client2")) {
      send("PUT", in(bucket, name), BODY);
      Waiting.await("the client's event", () -> events.toString().contains(name));
    }

    assertThat(events.toString()).doesNotContain(NAMES);
  }
}
