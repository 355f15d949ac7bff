package org.martlet.clusterclient.backend;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.VersionStanding;
import org.martlet.common.protocol.VersionStanding.State;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;

/// Three devices that keep one version, its legal hold and the decision to remove it, over a
/// network that loses and delays what is sent and what is answered. Replicas bring each other up to
/// date now and then; one begins without the version.
///
/// It watches that no tombstone is there while somebody counts on the hold.
public final class LockDevices implements HttpClient {
  private static final int DEVICES = 3;

  private final Random random;
  private final int faultsInHundred;
  private final Runnable onTheWay;
  private final Map<String, Device> devices = new TreeMap<>();
  private final List<Runnable> late = new ArrayList<>();
  private boolean isHeld;
  private boolean isBroken;

  private record Register(Timestamp clock, String value) {
    private static final Register NONE = new Register(Timestamp.ZERO, "");

    Register or(Register other) {
      return other.clock.isAfter(clock) ? other : this;
    }
  }

  /// What a device has.
  private static final class Device {
    boolean isThere = true;
    Timestamp promised = Timestamp.ZERO;
    Timestamp gone = Timestamp.ZERO;
    Register hold = Register.NONE;
    Register decision = Register.NONE;

    boolean isGone() {
      return gone.isAfter(Timestamp.ZERO);
    }

    void merge(Device other) {
      isThere |= other.isThere;
      promised = Timestamp.max(promised, other.promised);
      gone = Timestamp.max(gone, other.gone);
      hold = hold.or(other.hold);
      decision = decision.or(other.decision);
    }
  }

  /// @param faultsInHundred messages that are lost or late
  /// @param onTheWay called for each message before it arrives
  public LockDevices(long seed, int faultsInHundred, Runnable onTheWay) {
    this.random = new Random(seed);
    this.faultsInHundred = faultsInHundred;
    this.onTheWay = onTheWay;
    for (int i = 0; i < DEVICES; i++) {
      devices.put("d" + i, new Device());
    }
    devices.get("d" + random.nextInt(DEVICES)).isThere = random.nextInt(4) > 0;
  }

  /// A proxy's view of them.
  public StorageCluster cluster() {
    List<RingDevice> all = new ArrayList<>();
    int[][] rows = new int[DEVICES][1];
    for (int i = 0; i < DEVICES; i++) {
      all.add(RingDevice.of(new DeviceId(i), 1, i, "10.0.0." + i, 6200, "d" + i, 1));
      rows[i][0] = i;
    }
    return RegisterDevices.cluster(
        this, new RingHolder(Ring.of(0, all, rows, 1)), (witness, policy, hash) -> {});
  }

  /// Somebody was told that the hold is there, or is about to end it.
  public synchronized void count(boolean onHold) {
    isHeld = onHold;
    watch();
  }

  private void watch() {
    isBroken |= isHeld && devices.values().stream().anyMatch(Device::isGone);
  }

  /// Something that happens between requests.
  public synchronized void meanwhile() {
    if (random.nextBoolean()) {
      devices.get(any()).merge(devices.get(any()));
    } else if (!late.isEmpty()) {
      late.remove(random.nextInt(late.size())).run();
    }
    watch();
  }

  private String any() {
    return "d" + random.nextInt(DEVICES);
  }

  /// Whether a tombstone was there while somebody counted on the hold.
  public synchronized boolean isBroken() {
    return isBroken;
  }

  @Override
  public Call send(Endpoint to, Request request, Timeouts timeouts) {
    onTheWay.run();
    return arrive(request);
  }

  private synchronized Call arrive(Request request) {
    CompletableFuture<Response> answer = new CompletableFuture<>();
    String name = request.rawPath().split("/", 3)[1];
    if (happens()) {
      if (random.nextBoolean()) {
        late.add(() -> answer(devices.get(name), request));
      }
      answer.completeExceptionally(new HttpFault(HttpFault.Kind.TIMEOUT, "lost"));
      return new Sent(answer);
    }
    Response response = answer(devices.get(name), request);
    watch();
    if (happens()) {
      answer.completeExceptionally(new HttpFault(HttpFault.Kind.TIMEOUT, "the answer is lost"));
    } else {
      answer.complete(response);
    }
    return new Sent(answer);
  }

  private boolean happens() {
    return random.nextInt(100) < faultsInHundred;
  }

  private record Sent(CompletableFuture<Response> response) implements Call {
    @Override
    public void abort() {}
  }

  /// As the object server does; see its `ClaimHandler` and `LockHandler`.
  private static Response answer(Device device, Request request) {
    Headers headers = request.headers();
    Timestamp at = Timestamp.parse(headers.getOr(BackendHeaders.TIMESTAMP, "0"));
    if (headers.contains(BackendHeaders.CLAIM)) {
      return claim(device, at);
    }
    if (device.isGone()) {
      return Response.empty(404, Headers.of(BackendHeaders.DATA_TIMESTAMP, device.gone.internal()));
    }
    if (!device.isThere) {
      return Response.empty(404);
    }
    boolean isLocked = device.hold.value.equals("ON");
    boolean isRemoval = headers.contains(BackendHeaders.REMOVAL);
    if (isLocked && isRemoval) {
      return Response.empty(403);
    }
    if (request.method().equals("DELETE")) {
      if (device.decision.value.isEmpty()) {
        return Response.empty(403);
      }
      device.gone = at;
      return Response.empty(204);
    }
    if (!device.promised.equals(at)) {
      return Response.empty(409);
    }
    device.decision = new Register(at, isRemoval ? "REMOVE" : "");
    if (!isRemoval) {
      device.hold =
          new Register(at, headers.getOr(BackendHeaders.REGISTER_PREFIX + "Legal-Hold", ""));
    }
    return Response.empty(202);
  }

  private static Response claim(Device device, Timestamp at) {
    Timestamp newest = Timestamp.max(device.promised, device.decision.clock);
    if (!at.isAfter(newest)) {
      return Response.empty(409, Headers.of(BackendHeaders.STORED_TIMESTAMP, newest.internal()));
    }
    device.promised = at;
    Headers told =
        Headers.of(
            BackendHeaders.DATA_TIMESTAMP,
            "0",
            BackendHeaders.REMOVAL,
            VersionStanding.absent().toString());
    if (device.isGone()) {
      told.set(BackendHeaders.REMOVAL, VersionStanding.gone().toString());
    } else if (device.isThere) {
      State state =
          !device.decision.value.isEmpty()
              ? State.REMOVING
              : device.hold.value.equals("ON") ? State.LOCKED : State.FREE;
      told.set(
          BackendHeaders.REMOVAL, new VersionStanding(device.decision.clock, state).toString());
    }
    return Response.empty(202, told);
  }

  @Override
  public Upload open(Endpoint to, Request request, Timeouts timeouts) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void close() {}
}
