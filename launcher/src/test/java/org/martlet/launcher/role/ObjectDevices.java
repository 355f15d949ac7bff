package org.martlet.launcher.role;

import com.google.common.base.Ticker;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.martlet.clusterclient.backend.BackendConfig;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.ClusterRings;
import org.martlet.clusterclient.backend.ClusterView;
import org.martlet.clusterclient.backend.ErrorLimiter;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.quorum.WriteQuorum;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.device.RejoinRule;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.disk.SpaceMarks;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.http.client.HttpClientConfig;
import org.martlet.common.http.client.NettyHttpClient;
import org.martlet.common.http.server.HttpServer;
import org.martlet.common.http.server.HttpServerConfig;
import org.martlet.common.http.wire.BufferPool;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.http.wire.TestLoops;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.kv.KeyValueEngine;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.PathHasher;
import org.martlet.common.ownrows.OwnListings;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.ErasureTimes;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.runtime.LoopTimer;
import org.martlet.objectserver.outbox.ContainerNode;
import org.martlet.objectserver.outbox.OutboxConfig;
import org.martlet.objectserver.server.ObjectClusterView;
import org.martlet.objectserver.server.ObjectServer;
import org.martlet.objectserver.server.ObjectServerEnvironment;
import org.martlet.objectserver.server.RequestLimits;
import org.martlet.objectserver.server.device.BodyBudget;
import org.martlet.objectserver.server.device.BufferedBodies;
import org.martlet.objectserver.server.device.ObjectRings;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.martlet.objectserver.store.StoreEnvironment;
import org.martlet.objectserver.store.engine.LogDeviceStore;

/// An object server with four real devices, `d0` to `d3`, and no replicator. All objects have the
/// same primaries.
final class ObjectDevices implements AutoCloseable {
  private static final int DEVICES = 4;
  private static final int PART_POWER = 14;
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final InstantSource CLOCK = InstantSource.system();
  private static final PathHasher HASHER = new PathHasher("", "test");

  /// The devices that answer 507.
  final Set<Integer> away = ConcurrentHashMap.newKeySet();

  /// The devices that read the body of their next request, store nothing, and answer 500.
  final Set<Integer> failsAtTheEnd = ConcurrentHashMap.newKeySet();

  /// Sees the method and target of each request, and says whether it gets a 503.
  volatile Predicate<String> refuses = request -> false;

  /// The method and the last word of each request between replicas.
  final List<String> replication = new CopyOnWriteArrayList<>();

  /// The devices that were told of a repair.
  final List<String> hints = new CopyOnWriteArrayList<>();

  /// What happens once between a device's next answer and its arrival.
  final Map<Integer, Callable<?>> afterAnswer = new ConcurrentHashMap<>();

  /// What becomes of the responses to GETs of whole objects, which then have no sums of blocks.
  volatile Optional<UnaryOperator<Response>> onItsWay = Optional.empty();

  private final BackendSignature signature =
      BackendSignature.with("a secret of a cluster".getBytes(StandardCharsets.UTF_8), CLOCK);
  private final EventLoops loops = TestLoops.start(2);
  private final HttpClient client = new NettyHttpClient(loops, HttpClientConfig.DEFAULT);
  private final KeyValueEngine databases =
      new KeyValueEngine(new KeyValueConfig(ByteSize.ofMiB(16), ByteSize.ofMiB(8), 2, 64));
  private final ObjectServer server;
  private final HttpServer http;
  private volatile RingHolder rings;

  ObjectDevices(Path root) throws IOException {
    Map<String, DeviceStore> stores = new TreeMap<>();
    for (int i = 0; i < DEVICES; i++) {
      stores.put("d" + i, open(Files.createDirectory(root.resolve("d" + i))));
    }
    server =
        new ObjectServer(
            RequestLimits.DEFAULT,
            OutboxConfig.DEFAULT,
            RejoinRule.DEFAULT,
            new ObjectClusterView(
                HASHER,
                policies(Consistency.STRONG),
                signature,
                container -> List.of(listings()),
                new Roles(),
                ErasureTimes.DEFAULT,
                offers -> Map.of()),
            new ObjectServerEnvironment(
                client,
                new BodyBudget(ByteSize.ofMiB(32), 100, LONG),
                new BufferPool(loops, ByteSize.ofMiB(32).bytes()),
                BufferedBodies.Memory.of(loops, 0),
                CLOCK,
                new SecureRandom(),
                new SimpleMeterRegistry()),
            OwnListings.NONE);
    stores.forEach(server.devices()::serve);
    http = HttpServer.start(HttpServerConfig.on("127.0.0.1", 0), loops, this::handle);
    reset();
  }

  /// Records are in policy 0. Bodies of the class `COLD` are coded, those of `WARM` whole copies.
  static StoragePolicies policies(Consistency consistency) {
    return new StoragePolicies(
        List.of(
            StoragePolicies.single(consistency).byDefault(),
            new StoragePolicy(1, "cold", false, false)
                .withErasure(new Scheme(2, 1))
                .withStorageClass("COLD"),
            new StoragePolicy(2, "warm", false, false).withStorageClass("WARM")));
  }

  private DeviceStore open(Path device) throws IOException {
    RealDisk disk = new RealDisk();
    DeviceIdentity.create(disk, device, "c1", UUID.randomUUID());
    DeviceStoreConfig usual = DeviceStoreConfig.of(device);
    DeviceStore store =
        LogDeviceStore.open(
            new DeviceStoreConfig(
                device,
                ByteSize.ofKiB(64),
                usual.volumeLimit(),
                new SpaceMarks(0, 0),
                usual.queue(),
                usual.background(),
                usual.leafBits()),
            new StoreEnvironment(
                disk,
                databases,
                CLOCK,
                Ticker.systemTicker(),
                loop -> LoopTimer.system(),
                Thread.ofPlatform().daemon().factory(),
                new SecureRandom(),
                "c1",
                "cluster secret",
                RejoinRule.DEFAULT));
    store.caughtUp(0, CLOCK.instant());
    return store;
  }

  private ContainerNode listings() {
    return new ContainerNode(new Endpoint("127.0.0.1", http.port()), "listings");
  }

  private CompletableFuture<Response> handle(ServerRequest exchange) {
    String[] path = exchange.request().rawPath().split("/");
    if (path[1].equals("listings")) {
      return CompletableFuture.completedFuture(Response.empty(202));
    }
    int device = Integer.parseInt(path[1].substring(1));
    if (refuses.test(exchange.request().method() + " " + exchange.request().target())) {
      return CompletableFuture.completedFuture(Response.empty(503));
    }
    if (away.contains(device)) {
      return CompletableFuture.completedFuture(Response.empty(507));
    }
    if (failsAtTheEnd.remove(device)) {
      return Bodies.readAll(exchange.request().body(), 1 << 20)
          .thenApply(body -> Response.empty(500));
    }
    if (exchange.request().method().equals("UPDATE")) {
      Body stored = Body.of(UpdateBatch.encodeResults(List.of(201)));
      return CompletableFuture.completedFuture(new Response(200, new Headers(), stored));
    }
    if (path[2].equals("replication")) {
      replication.add(exchange.request().method() + " " + path[3]);
    }
    Optional<UnaryOperator<Response>> change = onItsWay;
    if (change.isPresent()
        && exchange.request().method().equals("GET")
        && path[2].matches("[0-9]+")
        && !exchange.request().headers().contains("Range")) {
      exchange.request().headers().remove(BackendHeaders.VERIFIES);
      return server.handle(exchange).thenApplyAsync(change.get(), Thread::startVirtualThread);
    }
    Callable<?> after = afterAnswer.remove(device);
    return after == null
        ? server.handle(exchange).thenApply(ObjectDevices::withoutRow)
        : server
            .handle(exchange)
            .thenApplyAsync(
                response -> {
                  new FutureTask<>(after).run();
                  return response;
                },
                Thread::startVirtualThread);
  }

  /// There are no listings that a proxy could bring the row to.
  private static Response withoutRow(Response response) {
    response.headers().remove(BackendHeaders.ROW);
    return response;
  }

  /// All devices answer, and `d0` to `d2` are the primaries.
  void reset() {
    away.clear();
    failsAtTheEnd.clear();
    refuses = request -> false;
    replication.clear();
    hints.clear();
    afterAnswer.clear();
    onItsWay = Optional.empty();
    place(0, 1, 2);
  }

  /// Sets the primaries, as if they had always been.
  void place(int... primaries) {
    rings = new RingHolder(ring(1, primaries));
  }

  /// Begins to move all data to these primaries.
  void move(int... primaries) {
    rings.replace(ring(2, primaries));
  }

  /// Ends the move: the earlier rings are forgotten.
  void settle() {
    rings.settled(rings.previous());
  }

  private Ring ring(long version, int... primaries) {
    int[][] rows = IntStream.of(primaries).mapToObj(ObjectDevices::row).toArray(int[][]::new);
    List<RingDevice> all = IntStream.range(0, DEVICES).mapToObj(this::device).toList();
    return Ring.of(PART_POWER, all, rows, version);
  }

  /// Only a device with a partition can be a handoff. No object of a test is in the last one.
  private static int[] row(int primary) {
    int[] row = new int[1 << PART_POWER];
    Arrays.fill(row, primary);
    row[row.length - 1] = (primary + 1) % DEVICES;
    return row;
  }

  private RingDevice device(int id) {
    return RingDevice.of(new DeviceId(id), 1, id, "127.0.0.1", http.port(), "d" + id, 1);
  }

  BackendNode node(int id) {
    return new BackendNode(device(id), new PartitionId(0), false);
  }

  /// The client of a proxy that has just started. It waits for every device.
  StorageCluster proxy(Consistency consistency) {
    return new ClusterView(
            new ClusterRings(rings, rings, Map.of(0, rings, 1, rings, 2, rings), Map.of(1, rings)),
            policies(consistency),
            HASHER,
            signature,
            Duration.ofDays(7))
        .client(
            client,
            new BackendConfig(LONG, LONG, LONG.multipliedBy(16), 10, LONG, WriteQuorum.MAJORITY, 2),
            new ErrorLimiter(10, LONG, CLOCK),
            (witness, policy, hash) -> hints.add(witness.device().device()),
            CLOCK);
  }

  private final class Roles implements ObjectRings {
    @Override
    public OptionalInt replica(int policy, ObjectHash hash, String device) {
      return has(rings.current(), device) ? OptionalInt.of(0) : OptionalInt.empty();
    }

    @Override
    public boolean isNewcomer(int policy, ObjectHash hash, String device) {
      return rings.previous().stream().anyMatch(ring -> !has(ring, device));
    }

    @Override
    public boolean isAtRest(int policy, ObjectHash hash, int primaries) {
      return rings.previous().isEmpty() && rings.current().rows() == primaries;
    }

    @Override
    public boolean wasPrimary(int policy, ObjectHash hash, String device) {
      return rings.previous().stream().anyMatch(ring -> has(ring, device));
    }

    private static boolean has(Ring ring, String device) {
      return ring.primaries(new PartitionId(0)).stream()
          .anyMatch(one -> one.device().equals(device));
    }
  }

  @Override
  public void close() {
    http.close();
    server.close();
    client.close();
    loops.close();
    databases.close();
  }
}
