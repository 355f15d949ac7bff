package org.martlet.clusterclient.backend;

import com.google.common.base.Ticker;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.martlet.clusterclient.quorum.WriteQuorum;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.Standing;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;

/// Devices that keep objects and their promises, over a network that loses and delays what is sent
/// and what is answered. Replicas bring each other up to date now and then; a device may be wiped,
/// and the ring may put another one in the place of a primary.
///
/// Everything happens under one lock, so each device's answer is one moment of the history.
public final class RegisterDevices implements HttpClient {
  /// The only metadata that they store.
  public static final String NOTE = "X-Object-Meta-Note";

  /// The object of tests that need only one.
  private static final ObjectHash OBJECT =
      RegisterDevice.HASHER.hash(ObjectPath.object("a", "c", "o"));

  private static final int DEVICES = 5;
  private static final int REPLICAS = 3;

  /// Messages of all writers during which a device cannot be wiped and filled again: that takes
  /// longer than any write.
  private static final int MESSAGES_WITHOUT_REFILL = 300;

  private final Random random;
  private final int faultsInHundred;
  private final Runnable onTheWay;
  private final LongSupplier nanos;
  private final Map<String, RegisterDevice> devices = new TreeMap<>();
  private final List<Runnable> late = new ArrayList<>();
  private final SetMultimap<String, String> versions = HashMultimap.create();
  private final RingHolder devicesRing;
  private int[] primaries = {0, 1, 2};
  private int version = 1;
  private int messages;
  private int wipedAt = -MESSAGES_WITHOUT_REFILL;
  private boolean repairs = true;
  private String away = "";

  /// @param faultsInHundred messages that are lost or late
  /// @param onTheWay called for each message before it arrives
  public RegisterDevices(long seed, int faultsInHundred, Runnable onTheWay) {
    this(seed, faultsInHundred, onTheWay, () -> 0);
  }

  /// Devices behind a [SimulatedNetwork].
  public RegisterDevices(long seed, Timeline time) {
    this(seed, 0, () -> {}, time::nanos);
  }

  private RegisterDevices(long seed, int faultsInHundred, Runnable onTheWay, LongSupplier nanos) {
    this.nanos = nanos;
    this.random = new Random(seed);
    this.onTheWay = onTheWay;
    this.faultsInHundred = faultsInHundred;
    for (int i = 0; i < DEVICES; i++) {
      devices.put("d" + i, new RegisterDevice(nanos, -Duration.ofHours(1).toNanos()));
    }
    this.devicesRing = new RingHolder(ring());
  }

  private RegisterDevice blank() {
    return new RegisterDevice(nanos, nanos.getAsLong());
  }

  private Ring ring() {
    List<RingDevice> all = new ArrayList<>();
    for (int i = 0; i < DEVICES; i++) {
      all.add(RingDevice.of(new DeviceId(i), 1, i, "10.0.0." + i, 6200, "d" + i, 1));
    }
    int[][] rows = new int[REPLICAS][1];
    for (int row = 0; row < REPLICAS; row++) {
      rows[row][0] = primaries[row];
    }
    return Ring.of(0, all, rows, version);
  }

  /// A proxy's view of them.
  ///
  /// @param holder the rings that it knows
  public StorageCluster cluster(RingHolder holder) {
    return cluster(this, holder, (witness, policy, hash) -> repair(witness.device().device()));
  }

  /// A proxy's view of devices that somebody plays.
  static StorageCluster cluster(HttpClient devices, RingHolder holder, MissedCopies missed) {
    InstantSource clock = () -> Instant.ofEpochSecond(1000);
    BackendConfig config =
        new BackendConfig(
            Duration.ofSeconds(1),
            Duration.ofSeconds(5),
            Duration.ofMillis(1),
            1_000_000,
            Duration.ofSeconds(60),
            WriteQuorum.MAJORITY,
            2);
    ErrorLimiter limiter = new ErrorLimiter(1_000_000, config.errorInterval(), clock);
    return cluster(
        new BackendClient(
            devices, BackendSignature.none(clock), limiter, config, WaitClock.system()),
        holder,
        new WithoutMajority(StoragePolicies.single(Consistency.AVAILABLE), clock),
        new ReadOrder(Ticker.systemTicker(), () -> new Random(1)),
        missed);
  }

  static StorageCluster cluster(
      BackendClient client,
      RingHolder holder,
      WithoutMajority withoutMajority,
      ReadOrder order,
      MissedCopies missed) {
    return new StorageCluster(
        new ClusterRings(holder, holder, Map.of(0, holder)),
        RegisterDevice.HASHER,
        client,
        withoutMajority,
        order,
        missed,
        () -> Timestamp.ZERO);
  }

  /// The rings as a proxy has them that begins now.
  public synchronized RingHolder holder() {
    RingHolder holder = new RingHolder(devicesRing.previous().isEmpty() ? ring() : old());
    holder.replace(ring());
    return holder;
  }

  private Ring old() {
    return devicesRing.previous().getFirst();
  }

  /// Only one primary has something, another has nothing, the third promises nothing; and nobody
  /// brings anything to anybody.
  public synchronized void keepOnOne(String content) {
    devices
        .get("d0")
        .merge(OBJECT, RegisterState.written(Timestamp.ofTicks(1), Optional.of(content), ""));
    devices.get("d2").knowsAll = false;
    repairs = false;
  }

  /// From now on, one primary gets no message and no repair.
  public synchronized void takeOneAway() {
    away = any();
  }

  /// A device brings the others what it has.
  synchronized void repair(String name) {
    for (int primary : primaries) {
      if (repairs && !away.equals("d" + primary) && happens(50)) {
        devices.get("d" + primary).merge(devices.get(name));
      }
    }
  }

  /// Something that happens between requests.
  ///
  /// @param holders the proxies' rings, which hear of a new one one after the other
  public synchronized void meanwhile(List<RingHolder> holders) {
    switch (random.nextInt(12)) {
      case 0 -> wipe();
      case 1, 2, 3 -> change(holders);
      case 4 -> {
        if (messages - wipedAt >= MESSAGES_WITHOUT_REFILL) {
          if (devicesRing.previous().isEmpty()) {
            fill();
          } else {
            settle(holders);
          }
        }
      }
      case 5, 6 -> replicate();
      default -> deliver();
    }
  }

  /// A device loses what it has in memory.
  synchronized void restart(String name) {
    devices.get(name).restart();
  }

  /// One of the primaries.
  public synchronized String any() {
    return "d" + primaries[random.nextInt(REPLICAS)];
  }

  /// One primary brings another what it has.
  public synchronized void replicate() {
    devices.get(any()).merge(devices.get(any()));
  }

  /// Whether no device is being filled, and no data moves.
  public synchronized boolean isAtRest() {
    return devicesRing.previous().isEmpty()
        && Arrays.stream(primaries).allMatch(i -> devices.get("d" + i).knowsAll);
  }

  /// One at a time, and only where the others have all: else nobody could know what was lost.
  public synchronized void wipe() {
    if (isAtRest()) {
      RegisterDevice empty = blank();
      empty.knowsAll = false;
      devices.put(any(), empty);
      wipedAt = messages;
    }
  }

  /// A device that was wiped has everything that the other primaries have, and votes again. The
  /// others learn nothing.
  public synchronized void fill() {
    for (int primary : primaries) {
      RegisterDevice device = devices.get("d" + primary);
      if (!device.knowsAll) {
        Arrays.stream(primaries).forEach(other -> device.merge(devices.get("d" + other)));
        device.knowsAll = true;
      }
    }
  }

  /// The proxies hear of a new ring one after the other.
  private void change(List<RingHolder> holders) {
    if (isAtRest() && random.nextInt(DEVICES) >= REPLICAS) {
      changeRing();
      for (RingHolder holder : holders) {
        late.add(() -> holder.replace(ring()));
      }
    }
  }

  /// Another device takes the place of a primary; its data is on its way from now on.
  public synchronized Ring changeRing() {
    String other = others().get(random.nextInt(DEVICES - REPLICAS));
    primaries = primaries.clone();
    primaries[random.nextInt(REPLICAS)] = Integer.parseInt(other.substring(1));
    version++;
    devicesRing.replace(ring());
    return devicesRing.current();
  }

  /// All that was on its way has come: every server, and then every proxy, forgets the old ring.
  private void settle(List<RingHolder> holders) {
    RegisterDevice all = blank();
    devices.values().forEach(all::merge);
    for (int primary : primaries) {
      devices.get("d" + primary).merge(all);
      devices.get("d" + primary).knowsAll = true;
    }
    if (!devicesRing.previous().isEmpty()) {
      forgetOldRing();
      for (RingHolder holder : holders) {
        holder.replace(ring());
        holder.settled(holder.previous());
      }
    }
  }

  /// Devices that are no primaries bring what they have to all that are.
  public synchronized void handOver() {
    for (int primary : primaries) {
      others().forEach(other -> devices.get("d" + primary).merge(devices.get(other)));
    }
  }

  /// The servers do. Those that are no primaries drop what they have.
  public synchronized void forgetOldRing() {
    devicesRing.settled(devicesRing.previous());
    others().forEach(other -> devices.put(other, blank()));
  }

  private List<String> others() {
    return devices.keySet().stream().filter(name -> !isIn(devicesRing.current(), name)).toList();
  }

  private void deliver() {
    if (!late.isEmpty()) {
      late.remove(random.nextInt(late.size())).run();
    }
  }

  /// What one of them has, as somebody finds it who reads without asking the others.
  public synchronized Optional<String> look(Random by) {
    return devices.get("d" + primaries[by.nextInt(REPLICAS)]).state(OBJECT).content();
  }

  /// Lets everything arrive and all replicas agree.
  ///
  /// @return what is there then
  public synchronized Optional<String> end(List<RingHolder> holders) {
    while (!late.isEmpty()) {
      deliver();
    }
    settle(holders);
    return devices.get("d" + primaries[0]).state(OBJECT).content();
  }

  private boolean happens(int inHundred) {
    return random.nextInt(100) < inHundred;
  }

  @Override
  public Call send(Endpoint to, Request request, Timeouts timeouts) {
    onTheWay.run();
    return arrive(request);
  }

  private synchronized Call arrive(Request request) {
    messages++;
    CompletableFuture<Response> answer = new CompletableFuture<>();
    String name = addressee(request);
    byte[] body = Bodies.readAll(request.body(), 1 << 10).join();
    if (name.equals(away)) {
      answer.completeExceptionally(new HttpFault(HttpFault.Kind.TIMEOUT, "away"));
      return new Sent(answer);
    }
    if (happens(faultsInHundred)) {
      if (random.nextBoolean()) {
        late.add(() -> answer(name, request, body));
      }
      answer.completeExceptionally(new HttpFault(HttpFault.Kind.TIMEOUT, "lost"));
      return new Sent(answer);
    }
    Response response = answer(name, request, body);
    if (happens(faultsInHundred)) {
      answer.completeExceptionally(new HttpFault(HttpFault.Kind.TIMEOUT, "the answer is lost"));
    } else {
      answer.complete(response);
    }
    return new Sent(answer);
  }

  private record Sent(CompletableFuture<Response> response) implements Call {
    @Override
    public void abort() {}
  }

  /// The device that a request is for.
  public static String addressee(Request request) {
    return request.rawPath().split("/", 3)[1];
  }

  /// What a device answers if the request arrives now.
  public synchronized Response answer(String name, Request request, byte[] body) {
    Response response = devices.get(name).answer(request, body, standing(name));
    Headers headers = request.headers();
    if (List.of("PUT", "DELETE").contains(request.method())
        && "true".equals(headers.get(BackendHeaders.VERSIONED))
        && List.of(201, 204, 404).contains(response.status())) {
      versions.put(headers.get(BackendHeaders.TRANSACTION), headers.get(BackendHeaders.TIMESTAMP));
    }
    return response;
  }

  /// The requests that have added more than one version, with the ids of these versions.
  public synchronized Map<String, Collection<String>> storedTwice() {
    return Maps.filterValues(versions.asMap(), ids -> ids.size() > 1);
  }

  /// What a device answers to the head of an upload; empty means consent.
  public synchronized Optional<Response> beforeBody(String name, Request request) {
    return devices.get(name).beforeBody(request, standing(name));
  }

  private Standing standing(String name) {
    boolean wasPrimary = devicesRing.previous().stream().anyMatch(ring -> isIn(ring, name));
    if (!isIn(devicesRing.current(), name) && !wasPrimary) {
      return Standing.LEFT;
    }
    if (!devices.get(name).knowsAll) {
      return Standing.FILLING;
    }
    return devicesRing.previous().isEmpty() || wasPrimary ? Standing.VOTER : Standing.NEWCOMER;
  }

  private static boolean isIn(Ring ring, String name) {
    return ring.primaries(ring.partition(new ObjectHash(0, 0))).stream()
        .anyMatch(one -> one.device().equals(name));
  }

  @Override
  public Upload open(Endpoint to, Request request, Timeouts timeouts) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void close() {}
}
