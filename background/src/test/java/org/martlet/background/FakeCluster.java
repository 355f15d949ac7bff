package org.martlet.background;

import com.google.common.base.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Transport;
import org.martlet.clusterclient.backend.AnsweringClient;
import org.martlet.clusterclient.backend.BackendClient;
import org.martlet.clusterclient.backend.BackendConfig;
import org.martlet.clusterclient.backend.ClusterRings;
import org.martlet.clusterclient.backend.ErrorLimiter;
import org.martlet.clusterclient.backend.ReadOrder;
import org.martlet.clusterclient.backend.ReadProofs;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.backend.WaitClock;
import org.martlet.clusterclient.backend.WithoutMajority;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PathHasher;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.Leases;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.runtime.LoopTimer;
import org.martlet.common.runtime.Timing;

/// Devices in memory that follow the object server's rules, and the container row that their
/// changes lead to. Services ask them from several threads at once.
///
/// They ignore intents. They know no votes and no read repair:
/// `ServiceCase` in `launcher` has real devices for that.
public final class FakeCluster implements Transport {
  static final int DEVICES = 5;
  private static final int PART_POWER = 10;
  private static final Duration RECLAIM_AGE = Duration.ofDays(7);

  /// Something that happens before a request is carried out.
  public interface Before {
    void request(RingDevice device, Request request) throws ReplicaFault;
  }

  final PathHasher hasher = new PathHasher("test", "");
  final FakeRows rows = new FakeRows();
  public final List<String> log = new CopyOnWriteArrayList<>();
  public final Set<Integer> down = new HashSet<>();
  final Ring ring;
  public Before before = (device, request) -> {};

  private final AtomicLong nanos = new AtomicLong();
  private final Map<String, FakeObject> objects = new TreeMap<>();

  public FakeCluster() {
    List<RingDevice> devices = new ArrayList<>();
    for (int id = 0; id < DEVICES; id++) {
      devices.add(RingDevice.of(new DeviceId(id), 1, id, "10.0.0." + id, 6200, "d" + id, 1));
    }
    ring = Ring.of(PART_POWER, devices, new int[][] {row(0), row(1), row(2)}, 1);
  }

  /// Everything is on the first three devices; the last partition makes the others handoffs.
  private static int[] row(int device) {
    int[] row = new int[1 << PART_POWER];
    Arrays.fill(row, device);
    row[row.length - 1] = Math.min(device + 2, DEVICES - 1);
    return row;
  }

  /// How a version is called here: an object beside the others.
  public static String nameOf(String object, String version) {
    return version.equals("null") ? object : object + "\n" + version;
  }

  public Backends backends() {
    return backends(this);
  }

  public Backends backends(Transport transport) {
    RingHolder here = new RingHolder(ring);
    InstantSource clock = InstantSource.fixed(Instant.EPOCH.plus(RECLAIM_AGE));
    BackendClient client =
        new BackendClient(
            new AnsweringClient((to, request) -> answer(transport, to, request)),
            BackendSignature.none(clock),
            new ErrorLimiter(Integer.MAX_VALUE, Duration.ofMinutes(1), clock),
            BackendConfig.defaults(),
            new Hurried());
    StorageCluster cluster =
        new StorageCluster(
            new ClusterRings(here, here, Map.of(0, here, 1, here)),
            hasher,
            client,
            new WithoutMajority(StoragePolicies.single(Consistency.AVAILABLE), clock),
            new ReadOrder(new Leaps().ticker(), () -> new Random(1)),
            (witness, policy, hash) -> {},
            () -> Timestamp.ZERO);
    return new Backends(
        transport, cluster, new Budget(0, 0, () -> 1, clock, wait -> {}), new Leaps());
  }

  /// Lets all leases end, as a change of settings does before it is acknowledged.
  public void endLeases() {
    nanos.addAndGet(Leases.TERM.toNanos());
  }

  /// Leaves out the pauses between two looks at replicas that differ.
  private static final class Hurried implements WaitClock {
    @Override
    public long nanos() {
      return System.nanoTime();
    }

    @Override
    public void sleep(Semaphore wake, long nanos) throws InterruptedException {
      wake.tryAcquire(nanos < 10_000_000 ? 0 : nanos, TimeUnit.NANOSECONDS);
    }
  }

  private final class Leaps implements Timing {
    @Override
    public Instant instant() {
      return Instant.EPOCH;
    }

    @Override
    public Ticker ticker() {
      return new Ticker() {
        @Override
        public long read() {
          return nanos.get();
        }
      };
    }

    @Override
    public void sleep(Duration time) {
      nanos.addAndGet(time.toNanos());
    }

    @Override
    public LoopTimer timer(String loop) {
      throw new UnsupportedOperationException();
    }
  }

  private CompletableFuture<Response> answer(Transport transport, Endpoint to, Request request) {
    RingDevice device =
        ring.devices().stream().filter(one -> one.ip().equals(to.host())).findFirst().orElseThrow();
    try {
      return CompletableFuture.completedFuture(
          ReadProofs.added(request, transport.send(device, request)));
    } catch (ReplicaFault e) {
      return CompletableFuture.failedFuture(new HttpFault(HttpFault.Kind.CONNECT, e.getMessage()));
    }
  }

  public <S> LocalDevice<S> local(int device, S source) {
    return new LocalDevice<>("d" + device, found -> found.id().value() == device, source);
  }

  /// The object on a device; made if it is not there.
  public FakeObject on(int device, int policy, ObjectPath path) {
    return objects.computeIfAbsent(key("d" + device, policy, path), key -> new FakeObject());
  }

  public Optional<FakeObject> find(int device, int policy, ObjectPath path) {
    return Optional.ofNullable(objects.get(key("d" + device, policy, path)));
  }

  /// Lets devices say that a client has made the object's version current again.
  public void makeCurrent(List<Integer> devices, int policy, ObjectPath path, Timestamp at) {
    for (int device : devices) {
      find(device, policy, path).orElseThrow().headers.put("X-Backend-Made-Current", at.internal());
    }
  }

  public boolean isLive(int device, int policy, ObjectPath path) {
    return find(device, policy, path).filter(FakeObject::isLive).isPresent();
  }

  private static String key(String device, int policy, ObjectPath path) {
    return device + "/" + policy + path;
  }

  /// Lets every primary and handoff that has something take over the newest; what replication does.
  /// The container hears of what was new to a primary, since all changes here are young.
  public void replicate(int policy, ObjectPath path) {
    FakeObject joined = new FakeObject();
    for (int device = 0; device < DEVICES; device++) {
      find(device, policy, path).ifPresent(joined::merge);
    }
    if (joined.newest().equals(Timestamp.ZERO)) {
      return;
    }
    for (int device = 0; device < 3; device++) {
      FakeObject here = on(device, policy, path);
      boolean isNews = joined.data.isAfter(here.data) || joined.metadata.isAfter(here.metadata);
      here.merge(joined);
      if (isNews) {
        rows.tell(path, FakeRows.of(path, policy, here));
      }
    }
    for (int device = 3; device < DEVICES; device++) {
      objects.remove(key("d" + device, policy, path));
    }
  }

  public void put(List<Integer> devices, int policy, ObjectPath path, Timestamp at, long deleteAt) {
    Headers headers =
        Backends.ofPolicy(policy)
            .set("X-Timestamp", at.internal())
            .set("Content-Type", "text/plain")
            .set("X-Backend-Etag", etagOf(at))
            .set("X-Backend-Crc32c", "00000000");
    if (deleteAt > 0) {
      headers.set("X-Delete-At", deleteAt);
    }
    devices.forEach(device -> change(device, "PUT", path, policy, headers, at.toString()));
  }

  /// The ETag of the body that was written at a time.
  static String etagOf(Timestamp at) {
    return "%016x%016x".formatted(at.ticks(), at.offset());
  }

  void post(List<Integer> devices, int policy, ObjectPath path, Timestamp at, long deleteAt) {
    Headers headers = Backends.ofPolicy(policy).set("X-Timestamp", at.internal());
    if (deleteAt > 0) {
      headers.set("X-Delete-At", deleteAt);
    }
    devices.forEach(device -> change(device, "POST", path, policy, headers, ""));
  }

  public void delete(List<Integer> devices, int policy, ObjectPath path, Timestamp at) {
    Headers headers = Backends.ofPolicy(policy).set("X-Timestamp", at.internal());
    devices.forEach(device -> change(device, "DELETE", path, policy, headers, ""));
  }

  /// Leaves a delete marker.
  public void mark(List<Integer> devices, int policy, ObjectPath path, Timestamp at) {
    Headers headers =
        Backends.ofPolicy(policy)
            .set("X-Timestamp", at.internal())
            .set("X-Backend-Versioned", "true");
    devices.forEach(device -> change(device, "DELETE", path, policy, headers, ""));
  }

  private void change(
      int device, String method, ObjectPath path, int policy, Headers headers, String body) {
    apply("d" + device, method, path, policy, headers, body.getBytes());
  }

  @Override
  public Response send(RingDevice device, Request request) throws ReplicaFault {
    before.request(device, request);
    if (down.contains(device.id().value())) {
      request.body().close();
      throw new ReplicaFault(ReplicaFault.Kind.UNREACHABLE, device.device() + " is down");
    }
    if (request.headers().contains(BackendHeaders.CLAIM)) {
      return Response.empty(202);
    }
    String[] parts = request.rawPath().split("/", 6);
    int policy = Integer.parseInt(request.headers().getOr("X-Backend-Storage-Policy-Index", "0"));
    ObjectPath path =
        ObjectPath.object(
            String.valueOf(PercentCoding.decode(parts[3])),
            String.valueOf(PercentCoding.decode(parts[4])),
            nameOf(
                String.valueOf(PercentCoding.decode(parts[5])),
                request.headers().getOr("X-Backend-Object-Version", "null")));
    log.add(device.device() + " " + request.method() + " " + policy + path);
    try {
      byte[] body = new BlockingBody(request.body()).readAll(1 << 20);
      return apply(device.device(), request.method(), path, policy, request.headers(), body);
    } catch (IOException e) {
      throw new ReplicaFault(ReplicaFault.Kind.UNREACHABLE, "the body broke off", e);
    }
  }

  private synchronized Response apply(
      String device, String method, ObjectPath path, int policy, Headers headers, byte[] body) {
    FakeObject object = objects.get(key(device, policy, path));
    boolean read = method.equals("HEAD") || method.equals("GET");
    if (read || method.equals("POST")) {
      if (object == null) {
        return Response.empty(404);
      }
      if (!object.isLive()) {
        return Response.empty(404, deleted(object));
      }
      return read ? object.answer(method.equals("GET"), headers) : post(object, headers);
    }
    Timestamp at = Timestamp.parse(clock(headers));
    FakeObject here = objects.computeIfAbsent(key(device, policy, path), key -> new FakeObject());
    if (!at.isAfter(here.data)) {
      return Response.empty(409, stored(here.data));
    }
    boolean wasLive = here.isLive();
    FakeObject change = new FakeObject();
    change.data = at;
    change.typed = at;
    change.metadata = at;
    change.deleted = method.equals("DELETE");
    change.marker = change.deleted && headers.contains("X-Backend-Versioned");
    if (!change.deleted) {
      change.etag = headers.getOr("X-Backend-Etag", "");
      change.type = headers.getOr("Content-Type", "");
      change.body = body;
      change.headers = kept(headers);
    }
    here.merge(change);
    if (headers.get("X-Backend-No-Listing-Update") == null) {
      rows.tell(path, FakeRows.of(path, policy, here));
    }
    return Response.empty(change.deleted ? (wasLive ? 204 : 404) : 201, stored(here.newest()));
  }

  private static String clock(Headers change) {
    return change.getOr("X-Timestamp", "");
  }

  private static Response post(FakeObject object, Headers headers) {
    FakeObject change = new FakeObject();
    change.metadata = Timestamp.parse(clock(headers));
    change.headers = kept(headers);
    if (!change.metadata.isAfter(object.metadata)) {
      return Response.empty(409, stored(object.newest()));
    }
    object.merge(change);
    return Response.empty(202);
  }

  private static TreeMap<String, String> kept(Headers headers) {
    TreeMap<String, String> kept = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.forEach(
        (name, value) -> {
          if (name.startsWith("X-Object-")
              || name.startsWith("X-Backend-Register-")
              || name.equalsIgnoreCase(Attributes.CRYPTO)
              || name.equals("X-Delete-At")) {
            kept.put(name, value);
          }
        });
    return kept;
  }

  private static Headers deleted(FakeObject object) {
    Headers headers =
        stored(object.newest()).set("X-Backend-Data-Timestamp", object.data.internal());
    return object.marker ? headers.set("X-Backend-Delete-Marker", "true") : headers;
  }

  private static Headers stored(Timestamp at) {
    return Headers.of("X-Backend-Timestamp", at.internal());
  }
}
