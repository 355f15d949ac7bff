package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;
import java.util.zip.CRC32C;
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
import org.martlet.clusterclient.backend.UnwantedBody;
import org.martlet.clusterclient.listing.MajorityPages;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.Budget;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.Selection;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.proxyserver.service.ObjectLayers;
import org.martlet.proxyserver.service.container.Caller;
import org.martlet.proxyserver.service.container.ClusterCaller;
import org.martlet.proxyserver.service.container.Failure;
import org.martlet.proxyserver.service.container.SharedMemory;
import org.martlet.proxyserver.service.container.Tags;
import org.martlet.proxyserver.service.object.Encrypter;
import org.martlet.proxyserver.service.object.Found;
import org.martlet.proxyserver.service.object.ObjectAccess;
import org.martlet.proxyserver.service.object.ObjectConfig;
import org.martlet.proxyserver.service.object.Objects.NewObject;
import org.martlet.proxyserver.service.object.Reading;
import org.martlet.proxyserver.service.object.WriteCondition;
import org.martlet.proxyserver.service.scope.ScopeKey;
import org.martlet.proxyserver.service.scope.ScopeKeyId;
import org.martlet.proxyserver.service.scope.ScopeKeys;
import org.martlet.proxyserver.service.seal.Encryption;

/// Encryption in place on real devices, with other changes between its read and its write.
class RewritesIT {
  private static final int SHORT = 100;
  private static final int LONG = 200_000;
  private static final String COLOR = "X-Object-Meta-Color";
  private static final Caller CALLER = new ClusterCaller("tx", Instant.now());

  private static ObjectDevices devices;

  private final Keys keys = new Keys();
  private StorageCluster cluster;
  private ObjectLayers layers;
  private ObjectPath path;

  /// A rewrite asks for its key when it has read the head.
  private static final class Keys implements ScopeKeys {
    private final ScopeKey key =
        new ScopeKey(ScopeKeyId.random(new Random(1)), new byte[ScopeKey.BYTES]);
    private final Queue<Callable<?>> between = new ConcurrentLinkedQueue<>();

    @Override
    public boolean isConfigured() {
      return true;
    }

    @Override
    public boolean encryptsAll() {
      return false;
    }

    @Override
    public ScopeKey forWriting(ObjectPath bucket, Optional<String> kmsKeyId) {
      Optional.ofNullable(between.poll())
          .ifPresent(step -> assertThatCode(step::call).doesNotThrowAnyException());
      return key;
    }

    @Override
    public ScopeKey forReading(ScopeKeyId id) {
      return key;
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
  void name(TestInfo test) {
    devices.reset();
    path =
        ObjectPath.object(
            "a", "c", test.getTestMethod().orElseThrow().getName() + test.getDisplayName());
    without();
  }

  /// Goes on with a new proxy, while these devices are away.
  private void without(Integer... away) {
    devices.away.clear();
    devices.away.addAll(List.of(away));
    cluster = devices.proxy(Consistency.STRONG);
    layers =
        ObjectLayers.over(
            cluster,
            new MajorityPages(cluster),
            new ObjectAccess(new AllExist()),
            new TimestampSource(InstantSource.system()),
            ObjectConfig.defaults(),
            ByteSize.ofGiB(1),
            100,
            SharedMemory.ofHeap(1 << 30),
            keys);
  }

  private static byte[] content(int size) {
    byte[] content = new byte[size];
    new Random(size).nextBytes(content);
    return content;
  }

  private Object put(int size, Optional<WriteCondition> condition) throws Exception {
    NewObject object =
        new NewObject(Headers.of("Content-Type", "a/b", COLOR, "red"), Optional.empty(), false);
    return layers.objects().write(CALLER, path, object.onlyIf(condition), Body.of(content(size)));
  }

  private Object put(int size) throws Exception {
    return put(size, Optional.empty());
  }

  private Object post(String color) throws Exception {
    return layers.objects().updateMetadata(CALLER, path, Headers.of(COLOR, color));
  }

  private Object tag() throws Exception {
    return layers.tags().replace(CALLER, path, Optional.empty(), Tags.parse("a=b"));
  }

  private Encrypter.Result encrypt() throws Exception {
    return layers
        .encrypter()
        .encrypt(
            path, VersionId.NULL, new Budget(0, 0, () -> 1, InstantSource.system(), Thread::sleep));
  }

  private void losesTo(Callable<?> change) {
    keys.between.add(change);
    assertThatThrownBy(this::encrypt).hasMessageContaining("changed");
  }

  private Found shows(int size, String color) throws Exception {
    Found found = layers.objects().read(CALLER, path, Reading.content());
    assertThat(new BlockingBody(found.body()).readAll(size)).isEqualTo(content(size));
    assertThat(found.head().etag()).isEqualTo(Md5.hex(content(size)));
    assertThat(found.attributes().get(COLOR)).isEqualTo(color);
    return found;
  }

  private Response ask(int device, BackendRequest request) throws Exception {
    Response response = cluster.client().send(devices.node(device), 0, request).response().get();
    UnwantedBody.discard(response.body());
    return response;
  }

  private Headers stored(int device) throws Exception {
    return ask(
            device,
            BackendRequest.read(false, Selection.ALL.encode(Timestamp.ZERO, true), path, 0, "tx"))
        .headers();
  }

  private int send(int device, DeviceCommand command, int size) throws Exception {
    return ask(
            device,
            BackendRequest.of(command.at(Timestamp.of(CALLER.at())), path, 0, "tx")
                .withBody(() -> Body.of(content(size))))
        .status();
  }

  /// Two devices show the object, and only one of them takes the rewrite.
  private void rewriteOnly(int taker, int witness) {
    without(3 - taker - witness);
    keys.between.add(() -> devices.away.add(witness));
    assertThatThrownBy(this::encrypt).isInstanceOf(Failure.class);
  }

  @ParameterizedTest
  @ValueSource(ints = {SHORT, LONG})
  void itLosesToEveryChangeThatComesBetween(int size) throws Exception {
    put(size + 2);
    losesTo(() -> put(size + 1));
    losesTo(() -> put(size, Optional.of(WriteCondition.is(Md5.hex(content(size + 1))))));
    losesTo(() -> post("blue"));
    losesTo(this::tag);
    ObjectHead before = shows(size, "blue").head();
    losesTo(this::encrypt);

    assertThat(encrypt()).isEqualTo(Encrypter.Result.ENCRYPTED_BEFORE);
    assertThat(shows(size, "blue").head().hasSameClocks(before)).isTrue();
    put(size, Optional.of(WriteCondition.is(before.etag())));
    losesTo(() -> layers.objects().delete(CALLER, path));
    assertThat(encrypt()).isEqualTo(Encrypter.Result.MISSING);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, SHORT, LONG})
  void aReplicaThatWasAwayGetsTheNewFormAndNoHandoffDoes(int size) throws Exception {
    put(size);
    without(2);
    assertThat(encrypt()).isEqualTo(Encrypter.Result.ENCRYPTED_NOW);

    without(0);
    assertThat(shows(size, "red").encryption()).isEqualTo(Encryption.SERVER_KEY);
    assertThat(stored(2).get(COLOR)).isNull();
    assertThat(stored(3).get("ETag")).isNull();
  }

  @Test
  void twoRivalsThatEachReachOneReplicaEndWithOneForm() throws Exception {
    put(SHORT);
    rewriteOnly(0, 2);
    rewriteOnly(1, 2);
    without(2);
    assertThat(stored(0).get(Attributes.CRYPTO)).isNotEqualTo(stored(1).get(Attributes.CRYPTO));
    assertThat(ObjectHead.of(stored(0)).hasSameBody(ObjectHead.of(stored(1))))
        .as("a read may resume")
        .isFalse();

    shows(SHORT, "red");

    assertThat(stored(0).get(BackendHeaders.STATE)).isEqualTo(stored(1).get(BackendHeaders.STATE));
  }

  @Test
  void changesThatTheRewrittenReplicaMissedStayAndAreSealedNextTime() throws Exception {
    put(SHORT);
    rewriteOnly(0, 1);
    without(0);
    post("blue");
    tag();

    without(2);
    assertThat(shows(SHORT, "blue").encryption()).isEqualTo(Encryption.SERVER_KEY);
    assertThat(encrypt()).isEqualTo(Encrypter.Result.ENCRYPTED_NOW);

    assertThat(shows(SHORT, "blue").head().register(Register.TAGS)).isEqualTo("a=b");
    assertThat(stored(1).get(COLOR)).isNull();
  }

  @Test
  void aPostSucceedsIfARewriteComesAfterItsRead() throws Exception {
    put(SHORT);
    without(2);
    CyclicBarrier bothHaveAnswered = new CyclicBarrier(2, new FutureTask<>(this::encrypt));
    devices.afterAnswer.putAll(Map.of(0, bothHaveAnswered::await, 1, bothHaveAnswered::await));

    post("blue");

    assertThat(shows(SHORT, "blue").encryption()).isEqualTo(Encryption.SERVER_KEY);
    assertThat(stored(1).get(COLOR)).isNull();
  }

  @ParameterizedTest
  @ValueSource(ints = {SHORT, LONG})
  void contentWithAnotherMd5StaysAsItIs(int size) throws Exception {
    CRC32C crc = new CRC32C();
    crc.update(content(size));
    String other = Md5.hex(content(1));
    Transfer wrong = Transfer.known(new Transfer.Checksums(other, (int) crc.getValue()));
    for (int device = 0; device < 3; device++) {
      send(
          device,
          new DeviceCommand.Put(
              Versioning.NEVER,
              Optional.empty(),
              Headers.of("Content-Type", "a/b"),
              Map.of(),
              wrong,
              Optional.empty()),
          size);
    }

    assertThatThrownBy(this::encrypt).hasMessageContaining("MD5");

    for (int device = 0; device < 3; device++) {
      assertThat(stored(device).get("ETag")).isEqualTo(other);
    }
  }

  @Test
  void aDeviceRefusesAFormWithAnotherSizeOrExpiry() throws Exception {
    put(SHORT);
    Headers same = Headers.of("Content-Type", "a/b");

    assertThat(offer(same, SHORT + 1)).isEqualTo(422);
    assertThat(offer(same.copy().set(Attributes.DELETE_AT, 9_999_999_999L), SHORT)).isEqualTo(422);
    assertThat(offer(same, SHORT)).isEqualTo(201);
  }

  private int offer(Headers attributes, int size) throws Exception {
    return send(
        0,
        new DeviceCommand.Rewrite(
            VersionId.NULL,
            stored(0).get(BackendHeaders.STATE),
            attributes,
            Transfer.plain(Md5.hex(content(size)))),
        size);
  }
}
