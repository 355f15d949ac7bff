package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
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
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.Selection;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.ObjectLayers;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.object.Coding;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectConfig;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Objects.Stored;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.scope.ScopeKey;
import org.martlet.storageservice.scope.ScopeKeyId;
import org.martlet.storageservice.scope.ScopeKeys;

/// The proxy's layers over real devices.
@Isolated // All its classes share the field for the devices.
abstract class LayersCase {
  static final int LARGEST = 200_000;
  static ObjectDevices devices;
  final World world = new World();
  ObjectConfig config = ObjectConfig.defaults();
  final SharedMemory heap = new SharedMemory(64 << 20);
  StorageCluster cluster;
  ObjectLayers layers;
  ObjectPath path;

  /// One container, and one key.
  static final class World extends AllExist implements ScopeKeys {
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

  ObjectLayers layers(ScopeKeys keys) {
    return ObjectLayers.over(
        cluster,
        cluster::read,
        new ObjectAccess(world),
        new TimestampSource(InstantSource.system()),
        config,
        new ByteSize(LARGEST),
        100,
        heap,
        keys,
        coding());
  }

  Coding coding() {
    return Coding.none(cluster, new ObjectAccess(world));
  }

  List<String> responses(String etag) throws Exception {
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

  static NewObject object(String... attributes) {
    return new NewObject(Headers.of(attributes).set("Content-Type", "a/b"), Optional.empty());
  }

  static Reading reading(Headers request) {
    return Reading.content()
        .with(Selection.of(Optional.empty(), RangeRequest.in(request), Conditions.in(request)));
  }

  Stored write(NewObject object, Body body) throws InterruptedException {
    return layers.objects().write(caller(), path, object, body);
  }

  void post(Headers metadata) throws InterruptedException {
    layers.objects().updateMetadata(caller(), path, metadata);
  }

  Found read(Reading how) throws InterruptedException {
    return layers.objects().read(caller(), path, how);
  }

  static Caller caller() {
    return new ClusterCaller(UUID.randomUUID().toString(), Instant.now());
  }

  static byte[] bytes(Found found) throws HttpFault {
    return new BlockingBody(found.body()).readAll(1 << 20);
  }

  static Body chunked(byte[] bytes) {
    Body pieces = Bodies.sliced(bytes, () -> {});
    return Bodies.pulling(-1, pieces::next, pieces::close);
  }

  static byte[] content(int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return bytes;
  }

  static void fails(Failure.Kind kind, ThrowingCallable operation) {
    assertThatThrownBy(operation)
        .isInstanceOfSatisfying(
            Failure.class, failure -> assertThat(failure.kind()).isEqualTo(kind));
  }
}
