package org.martlet.background.backend;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendConfig;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.ClusterView;
import org.martlet.clusterclient.backend.ErrorLimiter;
import org.martlet.clusterclient.backend.MissedCopies;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.object.Backoff;
import org.martlet.clusterclient.parts.ClusterLedgers;
import org.martlet.clusterclient.parts.Ledgers;
import org.martlet.common.budget.ServiceClient;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.QueueId;
import org.martlet.common.peer.BatchingClient;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.common.runtime.Timing;

/// The servers of a cluster for the services. All that they judge or delete by goes through its
/// [StorageCluster]: see [Majorities]. A request to one device only tells whose turn it is, or
/// gives a reason to wait.
///
/// - Bound: reads up to 8 MiB of an answer's body, and up to 4 KiB of an error's text.
/// - Threads: any that may block.
public final class Backends {
  private static final int MAX_ANSWER = 8 << 20;
  private static final int MAX_ERROR = 4096;

  private final Transport transport;
  private final StorageCluster cluster;
  private final Budget budget;
  private final Timing timing;
  private final Optional<Batches> batches;
  private final Function<ObjectPath, List<QueueId>> mirrors;

  /// @param prompt sends batches that wait for no budget
  /// @param direct sends no batches
  private record Batches(BatchingClient client, StorageCluster prompt, StorageCluster direct) {}

  /// @param budget pays for the requests of the cluster; the transport pays for its own
  public Backends(Transport transport, StorageCluster cluster, Budget budget, Timing timing) {
    this(transport, cluster, budget, timing, Optional.empty(), object -> List.of());
  }

  private Backends(
      Transport transport,
      StorageCluster cluster,
      Budget budget,
      Timing timing,
      Optional<Batches> batches,
      Function<ObjectPath, List<QueueId>> mirrors) {
    this.mirrors = mirrors;
    this.batches = batches;
    this.transport = transport;
    this.cluster = cluster;
    this.budget = budget;
    this.timing = timing;
  }

  /// The servers over HTTP. Replication finds the replicas that a change has missed.
  public static Backends over(ClusterView view, CallEnvironment wire, InstantSource clock) {
    return over(view, wire, BackendConfig.defaults().with(wire.timeouts()), clock);
  }

  private static Backends over(
      ClusterView view, CallEnvironment wire, BackendConfig config, InstantSource clock) {
    ErrorLimiter limiter = new ErrorLimiter(config.errorLimit(), config.errorInterval(), clock);
    MissedCopies ignored = (witness, policy, hash) -> {};
    return new Backends(
        new HttpTransport(wire),
        view.client(new ServiceClient(wire.client()), config, limiter, ignored, clock),
        wire.budget(),
        view.timing());
  }

  /// The same for a service that works on many objects at once: their requests to one server
  /// travel, and are paid for, as one.
  public static Backends batching(ClusterView view, CallEnvironment wire, InstantSource clock) {
    BatchingClient client =
        new BatchingClient(wire, Duration.ofHours(1), System::nanoTime, Thread::sleep);
    // Replicas get a change with different batches, and the last one must not count as late.
    BackendConfig config =
        BackendConfig.defaults().with(wire.timeouts()).withGrace(wire.timeouts().response());
    Backends through = over(view, client.environment(), config, clock);
    CallEnvironment onCredit =
        new CallEnvironment(
            wire.client(),
            wire.signature(),
            wire.timeouts(),
            wire.budget().onCredit(),
            wire.priority());
    BatchingClient prompt =
        new BatchingClient(onCredit, Duration.ofHours(1), System::nanoTime, Thread::sleep);
    Batches batches =
        new Batches(
            client,
            over(view, prompt.environment(), config, clock).cluster,
            over(view, wire, clock).cluster);
    return new Backends(
        through.transport,
        through.cluster,
        through.budget,
        view.timing(),
        Optional.of(batches),
        through.mirrors);
  }

  /// The same servers, where every change of an object leaves entries in these queues.
  public Backends mirrored(Function<ObjectPath, List<QueueId>> queues) {
    return new Backends(transport, cluster, budget, timing, batches, queues);
  }

  DeviceChange queued(Place object, DeviceChange change) {
    boolean isPart = UploadNames.containerOfParts(object.path()).isPresent();
    return change.withMirrors(isPart ? List.of() : mirrors.apply(object.path()));
  }

  boolean sendsBatches() {
    return batches.isPresent();
  }

  Timing timing() {
    return timing;
  }

  /// The cluster for requests that have a deadline.
  StorageCluster prompt() {
    return batches.map(Batches::prompt).orElse(cluster);
  }

  /// The cluster for requests that must not wait behind others.
  StorageCluster direct() {
    return batches.map(Batches::direct).orElse(cluster);
  }

  /// The indexes of all storage policies.
  public Set<Integer> policies() {
    return cluster.policies();
  }

  /// The budget of background work.
  public Budget budget() {
    return budget;
  }

  /// The cluster, for those who pay for each request with [#paid].
  public StorageCluster cluster() {
    return cluster;
  }

  /// The ledgers of multipart uploads.
  public Ledgers ledgers(InstantSource clock) {
    return new ClusterLedgers(cluster, new TimestampSource(clock), new Random(), new Backoff());
  }

  /// The cluster, once the budget allows so many requests.
  @CanIgnoreReturnValue
  public StorageCluster paid(int requests) throws ReplicaFault {
    for (int i = 0; i < requests; i++) {
      budget.takeRequest();
    }
    return cluster;
  }

  /// Where an account or a container belongs.
  public Place place(ObjectPath path) {
    return new Place(path, 0, cluster.place(path), Optional.empty());
  }

  /// Where an object belongs, with all its versions.
  ///
  /// @throws ReplicaFault if there is no such policy
  public Place place(ObjectPath object, int policy) throws ReplicaFault {
    if (!policies().contains(policy)) {
      throw new ReplicaFault(ReplicaFault.Kind.PROTOCOL, "there is no storage policy " + policy);
    }
    return new Place(object, policy, cluster.place(object, policy), Optional.empty());
  }

  /// The headers that select a storage policy.
  public static Headers ofPolicy(int policy) {
    return new Headers().set(BackendHeaders.POLICY_INDEX, policy);
  }

  /// Sends a request about an account or a container.
  ///
  /// @throws ReplicaFault also if the device is unavailable, or refuses the request
  public Reply ask(RingDevice device, Place place, String method, Headers headers)
      throws ReplicaFault {
    return ask(device, place, method, "", headers);
  }

  /// @param query as on the wire, empty for none
  /// @throws ReplicaFault also if the device is unavailable, or refuses the request
  public Reply ask(RingDevice device, Place place, String method, String query, Headers headers)
      throws ReplicaFault {
    return whole(device, open(device, place, method, query, headers));
  }

  /// The head of an object on a device, also if it has expired.
  ///
  /// @throws ReplicaFault also if the device is unavailable, or refuses the request
  public ObjectHead head(RingDevice device, Place object) throws ReplicaFault {
    Reply reply = ask(device, object, "HEAD", selection(object));
    if (!reply.isSuccess() && reply.status() != 404) {
      throw new ReplicaFault(
          ReplicaFault.Kind.PROTOCOL, name(device) + ": it answered " + reply.status());
    }
    return reply.head();
  }

  private static Headers selection(Place object) {
    Headers headers = ofPolicy(object.policy()).set(BackendHeaders.OPEN_EXPIRED, "true");
    object
        .version()
        .ifPresent(version -> headers.set(BackendHeaders.OBJECT_VERSION, version.toString()));
    return headers;
  }

  /// Asks one member of a placement, where a single replica is reason enough to keep something.
  ///
  /// @return a success or 404, whose body the caller reads or discards
  public BackendAnswer ask(Placement placement, BackendNode node, BackendRequest request)
      throws ReplicaFault {
    Headers headers = request.headers().copy().set(BackendHeaders.ALLOW_RESERVED_NAMES, "true");
    String subject = name(node.device()) + ": " + request.path();
    BackendAnswer answer;
    try {
      answer =
          BlockingHandlers.await(
              paid(1).members(placement).send(node, request.withHeaders(headers)));
    } catch (HttpFault e) {
      throw new ReplicaFault(ReplicaFault.Kind.STOPPED, subject + ": interrupted", e);
    }
    if (answer.isSuccess() || answer.status() == 404) {
      return answer;
    }
    answer.discard();
    throw new ReplicaFault(
        ReplicaFault.Kind.UNAVAILABLE, subject + ": the response is " + answer.status());
  }

  /// Asks a device what only other servers ask.
  ///
  /// @param what follows the device's name: a path and a query
  /// @throws ReplicaFault also if the device answers that it cannot, or that we may not
  public Reply askDevice(RingDevice device, String method, String what) throws ReplicaFault {
    String target = "/" + device.device() + what;
    Request request = new Request(method, target, new Headers(), Body.empty());
    return whole(device, usable(device, transport.send(device, request)));
  }

  /// Gets a report from the server of a device.
  public Reply askServer(RingDevice device, String path) throws ReplicaFault {
    Request request = new Request("GET", path, new Headers(), Body.empty());
    return whole(device, usable(device, transport.send(device, request)));
  }

  /// An answer with any status below 500. The caller reads its body.
  private Response open(
      RingDevice device, Place place, String method, String query, Headers headers)
      throws ReplicaFault {
    String path =
        "/"
            + device.device()
            + "/"
            + place.placement().partition()
            + PercentCoding.encodePath(place.path().toString());
    String target = query.isEmpty() ? path : path + "?" + query;
    Headers all = headers.copy().set(BackendHeaders.ALLOW_RESERVED_NAMES, "true");
    return usable(device, transport.send(device, new Request(method, target, all, Body.empty())));
  }

  private static Response usable(RingDevice device, Response response) throws ReplicaFault {
    int status = response.status();
    if (status < 500 && status != 401 && status != 405 && status != 421) {
      return response;
    }
    boolean later = ReplicaFault.meansUnavailable(status);
    String words = new String(read(device, response, MAX_ERROR), StandardCharsets.UTF_8).strip();
    throw new ReplicaFault(
        later ? ReplicaFault.Kind.UNAVAILABLE : ReplicaFault.Kind.PROTOCOL,
        name(device) + ": it answered " + status + ": " + words);
  }

  private static Reply whole(RingDevice device, Response response) throws ReplicaFault {
    return new Reply(response.status(), response.headers(), read(device, response, MAX_ANSWER));
  }

  private static byte[] read(RingDevice device, Response response, int max) throws ReplicaFault {
    try {
      return BlockingHandlers.await(Bodies.readAll(response.body(), max));
    } catch (HttpFault e) {
      throw new ReplicaFault(
          ReplicaFault.Kind.UNREACHABLE, name(device) + ": " + e.getMessage(), e);
    }
  }

  /// `host:port/device`.
  public static String name(RingDevice device) {
    return device.address() + "/" + device.device();
  }
}
