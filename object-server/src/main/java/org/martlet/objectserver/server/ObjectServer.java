package org.martlet.objectserver.server;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.common.budget.Priority;
import org.martlet.common.device.RejoinRule;
import org.martlet.common.fragment.FragmentRequests;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.job.ListedJob;
import org.martlet.common.ownrows.OwnListings;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.protocol.BackendFields;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendPath;
import org.martlet.common.protocol.PeerPath;
import org.martlet.common.protocol.Refused;
import org.martlet.common.roots.RootQuestion;
import org.martlet.common.roots.Roots;
import org.martlet.common.runtime.Chore;
import org.martlet.common.runtime.Chores;
import org.martlet.common.runtime.Pipes;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.objectserver.outbox.Outbox;
import org.martlet.objectserver.outbox.OutboxConfig;
import org.martlet.objectserver.server.device.CommitGate;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.device.PooledBuffers;
import org.martlet.objectserver.server.device.Primaries;
import org.martlet.objectserver.server.device.ReadBuffers;
import org.martlet.objectserver.server.fragment.FragmentHandler;
import org.martlet.objectserver.server.fragment.FragmentHomes;
import org.martlet.objectserver.server.object.Answers;
import org.martlet.objectserver.server.object.ChangeHandler;
import org.martlet.objectserver.server.object.IntentHandler;
import org.martlet.objectserver.server.object.ListingComparison;
import org.martlet.objectserver.server.object.ListingUpdates;
import org.martlet.objectserver.server.object.ObjectCall;
import org.martlet.objectserver.server.object.ReadHandler;
import org.martlet.objectserver.server.object.ResponseBodies;
import org.martlet.objectserver.server.object.Standings;
import org.martlet.objectserver.server.peer.DigestExchange;
import org.martlet.objectserver.server.peer.ExpiringHandler;
import org.martlet.objectserver.server.peer.ForgetHandler;
import org.martlet.objectserver.server.peer.LateRecords;
import org.martlet.objectserver.server.peer.MirrorHandler;
import org.martlet.objectserver.server.peer.PassHandler;
import org.martlet.objectserver.server.peer.QueueHandler;
import org.martlet.objectserver.server.peer.RecordMerger;
import org.martlet.objectserver.server.peer.RecordReads;
import org.martlet.objectserver.server.peer.ReferenceHandler;
import org.martlet.objectserver.server.peer.RepairHandler;
import org.martlet.objectserver.server.peer.ReplicationHandler;
import org.martlet.objectserver.server.peer.WholeBody;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.DeviceStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The object service of one or more devices: `docs/internals/protocol/objects.md`.
///
/// The constructor wires all parts, from top to bottom. The server owns its devices: [#close]
/// closes them.
///
/// - Threads: [#handle] does not block; each device's store is called on that device's threads
///   only.
public final class ObjectServer implements HttpHandler, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ObjectServer.class);
  private static final Duration SWEEP = Duration.ofMillis(250);
  private static final Duration REST = Duration.ofSeconds(1);
  private static final Duration INSPECTION_STOP = Duration.ofSeconds(1);
  private static final int PIPES = 64;
  private static final String METHODS = "GET, HEAD, PUT, POST, DELETE, OPTIONS";

  private final ObjectClusterView cluster;
  private final ObjectServerEnvironment surroundings;
  private final DeviceTable devices;
  private final Outbox outbox;
  private final ChangeHandler changes;
  private final ReadHandler reads;
  private final ListingComparison listed;
  private final Standings standings;
  private final ReplicationHandler replication;
  private final FragmentHandler fragments;
  private final ReconHandler recon;
  private final InspectionHandler inspections;
  private final Chore overdue;
  private final Pipes pipes = new Pipes(PIPES);

  /// Begins without [#devices].
  ///
  /// @param rejoin how long a device may be away
  public ObjectServer(
      RequestLimits limits,
      OutboxConfig outboxConfig,
      RejoinRule rejoin,
      ObjectClusterView cluster,
      ObjectServerEnvironment surroundings,
      OwnListings own) {
    this.cluster = cluster;
    this.surroundings = surroundings;
    this.outbox =
        new Outbox(
            outboxConfig,
            limits.processors(),
            cluster.containers(),
            own,
            surroundings.client(),
            cluster.signature(),
            surroundings.clock(),
            surroundings.metrics());
    ListingUpdates listings = new ListingUpdates(cluster.objects(), outbox);
    ReadBuffers buffers = new PooledBuffers(surroundings.buffers());
    int readChunk = Math.toIntExact(limits.readChunk().bytes());
    Primaries primaries = new Primaries(cluster.objects());
    CommitGate gate = new CommitGate(surroundings.clock());
    this.changes =
        new ChangeHandler(
            surroundings.bodies(),
            buffers,
            listings,
            primaries,
            gate,
            surroundings.clock(),
            new IntentHandler(surroundings.ticker(), surroundings.random()));
    ResponseBodies bodies = new ResponseBodies(buffers, pipes, readChunk);
    this.fragments =
        new FragmentHandler(
            cluster.hasher(),
            new FragmentHomes(cluster.objects(), cluster.policies()),
            surroundings.bodies(),
            bodies,
            surroundings.clock());
    this.reads = new ReadHandler(primaries, bodies, surroundings.clock(), surroundings.random());
    var timeouts = outboxConfig.timeouts();
    var wire =
        new CallEnvironment(
            surroundings.client(), cluster.signature(), timeouts, Budget.unlimited());
    this.listed = new ListingComparison(cluster.containers(), wire);
    this.standings = new Standings(primaries);
    this.replication = replication(listings, buffers, readChunk, rejoin, gate);
    this.inspections = new InspectionHandler(cluster.hasher(), surroundings.ticker()::read);
    DeviceMeters meters = new DeviceMeters(surroundings.metrics(), cluster.policies());
    this.devices =
        new DeviceTable(limits, surroundings, outbox, inspections, meters, cluster.erasureTimes());
    this.recon =
        new ReconHandler(
            version(), devices.opened(), devices.unopened(), outbox, surroundings.metrics());
    this.overdue = start(meters, limits.queueWait());
  }

  /// The devices that it serves.
  public DeviceTable devices() {
    return devices;
  }

  /// See [RootsPage.Devices#roots].
  public CompletableFuture<Roots> roots(RootQuestion question) {
    int policy = policy(Integer.toString(question.policy()));
    Device device = devices.get(question.device());
    DeviceStore store = device.store();
    int partPower = question.partPower();
    return device
        .lane()
        .call(
            () ->
                switch (question.kind()) {
                  case RECORDS -> question.answerFrom(store.partitionDigests(policy, partPower));
                  case FRAGMENTS ->
                      // With one more than an answer takes, a cut one is left out.
                      new Roots.OfFragments(
                          store.fragmentDigests(
                              policy, partPower, question::firstFrom, Roots.MAX_DIGESTS + 1));
                });
  }

  public ListedJob scrubbing() {
    return new ScrubbingJob(devices);
  }

  private ReplicationHandler replication(
      ListingUpdates listings,
      ReadBuffers buffers,
      int readChunk,
      RejoinRule rejoin,
      CommitGate gate) {
    Primaries primaries = new Primaries(cluster.objects());
    WholeBody whole = new WholeBody(surroundings.bodies());
    LateRecords late = new LateRecords(cluster.bodies(), surroundings.clock());
    return new ReplicationHandler(
        new DigestExchange(primaries, whole),
        new RecordReads(
            cluster.hasher(), primaries, whole, buffers, readChunk, surroundings.ticker()::read),
        new RecordMerger(cluster.hasher(), primaries, listings, surroundings.clock(), late),
        new ForgetHandler(
            primaries,
            whole,
            late,
            () -> rejoin.lapsedBefore(WitnessedClock.proven(surroundings.clock()))),
        new ReplicationHandler.DeviceQueries(
            new RepairHandler(whole),
            new ExpiringHandler(surroundings.ticker()::read),
            new PassHandler(rejoin, surroundings.clock()),
            new QueueHandler(whole),
            new MirrorHandler(whole),
            new ReferenceHandler(primaries, gate, whole)),
        new ReplicationHandler.Incoming(surroundings.bodies(), buffers));
  }

  /// A request that begins to wait during a rest is seen before it is overdue.
  private Chore start(DeviceMeters meters, Duration queueWait) {
    Duration rest = Comparators.max(SWEEP, Comparators.min(queueWait, REST));
    return Chores.of(surroundings.clock())
        .repeat(
            "object-timer",
            SWEEP,
            () -> {
              devices.refuseOverdue();
              meters.followPolicies(devices.opened());
              return devices.opened().stream().anyMatch(Device::hasWaitingWork) ? SWEEP : rest;
            });
  }

  private static String version() {
    String version = ObjectServer.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }

  @Override
  public CompletableFuture<Response> handle(ServerRequest server) {
    long started = surroundings.clock().millis();
    CompletableFuture<Response> answer;
    try {
      answer = route(server).exceptionally(Answers::of);
    } catch (Refused refused) {
      answer = CompletableFuture.completedFuture(refused.response());
    }
    return LOG.isDebugEnabled()
        ? answer.whenComplete((response, failure) -> log(server.request(), response, started))
        : answer;
  }

  private void log(Request request, @Nullable Response response, long started) {
    LOG.debug(
        "{} {} {} {} ms {}",
        request.method(),
        request.target(),
        response == null ? 500 : response.status(),
        surroundings.clock().millis() - started,
        request.headers().getOr(BackendHeaders.TRANSACTION, "-"));
  }

  private CompletableFuture<Response> route(ServerRequest server) {
    Request request = server.request();
    String path = request.rawPath();
    boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
    if (reads && path.equals("/healthcheck")) {
      return CompletableFuture.completedFuture(Response.text(200, "OK"));
    }
    if (reads && path.startsWith("/recon/")) {
      return recon.get(path);
    }
    if (request.method().equals("OPTIONS")) {
      return CompletableFuture.completedFuture(
          Response.empty(
              200, Headers.of("Allow", METHODS, "Server", "object-server/" + version())));
    }
    cluster.signature().check(server);
    @Nullable PeerPath peer = PeerPath.of(path);
    if (peer != null) {
      return admit(
          request,
          peer.device(),
          device -> replication.handle(request, device, peer.what(), this::policy));
    }
    int end = path.indexOf('/', 1);
    if (path.startsWith(FragmentRequests.PREFIX, end)) {
      String what = path.substring(end + FragmentRequests.PREFIX.length());
      return admit(
          request,
          path.substring(1, end),
          device -> fragments.handle(server, device, what, this::policy));
    }
    if (isOfDevice(path, InspectionHandler.PATH)) {
      return inspections.get(
          deviceAsked(request, InspectionHandler.PATH), request.rawQuery(), this::policy);
    }
    return standings.answer(call(server, path), this::dispatch);
  }

  /// Answers a request when the budget of its disk lets it in.
  private CompletableFuture<Response> admit(
      Request request, String name, Function<Device, CompletableFuture<Response>> answer) {
    Priority priority = Priority.of(request);
    Device device = device(name).at(priority);
    return device.lanes().budget().admit(priority, () -> answer.apply(device));
  }

  /// Whether a path names a device and then this.
  private static boolean isOfDevice(String path, String what) {
    return path.endsWith(what) && path.indexOf('/', 1) == path.length() - what.length();
  }

  private Device deviceAsked(Request request, String what) {
    if (!request.method().equals("GET")) {
      throw notAllowed();
    }
    String path = request.rawPath();
    return device(path.substring(1, path.length() - what.length()));
  }

  private ObjectCall call(ServerRequest server, String path) {
    Headers headers = server.request().headers();
    boolean allowReserved = BackendFields.isTrue(headers, BackendHeaders.ALLOW_RESERVED_NAMES);
    BackendPath target = BackendPath.parseObject(path, allowReserved);
    int policy = policy(headers.getOr(BackendHeaders.POLICY_INDEX, "0"));
    server.concerns(policy);
    Device device = device(target.device()).at(Priority.of(server.request()));
    ObjectKey key = ObjectKey.whole(policy, cluster.hasher().hash(target.path()));
    return new ObjectCall(
        server,
        device,
        target.path(),
        key,
        new Primaries(cluster.objects()).beginsAnew(target.path(), key, device));
  }

  private int policy(String given) {
    String index = given.strip();
    boolean number =
        !index.isEmpty()
            && index.length() <= 5
            && index.chars().allMatch(c -> c >= '0' && c <= '9');
    if (!number || cluster.policies().find(Integer.parseInt(index)).isEmpty()) {
      throw new Refused(503, "There is no storage policy of index " + index);
    }
    return Integer.parseInt(index);
  }

  private Device device(String name) {
    BackendPath.checkDevice(name);
    return devices.get(name);
  }

  private CompletableFuture<Response> dispatch(ObjectCall call) {
    return switch (call.server().request().method()) {
      case "GET" -> listed.check(call).thenCompose(reads::get);
      case "HEAD" -> listed.check(call).thenCompose(reads::head);
      case "PUT", "POST", "DELETE" -> changes.change(call);
      default -> throw notAllowed();
    };
  }

  private static Refused notAllowed() {
    return new Refused(
        405, "The method is not allowed for this resource.", Headers.of("Allow", METHODS));
  }

  /// Finishes the running work, and closes the devices. Listing updates that were not delivered are
  /// there at the next start. Call this after the transport has stopped accepting requests; blocks.
  @Override
  public void close() {
    outbox.close();
    overdue.close();
    inspections.close(INSPECTION_STOP);
    devices.close();
    pipes.close();
  }
}
