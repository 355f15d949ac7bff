package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.http.Response;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ManifestAppendix;
import org.martlet.common.protocol.Selection;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.proxyserver.service.ObjectLayers;
import org.martlet.proxyserver.service.container.Caller;
import org.martlet.proxyserver.service.container.ClusterCaller;
import org.martlet.proxyserver.service.container.Failure;
import org.martlet.proxyserver.service.container.KeyFailure;
import org.martlet.proxyserver.service.container.Payer;
import org.martlet.proxyserver.service.container.SharedMemory;
import org.martlet.proxyserver.service.container.Tags;
import org.martlet.proxyserver.service.object.Found;
import org.martlet.proxyserver.service.object.ObjectAccess;
import org.martlet.proxyserver.service.object.ObjectConfig;
import org.martlet.proxyserver.service.object.Objects.NewObject;
import org.martlet.proxyserver.service.object.Objects.Stored;
import org.martlet.proxyserver.service.object.Reading;
import org.martlet.proxyserver.service.object.WriteCondition;
import org.martlet.proxyserver.service.scope.ScopeKey;
import org.martlet.proxyserver.service.scope.ScopeKeyId;
import org.martlet.proxyserver.service.scope.ScopeKeys;
import org.martlet.proxyserver.service.seal.CustomerKey;
import org.martlet.proxyserver.service.seal.Encryption;

/// The proxy's layers over real devices: encrypted objects behave as plain ones do.
class EncryptingStoreIT {
  private static final int LARGEST = 200_000;
  private static final String COLOR = "X-Object-Meta-Color";
  private static final byte[] SHORT = content(100);
  private static final CustomerKey KEY = new CustomerKey(content(32));

  private static ObjectDevices devices;
  private final World world = new World();
  private final SharedMemory heap = new SharedMemory(64 << 20);
  private StorageCluster cluster;
  private ObjectLayers layers;
  private ObjectPath path;

  /// One container, and one key.
  private static final class World extends AllExist implements ScopeKeys {
    final ScopeKey key = new ScopeKey(new ScopeKeyId("000000000000"), new byte[32]);
    boolean isAway;

    /// Happens once, between a read's head and what follows.
    Callable<?> meanwhile = () -> null;

    @Override
    public ScopeKey forReading(ScopeKeyId id) {
      if (isAway) {
        throw new KeyFailure(KeyFailure.Reason.UNAVAILABLE);
      }
      var once = new FutureTask<>(meanwhile);
      meanwhile = () -> null;
      once.run();
      return key;
    }

    @Override
    public ScopeKey forWriting(ObjectPath bucket, Optional<String> kmsKeyId) {
      return forReading(key.id());
    }

    @Override
    public boolean isConfigured() {
      return true;
    }

    @Override
    public boolean encryptsAll() {
      return true;
    }
  }

  @BeforeAll
  static void start(@TempDir Path root) throws Exception {
    devices = new ObjectDevices(root);
  }

  @AfterAll
  static void stop() {
    devices.close();
  }

  @BeforeEach
  void proxy(TestInfo test) {
    path =
        ObjectPath.object(
            "a", "c", test.getTestMethod().orElseThrow().getName() + test.getDisplayName());
    cluster = devices.proxy(Consistency.STRONG);
    layers = layers(world);
  }

  private ObjectLayers layers(ScopeKeys keys) {
    return ObjectLayers.over(
        cluster,
        cluster::read,
        new ObjectAccess(world),
        new TimestampSource(InstantSource.system()),
        ObjectConfig.defaults(),
        new ByteSize(LARGEST),
        100,
        heap,
        keys);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 65_519, 65_520, 65_521, 65_536, 131_040, LARGEST})
  void rangesAndConditionsGiveWhatTheyGiveWithoutEncryption(int size) throws Exception {
    byte[] body = content(size);
    NewObject object =
        object("x-object-meta-color", "r\u00e9d", COLOR, "too", "Cache-Control", "no-cache")
            .withLater(() -> Headers.of(Attributes.CHECKSUM, "sum"));
    write(object.encrypted(Encryption.NONE), Body.of(body));
    List<String> plain = responses(Md5.hex(body));

    Stored stored = write(object, size % 2 == 0 ? chunked(body) : Body.of(body));

    assertThat(stored.encryption()).isEqualTo(Encryption.SERVER_KEY);
    assertThat(stored.etag()).isEqualTo(Md5.hex(body));
    assertThat(responses(stored.etag())).containsExactlyElementsOf(plain);
    assertThat(heap.left()).isEqualTo(64 << 20);
  }

  private List<String> responses(String etag) throws Exception {
    List<Headers> requests = new ArrayList<>();
    for (String range :
        "0-0 65519-65520 65520- -1 -65530 -0 5-2 999999- 999999-,3-4 0-1,70000-140000,-5"
            .split(" ")) {
      requests.add(Headers.of("Range", "bytes=" + range));
    }
    for (String tag : List.of(etag, "other")) {
      requests.add(Headers.of("If-Match", tag, "If-Unmodified-Since", HttpDate.format(1)));
      requests.add(Headers.of("If-None-Match", tag));
      requests.add(Headers.of("If-Range", '"' + tag + '"', "Range", "bytes=70000-70001"));
    }
    requests.add(Headers.of("If-Modified-Since", HttpDate.format(9_000_000_000L)));
    requests.add(Headers.of("If-Unmodified-Since", HttpDate.format(1)));
    List<String> all = new ArrayList<>(List.of(shown(read(Reading.head()))));
    for (Headers request : requests) {
      all.add(request.valueAt(0) + ": " + shown(read(reading(request))));
    }
    return all;
  }

  /// All but times and the boundary of ranges.
  private static String shown(Found found) throws Exception {
    Map<String, String> fields = new TreeMap<>();
    found.attributes().forEach(fields::put);
    fields
        .keySet()
        .removeIf(name -> name.matches("X-Backend-.*|X-Timestamp|Date|Last-Modified|X-Trans-Id"));
    if (!found.isContent()) {
      fields.remove("Content-Length");
    }
    String boundary = fields.get("Content-Type").replaceFirst("^[^=]*=", "=").replace("=", "");
    String body = new String(bytes(found), ISO_8859_1).replace("--" + boundary, "--");
    return found.result()
        + " "
        + Md5.hex(body.getBytes(ISO_8859_1))
        + fields.toString().replace("=" + boundary, "");
  }

  @Test
  void aReadStartsAgainIfTheObjectIsReplacedBetweenItsRequests() throws Exception {
    write(object(), Body.of(content(LARGEST)));
    world.meanwhile = () -> write(object(), Body.of(new byte[LARGEST]));

    Found found = read(reading(Headers.of("If-None-Match", "other")));

    assertThat(bytes(found)).isEqualTo(new byte[LARGEST]);
    assertThat(found.head().etag()).isEqualTo(Md5.hex(new byte[LARGEST]));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void devicesShowNothingToAReaderThatDoesNotKnowEncryption(boolean withBody) throws Exception {
    write(object(), Body.of(SHORT));

    Response response =
        cluster
            .client()
            .send(devices.node(0), 0, BackendRequest.read(withBody, new Headers(), path, 0, "tx"))
            .response()
            .get();
    response.body().close();

    assertThat(response.status()).isEqualTo(501);
    assertThat(response.headers().contains("ETag")).isFalse();
  }

  @Test
  void aProxyWithoutKeysNeitherReadsNorAddsClearMetadata() throws Exception {
    write(object(), Body.of(SHORT));
    layers = layers(ScopeKeys.NONE);

    assertThatThrownBy(() -> read(Reading.content())).isInstanceOf(KeyFailure.class);
    assertThatThrownBy(() -> post(Headers.of(COLOR, "red"))).isInstanceOf(KeyFailure.class);
  }

  @Test
  void conditionalChangesCompareTheEtagOfThePlaintext() throws Exception {
    String first =
        write(object().onlyIf(Optional.of(WriteCondition.ABSENT)), Body.of(SHORT)).etag();
    Optional<WriteCondition> isFirst = Optional.of(WriteCondition.is(first));
    String second = write(object().onlyIf(isFirst), Body.of(content(LARGEST))).etag();

    fails(Failure.Kind.CONDITION, () -> write(object().onlyIf(isFirst), Body.empty()));
    fails(Failure.Kind.CONDITION, () -> layers.objects().delete(caller(), path, isFirst));
    assertThat(bytes(read(Reading.content()))).isEqualTo(content(LARGEST));
    layers.objects().delete(caller(), path, Optional.of(WriteCondition.is(second)));
    fails(Failure.Kind.MISSING, () -> read(Reading.head()));
  }

  @Test
  void whatIsRefusedLeavesNothing() {
    NewObject wrongMd5 = object().with(object().attributes(), Optional.of("0".repeat(32)));

    fails(Failure.Kind.WRONG_DIGEST, () -> write(wrongMd5, Body.of(SHORT)));
    fails(Failure.Kind.WRONG_DIGEST, () -> write(wrongMd5, Body.of(content(LARGEST))));
    fails(Failure.Kind.TOO_LARGE, () -> write(object(), chunked(content(LARGEST + 1))));
    fails(Failure.Kind.INVALID, () -> write(object(Attributes.CRYPTO, "1"), Body.empty()));
    fails(Failure.Kind.INVALID, () -> write(object(Attributes.SLO_FLAG, "True"), Body.of(SHORT)));
    world.isAway = true;
    fails(Failure.Kind.UNAVAILABLE, () -> write(object(), Body.of(SHORT)));
    fails(Failure.Kind.MISSING, () -> read(Reading.head()));
    assertThat(heap.left()).isEqualTo(64 << 20);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, LARGEST})
  void theLargestMetadataFitsIntoHeadersAndTrailers(int size) throws Exception {
    NewObject object = object();
    Headers most = object.attributes();
    for (int i = 0; i < 5; i++) {
      most.set(COLOR + i, ("" + i).repeat(8160));
    }
    write(
        object.encrypted(
            new Encryption.Kms(Optional.empty(), Optional.of("A".repeat(2048)), false)),
        Body.of(content(size)));
    Found found = read(Reading.content());
    assertThat(bytes(found)).hasSize(size);
    most.forEach((name, value) -> assertThat(found.attributes().get(name)).isEqualTo(value));

    post(most.set(COLOR + 4, "x".repeat(8160)));
    assertThat(read(Reading.head()).attributes().get(COLOR + 4)).isEqualTo("x".repeat(8160));
    fails(Failure.Kind.INVALID, () -> post(most.set(COLOR, "x".repeat(100))));
    post(new Headers());
    assertThat(read(Reading.head()).attributes().get(COLOR + 4)).isNull();
  }

  @Test
  void anUploadNeedsMemoryForOneFrameOnly() throws Exception {
    for (int other = 0; heap.left() > 200_000; other++) {
      heap.part(Payer.writersOf("other" + other)).take(heap.left() / 4);
    }
    write(object(), Body.of(content(LARGEST)));
    assertThat(bytes(read(Reading.content()))).isEqualTo(content(LARGEST));

    heap.part(Payer.writersOf("a")).take(heap.left() / 2);
    fails(Failure.Kind.UNAVAILABLE, () -> write(object(), Body.of(content(LARGEST))));
  }

  @Test
  void anObjectWithACustomerKeyOpensOnlyWithIt() throws Exception {
    NewObject object =
        object().with(object(COLOR, "red").attributes(), Optional.of(Md5.hex(SHORT)));
    String etag = write(object.encrypted(Encryption.customer(KEY)), Body.of(SHORT)).etag();

    assertThat(etag).matches("[0-9a-f]{32}").isNotEqualTo(Md5.hex(SHORT));
    assertThat(bytes(read(reading(Headers.of("If-Match", etag)).withCustomerKey(Optional.of(KEY)))))
        .isEqualTo(SHORT);
    assertThat(read(Reading.head().withoutCustomerKey()).attributes().get(COLOR)).isEqualTo("red");
    fails(Failure.Kind.INVALID, () -> read(Reading.head()));
    fails(Failure.Kind.INVALID, () -> read(Reading.content().withoutCustomerKey()));
    fails(
        Failure.Kind.DENIED,
        () -> read(Reading.head().withCustomerKey(Optional.of(new CustomerKey(new byte[32])))));
    assertThat(Encryption.customer(KEY).check()).isNotEqualTo(Encryption.customer(KEY).check());
  }

  @Test
  void eachVersionHasItsOwnEncryptionAndMetadata() throws Exception {
    world.settings.put(ListingAttributes.VERSIONING, "true");
    VersionId first = new VersionId(write(object(), Body.of(content(LARGEST))).at());
    post(Headers.of(COLOR, "red"));
    write(object().encrypted(Encryption.NONE), Body.of(SHORT));
    post(Headers.of(COLOR, "blue"));

    assertThat(read(Reading.head().withoutKeys()).attributes().get(COLOR)).isEqualTo("blue");
    assertThat(bytes(read(reading(Headers.of("If-None-Match", "other")).withVersion(first))))
        .isEqualTo(content(LARGEST));
    assertThat(layers.versions().makeCurrent(caller(), path, first.toString()).get("ETag"))
        .isEqualTo(Md5.hex(content(LARGEST)));
    assertThat(read(Reading.head()).attributes().get(COLOR)).isEqualTo("red");
    assertThat(read(Reading.head().withoutKeys()).attributes().get(COLOR)).isNull();
  }

  @Test
  void tagsLocksAndDeletionNeedNoKey() throws Exception {
    world.settings.put(ListingAttributes.OBJECT_LOCK, "ENABLED");
    String version =
        new VersionId(write(object().encrypted(Encryption.customer(KEY)), Body.of(SHORT)).at())
            .toString();
    Tags tags = new Tags(Map.of("k", "v"));
    world.isAway = true;

    layers.tags().replace(caller(), path, Optional.empty(), tags);
    assertThat(layers.tags().read(caller(), path, Optional.empty()).tags()).isEqualTo(tags);
    assertThat(read(Reading.head().withoutKeys()).head().size()).hasValue(SHORT.length);
    layers.locks().hold(caller(), path, Optional.empty(), true);
    fails(Failure.Kind.DENIED, () -> layers.versions().delete(caller(), path, version));
    layers.locks().hold(caller(), path, Optional.empty(), false);
    layers.objects().delete(caller(), path, Optional.of(WriteCondition.PRESENT));
    layers.versions().delete(caller(), path, version);
    fails(Failure.Kind.MISSING, () -> read(Reading.head().withVersion(VersionId.parse(version))));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4000})
  void aManifestShowsTheNamesOfItsSegmentsWithoutAKey(int segments) throws Exception {
    byte[] manifest =
        Collections.nCopies(segments, "{\"name\":\"/c/s\",\"hash\":\"h\",\"bytes\":1}")
            .toString()
            .getBytes(UTF_8);
    write(object(Attributes.SLO_FLAG, "True"), Body.of(manifest));
    Reading stored = Reading.content().asStored(Reading.Reference.MANIFEST);

    assertThat(bytes(read(stored))).isEqualTo(manifest);
    assertThat(bytes(read(stored.with(reading(Headers.of("Range", "bytes=-2")).selection()))))
        .asString()
        .isEqualTo("}]");
    world.isAway = true;
    assertThat(bytes(read(stored.withoutKeys()))).isEqualTo(ManifestAppendix.of(manifest));
  }

  @Test
  void theClustersOwnAccountsEncryptOnlyTheDataOfBuckets() throws Exception {
    ObjectPath bucket = path;
    path = ObjectPath.object(".own", "c", "o");

    assertThat(write(object(), Body.empty()).encryption()).isEqualTo(Encryption.NONE);
    assertThat(write(object().inScopeOf(bucket), Body.empty()).encryption())
        .isEqualTo(Encryption.SERVER_KEY);
  }

  private static NewObject object(String... attributes) {
    return new NewObject(
        Headers.of(attributes).set("Content-Type", "a/b"), Optional.empty(), false);
  }

  private static Reading reading(Headers request) {
    return Reading.content()
        .with(Selection.of(Optional.empty(), RangeRequest.in(request), Conditions.in(request)));
  }

  private Stored write(NewObject object, Body body) throws InterruptedException {
    return layers.objects().write(caller(), path, object, body);
  }

  private void post(Headers metadata) throws InterruptedException {
    layers.objects().updateMetadata(caller(), path, metadata);
  }

  private Found read(Reading how) throws InterruptedException {
    return layers.objects().read(caller(), path, how);
  }

  private static Caller caller() {
    return new ClusterCaller(UUID.randomUUID().toString(), Instant.now());
  }

  private static byte[] bytes(Found found) throws HttpFault {
    return new BlockingBody(found.body()).readAll(1 << 20);
  }

  private static Body chunked(byte[] bytes) {
    Body pieces = Bodies.sliced(bytes, () -> {});
    return Bodies.pulling(-1, pieces::next, pieces::close);
  }

  private static byte[] content(int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return bytes;
  }

  private static void fails(Failure.Kind kind, ThrowingCallable operation) {
    assertThatThrownBy(operation)
        .isInstanceOfSatisfying(
            Failure.class, failure -> assertThat(failure.kind()).isEqualTo(kind));
  }
}
