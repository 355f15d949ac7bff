package org.martlet.control.status;

import static java.util.Objects.requireNonNullElse;
import static org.martlet.control.status.StorageNodes.Reader.lenient;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.common.json.Json;
import org.martlet.common.json.Lenient;
import org.martlet.common.mirror.MirrorOverview;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.recon.DevicesReport;
import org.martlet.common.recon.OutboxReport;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.RingVersions;
import org.martlet.control.layout.Member;
import org.martlet.control.log.LogPage;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.recon.NodeReport;
import org.martlet.control.recon.ProxyPage;
import org.martlet.control.settings.SettingsPage;
import org.martlet.control.settings.SettingsReport;

/// Reads the state of a cluster. First it asks every server for its identity, and then only those
/// that answered for everything else. So it waits only once for a server that is down.
public final class Survey {
  public static final String RINGS = "/rings";
  static final String READY = "/ready";

  /// A small page that needs a signature, unlike the others: it shows a secret that differs.
  private static final String SIGNED = LogPage.PATH;

  private static final int UNAVAILABLE = 503;

  /// By path. Of other pages, only the status counts.
  private static final Map<String, Class<? extends Record>> REPORTS =
      Map.of(
          DevicesReport.PATH,
          DevicesReport.class,
          OutboxReport.PATH,
          OutboxReport.class,
          ReplicationReport.PATH,
          ReplicationReport.class,
          ReplicationReport.ONLY_NOTABLE,
          ReplicationReport.class,
          RINGS,
          RingVersions.class,
          ProxyPage.PATH,
          ProxyPage.Report.class);

  private static final RingVersions.State NO_RING =
      new RingVersions.State(-1, "", 0, 0, false, false, false);

  private final StorageNodes nodes;
  private final Cluster cluster;
  private final InstantSource clock;

  private Map<Endpoint, StorageNodes.Reply<NodeReport>> who = Map.of();
  private Map<StorageNodes.Question, StorageNodes.Reply<Object>> rest = Map.of();
  private final Map<Endpoint, Endpoint> processes = new LinkedHashMap<>();
  private Instant asked;
  private boolean countsParts;
  private String replicationPage = ReplicationReport.PATH;

  public Survey(StorageNodes nodes, InstantSource clock) {
    this.nodes = nodes;
    this.cluster = nodes.cluster();
    this.clock = clock;
    this.asked = clock.instant();
  }

  /// @throws UserMistake if no server answers
  public ClusterStatus take() {
    SortedMap<Endpoint, Set<String>> services = nodes.services();
    // Read once: a machine may join meanwhile.
    List<Endpoint> known = cluster.proxies();
    askWho(services.keySet());
    groupByProcess();
    askTheRest(services, known);
    List<ClusterStatus.Node> found = nodes(services);
    List<ClusterStatus.Device> devices = devices();
    List<ClusterStatus.RingState> rings = rings();
    List<ClusterStatus.Pass> passes = passes();
    List<ProxyReading> proxies =
        known.stream().map(proxy -> new ProxyReading(proxy, this)).toList();
    ClusterStatus.Outbox outbox = outbox();
    ClusterStatus.Copies copies =
        new CopiesOnline(devices, isCompared(found, passes)).of(objectRings());
    // While data moves, the other devices still have what a new one lacks.
    boolean isMoving = !rings.stream().allMatch(ClusterStatus.RingState::settled);
    List<Erasure> erasure = erasure(devices);
    OwnObjects.Found own = nodes.ownObjects(this::hasListings);
    JobSurvey jobs = JobSurvey.of(nodes, firsts(), proxies);
    Damage damage = Damage.of(this, nodes);
    ClusterStatus status =
        new ClusterStatus(
            ClusterStatus.FORMAT,
            asked.toString(),
            true,
            List.of(),
            found,
            proxies.stream().map(ProxyReading::status).toList(),
            devices,
            listingDevices(),
            rings,
            passes,
            repairs(),
            services(),
            outbox,
            explained(
                new Capacities(devices, isMoving ? List.of() : Filling.of(this), this::reserveOf)
                    .of(objectRings(), storedByPolicy(), own.byPolicy(), bodies(erasure))),
            damage.qualify(copies, erasure),
            Remaining.of(passes),
            consistency(proxies).status(copies, passes, outbox),
            erasure,
            jobs.notable(),
            own.hasMirrors() ? jobs.mirrors() : MirrorOverview.NONE);
    return new Warnings(
            status,
            new ClueReading(this, cluster).clues(devices, own.oldestImport(), damage),
            cluster.health(),
            asked)
        .added();
  }

  /// On a busy machine, a new JVM can use up the first wait for its own first connection.
  private void askWho(Set<Endpoint> servers) {
    for (int attempt = 0; attempt < 2; attempt++) {
      asked = clock.instant().truncatedTo(ChronoUnit.MILLIS);
      who = nodes.ask(servers, "GET", NodeReport.PATH, lenient(NodeReport.class));
      if (who.values().stream().anyMatch(reply -> reply.message() != null)) {
        return;
      }
    }
    throw nobody();
  }

  /// The same survey, which also reads listings to tell the parts of uploads from objects.
  public Survey countingParts() {
    countsParts = true;
    return this;
  }

  /// The same survey, whose status lacks most of the passes that have nothing to tell.
  public Survey ofNotablePasses() {
    replicationPage = ReplicationReport.ONLY_NOTABLE;
    return this;
  }

  private ClusterStatus.Capacity explained(ClusterStatus.Capacity capacity) {
    List<DevicesReport.Device> devices =
        nodes.objectServers().stream()
            .filter(processes::containsKey)
            .flatMap(server -> devicesOf(server).stream())
            .toList();
    long released = firsts().stream().mapToLong(node -> replication(node).waitingPartBytes()).sum();
    PartsSurvey parts = new PartsSurvey(nodes, this::hasListings);
    Optional<Map<String, AccountSurvey.Account>> accounts =
        countsParts ? parts.accounts() : Optional.empty();
    Optional<PartsSurvey.Bytes> listed = accounts.flatMap(parts::take);
    UsedSpace.OnDevices held = UsedSpace.OnDevices.of(devices);
    boolean hasFragments = capacity.policies().stream().anyMatch(policy -> policy.codedBytes() > 0);
    long replaced =
        countsParts && hasFragments ? ReplacedBodies.bytes(onlineDevices(), nodes::bytes) : 0;
    return capacity.with(
        UsedSpace.of(capacity, held, listed, released).withDead(replaced),
        accounts.map(all -> AccountSurvey.currentObjects(all.values())).orElse(null));
  }

  private List<ReplacedBodies.Device> onlineDevices() {
    return nodes.objectServers().stream()
        .filter(processes::containsKey)
        .flatMap(
            server ->
                devicesOf(server).stream()
                    .filter(device -> device.state().equals("online"))
                    .map(device -> new ReplacedBodies.Device(server, device.device())))
        .toList();
  }

  private ConsistencyReading consistency(List<ProxyReading> proxies) {
    return new ConsistencyReading(
        cluster.policies(),
        proxies.stream().flatMap(proxy -> proxy.continued().stream()).max(Instant::compareTo));
  }

  /// Names each machine once, with what to do.
  private UserMistake nobody() {
    StringBuilder told = new StringBuilder("no storage node answers:");
    Findings.grouped(
            who.entrySet().stream(),
            one -> one.getKey().host() + " " + reason(one.getValue().fault()))
        .values()
        .stream()
        .map(List::getFirst)
        .forEach(
            one ->
                told.append(
                    "\n  %s: %s"
                        .formatted(one.getKey(), Sheet.shown(reason(one.getValue().fault())))));
    boolean isSlow =
        who.values().stream()
            .allMatch(
                reply -> String.valueOf(reply.fault()).matches(".*(did not answer|in time).*"));
    boolean distrusts =
        who.values().stream()
            .allMatch(reply -> reply.barrier().equals(Optional.of(Clues.Barrier.CERTIFICATE)));
    return new UserMistake(
        told
            + "\n"
            + (distrusts
                ? "Check this machine's clock, the authority in [tls] of its cluster.toml, and whether the certificates have expired."
                : isSlow
                    ? "They accept connections, so they run, but are overloaded or hang. They may still serve clients."
                    : "Start Martlet there, or check the network between them and this machine."));
  }

  /// Maps every address to the first one of the same process.
  private void groupByProcess() {
    processes.clear();
    Map<String, Endpoint> firsts = new HashMap<>();
    who.forEach(
        (address, reply) -> {
          if (reply.message() != null) {
            String instance = reply.message().instance();
            processes.put(
                address,
                instance.isEmpty()
                    ? address
                    : requireNonNullElse(firsts.putIfAbsent(instance, address), address));
          }
        });
  }

  private void askTheRest(SortedMap<Endpoint, Set<String>> services, List<Endpoint> proxies) {
    Stream<StorageNodes.Question> ofAddresses =
        processes.keySet().stream()
            .map(address -> new StorageNodes.Question(address, DevicesReport.PATH));
    Stream<StorageNodes.Question> ofObjects =
        processes.keySet().stream()
            .filter(address -> services.getOrDefault(address, Set.of()).contains("object"))
            .map(address -> new StorageNodes.Question(address, OutboxReport.PATH));
    Stream<StorageNodes.Question> ofProcesses =
        processes.values().stream()
            .flatMap(
                first ->
                    Stream.of(RINGS, replicationPage, READY, SIGNED)
                        .map(target -> new StorageNodes.Question(first, target)));
    Stream<StorageNodes.Question> ofProxies = proxies.stream().flatMap(ProxyReading::questions);
    Stream<StorageNodes.Question> ofMachines =
        cluster.layout().stream()
            .flatMap(layout -> layout.living().stream())
            .map(Member::endpoint)
            .filter(processes::containsKey)
            .map(machine -> new StorageNodes.Question(machine, SettingsPage.PATH));
    rest =
        nodes.ask(
            "GET",
            Stream.of(ofAddresses, ofObjects, ofProcesses, ofProxies, ofMachines)
                .flatMap(all -> all),
            Survey::read);
  }

  private static Object read(StorageNodes.Question question, byte[] json) {
    if (question.target().equals(SettingsPage.PATH)) {
      return Json.read(json, SettingsReport.class);
    }
    Class<? extends Record> type = REPORTS.get(question.target());
    return type == null ? json : Lenient.read(json, type);
  }

  /// Empty if it was not asked for, or not given.
  <T> Optional<T> report(Endpoint server, String target, Class<T> type) {
    return Optional.ofNullable(rest.get(new StorageNodes.Question(server, target)))
        .map(StorageNodes.Reply::message)
        .map(type::cast);
  }

  private Optional<NodeReport> identity(Endpoint server) {
    return Optional.ofNullable(who.get(server)).map(StorageNodes.Reply::message);
  }

  private List<DevicesReport.Device> devicesOf(Endpoint server) {
    return report(server, DevicesReport.PATH, DevicesReport.class)
        .map(DevicesReport::devices)
        .orElse(List.of());
  }

  ReplicationReport replication(Endpoint server) {
    return report(server, replicationPage, ReplicationReport.class)
        .orElseGet(() -> Lenient.nothing(ReplicationReport.class));
  }

  /// Empty if the server does not tell its rings.
  private Optional<RingVersions.State> ringOf(Endpoint server, String name) {
    return report(server, RINGS, RingVersions.class)
        .map(told -> told.rings().getOrDefault(name, NO_RING));
  }

  /// The answer to a question that was asked.
  StorageNodes.Reply<?> answer(Endpoint server, String target) {
    return Objects.requireNonNull(
        rest.get(new StorageNodes.Question(server, target)), "a question that was asked");
  }

  /// All questions so far, with their answers.
  Map<StorageNodes.Question, StorageNodes.Reply<?>> answers() {
    Map<StorageNodes.Question, StorageNodes.Reply<?>> all = new LinkedHashMap<>(rest);
    who.forEach(
        (server, reply) -> all.put(new StorageNodes.Question(server, NodeReport.PATH), reply));
    return all;
  }

  /// Whether an address belongs to a storage node that answers.
  boolean isNode(Endpoint server) {
    return processes.containsKey(server);
  }

  /// The first addresses of all processes that answer.
  Set<Endpoint> firsts() {
    return new LinkedHashSet<>(processes.values());
  }

  private List<ClusterStatus.Node> nodes(SortedMap<Endpoint, Set<String>> services) {
    Map<String, List<Endpoint>> groups = new LinkedHashMap<>();
    who.forEach(
        (address, reply) -> {
          Endpoint first = processes.get(address);
          // Group addresses that do not answer by host and reason, for one report each.
          String group =
              first == null ? address.host() + " " + reason(reply.fault()) : first.toString();
          groups.computeIfAbsent(group, begun -> new ArrayList<>()).add(address);
        });
    List<ClusterStatus.Node> found = new ArrayList<>();
    for (List<Endpoint> addresses : groups.values()) {
      List<String> names = new ArrayList<>();
      addresses.forEach(
          address ->
              services
                  .getOrDefault(address, Set.of())
                  .forEach(service -> names.add(service + " " + address.port())));
      found.add(node(addresses.getFirst(), names));
    }
    return found;
  }

  /// A fault without the address, which it may contain, and without saying that it is one.
  static String reason(@Nullable String fault) {
    return String.valueOf(fault)
        .replaceFirst("^no answer: (cannot connect to [^ ]+: )?", "")
        .replaceAll(":? ?[^ ]+:[0-9]+", "");
  }

  private ClusterStatus.Node node(Endpoint address, List<String> services) {
    StorageNodes.Reply<NodeReport> reply =
        Objects.requireNonNull(who.get(address), "an address that was asked");
    NodeReport told = reply.message();
    if (told == null) {
      return new ClusterStatus.Node(
          address.toString(), services, false, reply.fault(), null, null, null, null);
    }
    return node(address, services, told.version(), told.started(), told.time());
  }

  /// From what a process says of itself.
  ClusterStatus.Node node(
      Endpoint address,
      List<String> services,
      String version,
      @Nullable Instant started,
      @Nullable Instant time) {
    Instant theirs = requireNonNullElse(time, asked);
    return new ClusterStatus.Node(
        address.toString(),
        services,
        true,
        null,
        version,
        started == null ? null : (Long) Math.max(0, Duration.between(started, theirs).toSeconds()),
        ready(address),
        Duration.between(asked, theirs).toMillis() / 1e3);
  }

  /// Whether a server accepts requests; null if unknown.
  @Nullable Boolean ready(Endpoint address) {
    StorageNodes.Reply<?> reply = rest.get(new StorageNodes.Question(address, READY));
    if (reply == null) {
      return null;
    }
    if (reply.status() == UNAVAILABLE) {
      return false;
    }
    return reply.status() / 100 == 2 ? Boolean.TRUE : null;
  }

  private List<ClusterStatus.Device> devices() {
    Map<String, ClusterStatus.Device> found = new LinkedHashMap<>();
    objectServerRings()
        .forEach(
            ring ->
                ring.devices()
                    .forEach(
                        device ->
                            found.computeIfAbsent(
                                device.address() + "/" + device.device(),
                                first -> new DeviceReading(device, this).status())));
    return List.copyOf(found.values());
  }

  Optional<NodeReport.Disk> diskOf(RingDevice device) {
    return identity(server(device)).stream()
        .flatMap(node -> node.disks().stream())
        .filter(disk -> disk.usage().device().equals(device.device()))
        .findFirst();
  }

  Optional<DevicesReport.Device> deviceOf(RingDevice device) {
    return report(server(device), DevicesReport.PATH, DevicesReport.class)
        .flatMap(told -> told.device(device.device()));
  }

  private long reserveOf(RingDevice device) {
    return deviceOf(device).map(told -> told.stored().reserveBytes()).orElse(0L);
  }

  /// `missing` if its server does not know it, and `unknown` if that does not answer.
  String stateOf(RingDevice device) {
    return report(server(device), DevicesReport.PATH, DevicesReport.class)
        .map(
            told -> told.device(device.device()).map(DevicesReport.Device::state).orElse("missing"))
        .orElse("unknown");
  }

  private static Endpoint server(RingDevice device) {
    return new Endpoint(device.ip(), device.port());
  }

  private boolean hasListings(RingDevice device) {
    return stateOf(device).equals("online");
  }

  private Map<Integer, long[]> storedByPolicy() {
    Map<Integer, long[]> stored = new HashMap<>();
    for (Endpoint server : processes.keySet()) {
      for (DevicesReport.Device device : devicesOf(server)) {
        for (StoragePolicy policy : cluster.policies().all()) {
          DevicesReport.Held held = device.held(policy.index());
          long[] sums = stored.computeIfAbsent(policy.index(), first -> new long[2]);
          sums[0] += held.objects();
          sums[1] += held.replicatedBytes();
        }
      }
    }
    return stored;
  }

  /// Whether all devices of objects have reached each other, by the present rings, since the last
  /// server was started. Until then, a new disk may lack what it should have.
  private boolean isCompared(List<ClusterStatus.Node> found, List<ClusterStatus.Pass> passes) {
    long youngest =
        found.stream()
            .map(ClusterStatus.Node::uptimeSeconds)
            .filter(Objects::nonNull)
            .mapToLong(Long::longValue)
            .min()
            .orElse(0);
    Instant since = asked.minusSeconds(youngest + 1);
    return firsts().stream()
            .allMatch(
                server ->
                    cluster.policies().all().stream()
                        .flatMap(policy -> policy.ringNames().stream())
                        .allMatch(name -> ringOf(server, name).orElse(NO_RING).complete()))
        && passes.stream()
            .filter(pass -> pass.ring().startsWith("object") || pass.ring().startsWith("fragments"))
            .allMatch(
                pass ->
                    pass.lastComplete() != null
                        && Instant.parse(pass.lastComplete()).isAfter(since));
  }

  private List<Erasure> erasure(List<ClusterStatus.Device> devices) {
    ErasureReading reading =
        new ErasureReading(
            objectRings(),
            devices.stream()
                .filter(CopiesOnline::serves)
                .map(device -> device.node() + "/" + device.device())
                .collect(Collectors.toSet()),
            Filling.of(this),
            processes.keySet().stream().flatMap(server -> devicesOf(server).stream()).toList(),
            firsts().stream().flatMap(server -> replication(server).fragments().stream()).toList());
    return reading.records().keySet().stream()
        .flatMap(policy -> reading.of(policy, cluster.bodyRing(policy).current()).stream())
        .toList();
  }

  private Map<Integer, Capacities.Bodies> bodies(List<Erasure> erasure) {
    Map<Integer, Capacities.Bodies> found = new HashMap<>();
    for (Erasure one : erasure) {
      Ring ring = cluster.bodyRing(cluster.policies().find(one.policy()).orElseThrow()).current();
      found.put(one.policy(), new Capacities.Bodies(ring, one.fragmentBytes()));
    }
    return found;
  }

  List<Ring> objectServerRings() {
    return cluster.objectServerRings().stream().map(RingHolder::current).toList();
  }

  Map<StoragePolicy, Ring> objectRings() {
    Map<StoragePolicy, Ring> rings = new LinkedHashMap<>();
    cluster
        .policies()
        .all()
        .forEach(policy -> rings.put(policy, cluster.objectRing(policy).current()));
    return rings;
  }

  private List<ClusterStatus.ListingDevice> listingDevices() {
    List<ClusterStatus.ListingDevice> found = new ArrayList<>();
    Map<String, Ring> rings = new TreeMap<>();
    rings.put("container", cluster.containerRing().current());
    rings.put("account", cluster.accountRing().current());
    rings.forEach(
        (service, ring) -> {
          for (RingDevice device : ring.devices()) {
            Optional<DevicesReport.Device> told = deviceOf(device);
            found.add(
                new ClusterStatus.ListingDevice(
                    device.address(),
                    device.device(),
                    service,
                    stateOf(device),
                    told.map(DevicesReport.Device::reason).orElse(null),
                    told.map(DevicesReport.Device::movedAside).orElse(0L)));
          }
        });
    return found;
  }

  private List<ClusterStatus.RingState> rings() {
    List<ClusterStatus.RingState> found = new ArrayList<>();
    Set<Endpoint> haveRings = firsts();
    haveRings.addAll(cluster.proxies());
    cluster
        .inbox()
        .rings()
        .forEach(
            (name, ring) -> {
              Map<Endpoint, RingVersions.State> told = new LinkedHashMap<>();
              haveRings.forEach(
                  server -> ringOf(server, name).ifPresent(its -> told.put(server, its)));
              found.add(ring(name, ring.loaded().ring().version(), ring.loaded().md5(), told));
            });
    found.sort(Comparator.comparing(ClusterStatus.RingState::ring));
    return found;
  }

  private ClusterStatus.RingState ring(
      String name, long here, String md5Here, Map<Endpoint, RingVersions.State> told) {
    long newest = told.values().stream().mapToLong(RingVersions.State::version).max().orElse(here);
    List<String> sums =
        told.values().stream()
            .filter(state -> state.version() == newest)
            .map(RingVersions.State::md5)
            .toList();
    // The MD5 that most servers have: this command cannot know which one is right.
    String md5 =
        sums.stream()
            .max(Comparator.comparingInt(sum -> Collections.frequency(sums, sum)))
            .orElse("");
    List<ClusterStatus.Lag> lagging = new ArrayList<>();
    boolean settled = !told.isEmpty();
    for (Map.Entry<Endpoint, RingVersions.State> server : told.entrySet()) {
      long version = server.getValue().version();
      boolean same = server.getValue().md5().equals(md5);
      if (version != newest || !same) {
        lagging.add(new ClusterStatus.Lag(server.getKey().toString(), version, version == newest));
      }
      // A proxy has no data. It finds out later than the nodes that all data has moved.
      settled &= !processes.containsKey(server.getKey()) || server.getValue().settled();
    }
    boolean differsHere = newest == here && !sums.isEmpty() && !md5.equals(md5Here);
    return new ClusterStatus.RingState(name, newest, here, settled, lagging, differsHere);
  }

  private List<ClusterStatus.Pass> passes() {
    List<ClusterStatus.Pass> found = new ArrayList<>();
    for (Endpoint server : firsts()) {
      for (ReplicationReport.Holding holding : replication(server).holdings()) {
        found.add(pass(server, holding));
      }
    }
    return found;
  }

  private static ClusterStatus.Pass pass(Endpoint server, ReplicationReport.Holding holding) {
    ReplicationReport.Pass pass = holding.pass();
    ReplicationReport.Moved moved = holding.moved();
    ReplicationReport.Backlog backlog = holding.backlog();
    return new ClusterStatus.Pass(
        server.toString(),
        holding.device(),
        holding.space(),
        pass.number(),
        pass.phase(),
        pass.done(),
        pass.left(),
        pass.etaSeconds(),
        moved.bytesPerSecond(),
        moved.objects(),
        moved.bytes(),
        backlog.handoffPartitions(),
        backlog.handoffsKept(),
        backlog.handoffsHeld(),
        backlog.tombstonesKept(),
        second(pass.lastComplete()),
        pass.waiting().stream().filter(reason -> !reason.isEmpty()).toList(),
        pass.peersDown().stream()
            .map(
                down ->
                    new ClusterStatus.PeerDown(
                        down.peer(), down.address(), second(down.since()), down.fault()))
            .toList(),
        holding.faults().stream()
            .map(fault -> new ClusterStatus.PeerFault(fault.peer(), fault.last()))
            .toList());
  }

  /// A moment to the second, which is exact enough for a status; null if it is unknown.
  static @Nullable String second(@Nullable Instant moment) {
    return moment == null || moment.equals(Instant.EPOCH)
        ? null
        : moment.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  private List<ClusterStatus.Repairs> repairs() {
    List<ClusterStatus.Repairs> found = new ArrayList<>();
    for (Endpoint server : firsts()) {
      for (ReplicationReport.RepairStatus repair : replication(server).repairs()) {
        found.add(
            new ClusterStatus.Repairs(
                server.toString(),
                repair.device(),
                repair.queued(),
                repair.done(),
                repair.dropped(),
                repair.lost()));
      }
    }
    return found;
  }

  private List<ClusterStatus.Service> services() {
    List<ClusterStatus.Service> found = new ArrayList<>();
    for (Endpoint server : firsts()) {
      for (ReplicationReport.Service service : replication(server).services()) {
        found.add(
            new ClusterStatus.Service(
                server.toString(),
                service.service(),
                service.done(),
                service.left(),
                service.errors(),
                service.running(),
                second(service.lastPass()),
                service.lastError()));
      }
    }
    return found;
  }

  private ClusterStatus.Outbox outbox() {
    List<OutboxReport> told =
        processes.keySet().stream()
            .flatMap(server -> report(server, OutboxReport.PATH, OutboxReport.class).stream())
            .toList();
    List<OutboxReport.Device> devices =
        told.stream().flatMap(one -> one.devices().stream()).toList();
    return new ClusterStatus.Outbox(
        told.stream().mapToLong(OutboxReport::queued).sum(),
        devices.stream().mapToLong(OutboxReport.Device::due).sum(),
        devices.stream().mapToDouble(OutboxReport.Device::oldestSeconds).max().orElse(0));
  }
}
