package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Bytes;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.clusterclient.backend.FragmentDevices;
import org.martlet.clusterclient.backend.Hedging;
import org.martlet.clusterclient.fragment.Delays;
import org.martlet.clusterclient.fragment.FragmentCounts;
import org.martlet.clusterclient.fragment.FragmentCounts.Event;
import org.martlet.clusterclient.fragment.FragmentReader;
import org.martlet.clusterclient.fragment.FragmentTools;
import org.martlet.clusterclient.fragment.FragmentWriter;
import org.martlet.clusterclient.fragment.StripeBuffers;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.erasure.Codecs;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.FragmentsHere;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.Budget;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.ErasureTimes;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.runtime.Waiting;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.MemoryFailure;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.large.Manifest;
import org.martlet.storageservice.large.ManifestEntry;
import org.martlet.storageservice.object.BodyPolicies;
import org.martlet.storageservice.object.Coding;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Mover;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectConfig;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.WriteCondition;
import org.martlet.storageservice.seal.Encryption;

/// Objects whose bodies lie in fragments behave as replicated ones do.
class CodingStoreIT extends LayersCase {
  private static final int SMALLEST = 100_000;
  private static final byte[] BODY = content(LARGEST - 1);
  private final List<String> requests = new CopyOnWriteArrayList<>();

  /// With the number of requests to devices before the first report.
  private final Map<ObjectPath, Integer> misplaced = new HashMap<>();

  private final FragmentCounts counts = new FragmentCounts();
  private volatile String refused = "";

  /// Happens once, between the read of a record and that of its fragments.
  private Callable<?> afterRecord = () -> null;

  @Override
  Coding coding() {
    var policies =
        new StoragePolicies(
            ObjectDevices.policies(Consistency.STRONG).all().stream()
                .map(
                    one ->
                        new StoragePolicy(
                            one.index(),
                            one.name(),
                            one.isDefault(),
                            false,
                            one.consistency(),
                            one.erasure(),
                            one.storageClass(),
                            SMALLEST))
                .toList());
    var tools =
        new FragmentTools(Codecs.scalar(), StripeBuffers.HEAP, ErasureTimes.DEFAULT, counts);
    Delays never =
        (nanos, task) -> {
          var once = new FutureTask<>(afterRecord);
          afterRecord = () -> null;
          once.run();
          return once;
        };
    return new Coding(
        new BodyPolicies(policies, new ObjectAccess(world)),
        new FragmentWriter(cluster, tools, InstantSource.system(), new Random()),
        new FragmentReader(
            cluster, tools, new Hedging(Duration.ofMinutes(1), Duration.ofMinutes(1)), never),
        (object, written) -> misplaced.putIfAbsent(object, requests.size()));
  }

  @BeforeEach
  void watch() {
    devices.refuses = request -> requests.add(request) && request.matches(refused);
    bodyPolicy(1);
  }

  @AfterEach
  void allMemoryIsBack() {
    assertThat(heap.left()).isEqualTo(64 << 20);
  }

  @ParameterizedTest
  @CsvSource({"1, false", "1, true", "2, false"})
  void rangesAndConditionsGiveWhatTheyGiveOfReplicas(int policy, boolean encrypts)
      throws Exception {
    NewObject object = clear().withLater(() -> Headers.of(Attributes.CHECKSUM, "sum"));
    bodyPolicy(0);
    String etag = write(object, Body.of(BODY)).etag();
    List<String> replicated = responses(etag);

    bodyPolicy(policy);
    write(encrypts ? object.encrypted(Encryption.SERVER_KEY) : object, chunked(BODY));

    assertThat(fragments("PUT")).isEqualTo(3);
    assertThat(responses(etag)).containsExactlyElementsOf(replicated);
    refused = "GET /d0/fragments.*";
    assertThat(responses(etag)).containsExactlyElementsOf(replicated);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "99999, 0", "100000, 6", "100001, 6"})
  void onlyLargeBodiesAreCodedWhetherOrNotTheirLengthIsKnown(int size, int fragments)
      throws Exception {
    for (Body body : List.of(Body.of(content(size)), chunked(content(size)))) {
      write(clear(), body);
      assertThat(bytes(read(Reading.content()))).isEqualTo(content(size));
    }
    assertThat(fragments("PUT")).isEqualTo(fragments);
    assertThat(misplaced).isEmpty();
  }

  @Test
  void aBodyThatNobodyWantsOpensNoFragment() throws Exception {
    for (NewObject object : List.of(clear(), object())) {
      String etag = write(object, Body.of(BODY)).etag();
      for (Headers request :
          List.of(
              Headers.of("If-None-Match", etag),
              Headers.of("If-Match", "other"),
              Headers.of("Range", "bytes=999999-"))) {
        assertThat(read(reading(request)).isContent()).isFalse();
      }
    }
    assertThat(fragments("GET")).isZero();
  }

  @Test
  void aWrongEtagOrChecksumStoresNothing() throws Exception {
    fails(
        Failure.Kind.WRONG_DIGEST,
        () ->
            write(clear().with(clear().attributes(), Optional.of("0".repeat(32))), Body.of(BODY)));
    fails(
        Failure.Kind.INVALID,
        () ->
            write(
                object()
                    .withLater(
                        () -> {
                          throw new Failure(Failure.Plain.INVALID);
                        }),
                Body.of(BODY)));

    fails(Failure.Kind.MISSING, () -> read(Reading.head()));
    FragmentDevices holders = cluster.fragments(path, 1, "tx").orElseThrow();
    assertThat(ids()).hasSize(2);
    for (String id : ids()) {
      var heard = new CompletableFuture<Headers>();
      holders.ask(
          devices.node(0),
          to -> to.look(new BodyName(holders.hash(), BodyId.parse(id))),
          heard::complete);
      assertThat(FragmentsHere.in(heard.get()).indexes()).isEmpty();
    }
  }

  @Test
  void aConditionIsJudgedBeforeTheBodyAndAgainAfterIt() throws Exception {
    NewObject object = clear().onlyIf(Optional.of(WriteCondition.ABSENT));
    requests.clear();
    write(object, Body.of(BODY));
    fails(Failure.Kind.CONDITION, () -> write(object, Body.of(BODY)));
    assertThat(fragments("PUT")).isEqualTo(3);
    layers.objects().delete(caller(), path);

    fails(Failure.Kind.CONDITION, () -> write(object, during(() -> write(clear(), Body.empty()))));
    layers.objects().delete(caller(), path);
    assertThat(misplaced).isEmpty();
  }

  @Test
  void withoutDevicesForFragmentsABodyStaysWithItsRecord() throws Exception {
    refused = "PUT /d[01]/fragments.*";
    write(object(), chunked(BODY));

    assertThat(bytes(read(Reading.content()))).isEqualTo(BODY);
    assertThat(fragments("GET")).isZero();
    assertThat(misplaced).containsOnlyKeys(path);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anUploadWaitsForAStripeAndDoesNotBecomeReplicas(boolean isChunked) throws Exception {
    var upload = new FutureTask<>(() -> write(clear(), isChunked ? chunked(BODY) : Body.of(BODY)));
    try (SharedMemory.Part others = heap.part(Payer.writersOf("a"))) {
      assertThat(others.take(heap.left() / 2)).isTrue();
      Thread.startVirtualThread(upload);
      Waiting.await("the upload's wait", () -> heap.waiting() == 1 || upload.isDone());
      assertThat(upload).isNotDone();
    }
    upload.get();

    assertThat(fragments("PUT")).isEqualTo(3);
    assertThat(misplaced).isEmpty();
  }

  @Test
  void anUploadThatWaitsInVainIsRefused() {
    config =
        new ObjectConfig(
            config.wholeBody(),
            config.replicaQueue(),
            config.stallTimeout(),
            config.rounds(),
            config.hedgeMin(),
            config.hedgeMax(),
            Duration.ofMillis(1));
    layers = layers(world);
    try (SharedMemory.Part others = heap.part(Payer.writersOf("a"))) {
      assertThat(others.take(heap.left() / 2)).isTrue();
      assertThatThrownBy(() -> write(clear(), Body.of(BODY))).isInstanceOf(MemoryFailure.class);
    }
    fails(Failure.Kind.MISSING, () -> read(Reading.head()));
  }

  @Test
  void anUploadThatOutlastsAChangeOfPolicyIsReportedBeforeItsRecordIsSent() throws Exception {
    write(
        clear(),
        during(
            () -> {
              bodyPolicy(2);
              return null;
            }));
    assertThat(misplaced).containsOnlyKeys(path);
    assertThat(requests.subList(0, misplaced.get(path)))
        .noneMatch(request -> request.matches("PUT /d./[0-9]+/a/c/.*"));
  }

  @Test
  void aCodedRecordNeedsAMajorityOfPrimariesUnderAnyPolicy() throws Exception {
    cluster = devices.proxy(Consistency.AVAILABLE);
    layers = layers(world);
    fails(
        Failure.Kind.UNAVAILABLE,
        () -> write(clear(), during(() -> refused = "(PUT|HEAD) /d[01]/[0-9]+/a/c/.*")));
    assertThat(requests).noneMatch(request -> request.matches("PUT /d3/[0-9].*"));
  }

  @Test
  void withoutThatMajorityHandoffsTakeTheWholeBody() throws Exception {
    cluster = devices.proxy(Consistency.AVAILABLE);
    layers = layers(world);
    refused = "(PUT|HEAD) /d[01]/[0-9]+/a/c/.*";
    write(clear(), Body.empty());

    write(clear(), Body.of(BODY));
    assertThat(counts.of(Event.WRITE_DEFERRED)).isOne();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withTooFewFragmentsTheRecordIsReadAgainBeforeTheHead(boolean encrypts) throws Exception {
    NewObject object = encrypts ? object() : clear();
    write(object, Body.of(BODY));
    refused = "GET /d[01]/fragments.*" + ids().getFirst() + ".*";
    fails(Failure.Kind.UNAVAILABLE, () -> read(Reading.content()));

    afterRecord = () -> write(object, Body.of(content(LARGEST)));
    assertThat(bytes(read(Reading.content()))).isEqualTo(content(LARGEST));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDownloadFollowsPartsThatMoveAndOutlastsItsManifest(boolean encrypts) throws Exception {
    List<ObjectPath> parts = new ArrayList<>();
    List<ManifestEntry> entries = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      ObjectPath part = ObjectPath.object("a", "c", path.object() + i);
      String etag =
          layers
              .objects()
              .write(caller(), part, encrypts ? object() : clear(), Body.of(BODY))
              .etag();
      parts.add(part);
      entries.add(
          new ManifestEntry.Segment(
              "c",
              part.object(),
              BODY.length,
              etag,
              "a/b",
              0,
              Optional.empty(),
              false,
              Optional.empty()));
    }
    layers.large().write(caller(), path, Manifest.of(entries), clear());
    Found download = read(Reading.content());

    moveAway(parts);
    layers.objects().delete(caller(), path);

    assertThat(bytes(download)).isEqualTo(Bytes.concat(BODY, BODY, BODY));
  }

  @Test
  void theRangesOfAnEncryptedObjectFollowItsMove() throws Exception {
    write(object(), Body.of(BODY));
    Found download = read(reading(Headers.of("Range", "bytes=0-9,-10")));

    moveAway(List.of(path));

    assertThat(bytes(download))
        .containsSequence(Arrays.copyOfRange(BODY, BODY.length - 10, BODY.length));
  }

  /// Afterwards, the former fragments cannot be opened.
  private void moveAway(List<ObjectPath> objects) throws InterruptedException {
    bodyPolicy(2);
    Budget unlimited = new Budget(0, 0, () -> 1, InstantSource.system(), Thread::sleep);
    for (ObjectPath object : objects) {
      assertThat(layers.mover().settle(object, VersionId.NULL, unlimited))
          .isEqualTo(Mover.Result.MOVED);
    }
    refused = "GET /d./fragments/.*policy=1.*";
  }

  @Test
  void theAttributePassesInNeitherDirection() throws Exception {
    fails(Failure.Kind.INVALID, () -> write(clear(Attributes.CODED, "x"), Body.of(BODY)));
    write(clear(), Body.of(BODY));
    List<Headers> seen = new ArrayList<>();
    seen.add(layers.objects().updateMetadata(caller(), path, new Headers()).attributes());
    layers
        .objects()
        .delete(caller(), path, Optional.of(found -> seen.add(found.orElseThrow().stored())));
    assertThat(seen).hasSizeGreaterThan(1).noneMatch(head -> head.contains(Attributes.CODED));
  }

  private void bodyPolicy(int index) {
    world.settings.put(ListingAttributes.BODY_POLICY, "" + index);
  }

  private static NewObject clear(String... attributes) {
    return object(attributes).encrypted(Encryption.NONE);
  }

  /// A body during which something happens.
  private static Body during(Callable<?> event) {
    var once = new FutureTask<>(event);
    return Bodies.watching(Body.of(BODY), chunk -> once.run());
  }

  private long fragments(String method) {
    return requests.stream()
        .filter(request -> request.matches(method + " /d./fragments/.*"))
        .count();
  }

  private List<String> ids() {
    return requests.stream()
        .filter(request -> request.contains("&id="))
        .map(request -> request.replaceFirst(".*&id=([^&]*).*", "$1"))
        .distinct()
        .toList();
  }
}
