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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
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
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.Selection;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.ObjectLayers;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.container.Tags;
import org.martlet.storageservice.object.BodyPolicies;
import org.martlet.storageservice.object.Coding;
import org.martlet.storageservice.object.Encrypter;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectConfig;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.WriteCondition;
import org.martlet.storageservice.scope.ScopeKey;
import org.martlet.storageservice.scope.ScopeKeyId;
import org.martlet.storageservice.scope.ScopeKeys;

/// One object on real devices, and the layers of a proxy that can rewrite it.
abstract class RewriteCase {
  static final int SHORT = 100;
  static final int LONG = 200_000;
  static final String COLOR = "X-Object-Meta-Color";
  static final Caller CALLER = new ClusterCaller("tx", Instant.now());

  static ObjectDevices devices;

  final Keys keys = new Keys();
  final AllExist buckets = new AllExist();
  final Budget budget = new Budget(0, 0, () -> 1, InstantSource.system(), Thread::sleep);
  final Map<ObjectPath, Timestamp> misplaced = new ConcurrentHashMap<>();
  StorageCluster cluster;
  ObjectLayers layers;
  ObjectPath path;

  /// A rewrite asks for its key when it has read the head.
  static final class Keys implements ScopeKeys {
    private final ScopeKey key =
        new ScopeKey(ScopeKeyId.random(new Random(1)), new byte[ScopeKey.BYTES]);
    final Queue<Callable<?>> between = new ConcurrentLinkedQueue<>();
    volatile boolean areAway;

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
      assertThat(areAway).as("needs a key").isFalse();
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
  void without(Integer... away) {
    devices.away.clear();
    devices.away.addAll(List.of(away));
    cluster = devices.proxy(Consistency.STRONG);
    ObjectAccess access = new ObjectAccess(buckets);
    Coding usual = Coding.none(cluster, access);
    BodyPolicies policies = new BodyPolicies(ObjectDevices.policies(Consistency.STRONG), access);
    layers =
        ObjectLayers.over(
            cluster,
            new MajorityPages(cluster),
            access,
            new TimestampSource(InstantSource.system()),
            ObjectConfig.defaults(),
            ByteSize.ofGiB(1),
            100,
            SharedMemory.ofHeap(1 << 30),
            keys,
            new Coding(policies, usual.writer(), usual.reader(), misplaced::put));
  }

  static byte[] content(int size) {
    byte[] content = new byte[size];
    new Random(size).nextBytes(content);
    return content;
  }

  Object put(int size, Optional<WriteCondition> condition) throws Exception {
    NewObject object =
        new NewObject(Headers.of("Content-Type", "a/b", COLOR, "red"), Optional.empty());
    return layers.objects().write(CALLER, path, object.onlyIf(condition), Body.of(content(size)));
  }

  Object put(int size) throws Exception {
    return put(size, Optional.empty());
  }

  Object post(String color) throws Exception {
    return layers.objects().updateMetadata(CALLER, path, Headers.of(COLOR, color));
  }

  Object tag() throws Exception {
    return layers.tags().replace(CALLER, path, Optional.empty(), Tags.parse("a=b"));
  }

  Encrypter.Result encrypt() throws Exception {
    return layers
        .encrypter()
        .encrypt(path, VersionId.NULL, new Encrypter.Work(budget, true, size -> {}));
  }

  void losesTo(Callable<?> change) {
    keys.between.add(change);
    assertThatThrownBy(this::encrypt).hasMessageContaining("changed");
  }

  Found shows(int size, String color) throws Exception {
    Found found = layers.objects().read(CALLER, path, Reading.content());
    assertThat(new BlockingBody(found.body()).readAll(size)).isEqualTo(content(size));
    assertThat(found.head().etag()).isEqualTo(Md5.hex(content(size)));
    assertThat(found.attributes().get(COLOR)).isEqualTo(color);
    return found;
  }

  Response ask(int device, BackendRequest request) throws Exception {
    Response response = cluster.client().send(devices.node(device), 0, request).response().get();
    UnwantedBody.discard(response.body());
    return response;
  }

  Headers stored(int device) throws Exception {
    return ask(
            device,
            BackendRequest.read(false, Selection.ALL.encode(Timestamp.ZERO, true), path, 0, "tx"))
        .headers();
  }

  int send(int device, DeviceCommand command, int size) throws Exception {
    return ask(
            device,
            BackendRequest.of(command.at(Timestamp.of(CALLER.at())), path, 0, "tx")
                .withBody(() -> Body.of(content(size))))
        .status();
  }

  /// Two devices show the object, and only one of them takes the rewrite.
  void rewriteOnly(int taker, int witness) {
    without(3 - taker - witness);
    keys.between.add(() -> devices.away.add(witness));
    assertThatThrownBy(this::encrypt).isInstanceOf(Failure.class);
  }
}
