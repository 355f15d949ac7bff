package org.martlet.control.status;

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
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.log.LogPage;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;

/// Reads the state of a cluster. First it asks every server for its identity, and then only those
/// that answered for everything else. So it waits only once for a server that is down.
public final class Survey {
  public static final String NODE = "/recon/martlet/node";
  static final String DEVICES = "/recon/martlet/devices";
  static final String OUTBOX = "/recon/martlet/outbox";
  static final String REPLICATION = "/recon/martlet/replication";
  public static final String RINGS = "/rings";
  static final String READY = "/ready";

  /// A small page that needs a signature, unlike the others: it shows a secret that differs.
  private static final String SIGNED = LogPage.PATH;

  private static final int UNAVAILABLE = 503;

  private final StorageNodes nodes;
  private final Cluster cluster;
  private final InstantSource clock;

  private Map<Endpoint, StorageNodes.Reply> who = Map.of();
  private Map<StorageNodes.Question, StorageNodes.Reply> rest = Map.of();
  private final Map<Endpoint, Endpoint> processes = new LinkedHashMap<>();
  private Instant asked;
  private boolean countsParts;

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
                new Capacities(devices, isMoving ? List.of() : Filling.of(this))
                    .of(
                        objectRings(),
                        storedByPolicy(),
                        new OwnObjects(nodes, this::hasListings).byPolicy(),
                        bodies(erasure))),
            copies,
            Remaining.of(passes),
            consistency(proxies).status(copies, passes, outbox),
            erasure,
            JobSurvey.notable(nodes, firsts(), proxies));
    return new Warnings(
            status, new ClueReading(this, cluster).clues(devices), cluster.health(), asked)
        .added();
  }

  /// On a busy machine, a new JVM can use up the first wait for its own first connection.
  private void askWho(Set<Endpoint> servers) {
    for (int attempt = 0; attempt < 2; attempt++) {
      asked = clock.instant().truncatedTo(ChronoUnit.MILLIS);
      who = nodes.ask(servers, "GET", NODE);
      if (who.values().stream().anyMatch(reply -> reply.json() != null)) {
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

  private ClusterStatus.Capacity explained(ClusterStatus.Capacity capacity) {
    List<Facts> devices =
        nodes.objectServers().stream()
            .filter(processes::containsKey)
            .flatMap(server -> reply(server, DEVICES).list("devices").stream())
            .toList();
    long released =
        firsts().stream()
            .mapToLong(node -> reply(node, REPLICATION).count("waiting_part_bytes"))
            .sum();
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
                reply(server, DEVICES).list("devices").stream()
                    .filter(device -> device.text("state").equals("online"))
                    .map(device -> new ReplacedBodies.Device(server, device.text("device"))))
        .toList();
  }

  private ConsistencyReading consistency(List<ProxyReading> proxies) {
    Stream<Endpoint> older =
        Stream.concat(
            firsts().stream().filter(node -> !Facts.of(who.get(node)).isTrue("majorities")),
            proxies.stream()
                .filter(proxy -> proxy.isOlder(cluster.signs()))
                .map(ProxyReading::proxy));
    return new ConsistencyReading(
        cluster.policies(),
        older.map(Endpoint::toString).toList(),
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
    boolean distrusts =
        who.values().stream()
            .allMatch(reply -> reply.barrier().equals(Optional.of(Clues.Barrier.CERTIFICATE)));
    return new UserMistake(
        told
            + "\n"
            + (distrusts
                ? "Check this machine's clock, the authority in [tls] of its cluster.toml, and whether the certificates have expired."
                : "Start Martlet there, or check the network between them and this machine."));
  }

  /// Maps every address to the first one of the same process.
  private void groupByProcess() {
    processes.clear();
    Map<String, Endpoint> firsts = new HashMap<>();
    who.forEach(
        (address, reply) -> {
          if (reply.json() != null) {
            String instance = Facts.of(reply).text("instance");
            processes.put(
                address,
                instance.isEmpty()
                    ? address
                    : Objects.requireNonNullElse(firsts.putIfAbsent(instance, address), address));
          }
        });
  }

  private void askTheRest(SortedMap<Endpoint, Set<String>> services, List<Endpoint> proxies) {
    Stream<StorageNodes.Question> ofAddresses =
        processes.keySet().stream().map(address -> new StorageNodes.Question(address, DEVICES));
    Stream<StorageNodes.Question> ofObjects =
        processes.keySet().stream()
            .filter(address -> services.getOrDefault(address, Set.of()).contains("object"))
            .map(address -> new StorageNodes.Question(address, OUTBOX));
    Stream<StorageNodes.Question> ofProcesses =
        processes.values().stream()
            .flatMap(
                first ->
                    Stream.of(RINGS, REPLICATION, READY, SIGNED)
                        .map(target -> new StorageNodes.Question(first, target)));
    Stream<StorageNodes.Question> ofProxies = proxies.stream().flatMap(ProxyReading::questions);
    rest = nodes.ask(Stream.of(ofAddresses, ofObjects, ofProcesses, ofProxies).flatMap(all -> all));
  }

  private Facts reply(Endpoint server, String target) {
    return Facts.of(rest.get(new StorageNodes.Question(server, target)));
  }

  /// The answer to a question that was asked.
  StorageNodes.Reply answer(Endpoint server, String target) {
    return Objects.requireNonNull(
        rest.get(new StorageNodes.Question(server, target)), "a question that was asked");
  }

  /// All questions so far, with their answers.
  Map<StorageNodes.Question, StorageNodes.Reply> answers() {
    Map<StorageNodes.Question, StorageNodes.Reply> all = new LinkedHashMap<>(rest);
    who.forEach((server, reply) -> all.put(new StorageNodes.Question(server, NODE), reply));
    return all;
  }

  /// Whether an address belongs to a storage node that answers.
  boolean isNode(Endpoint server) {
    return processes.containsKey(server);
  }

  /// The first addresses of all processes that answer.
  private Set<Endpoint> firsts() {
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
    StorageNodes.Reply reply =
        Objects.requireNonNull(who.get(address), "an address that was asked");
    if (reply.json() == null) {
      return new ClusterStatus.Node(
          address.toString(), services, false, reply.fault(), null, null, null, null);
    }
    return node(address, services, Facts.of(reply));
  }

  /// @param facts what a process says of itself
  ClusterStatus.Node node(Endpoint address, List<String> services, Facts facts) {
    Instant theirs = facts.moment("time").orElse(asked);
    return new ClusterStatus.Node(
        address.toString(),
        services,
        true,
        null,
        facts.text("version"),
        facts
            .moment("started")
            .map(started -> Math.max(0, Duration.between(started, theirs).toSeconds()))
            .orElse(null),
        ready(address),
        Duration.between(asked, theirs).toMillis() / 1e3);
  }

  /// Whether a server accepts requests; null if unknown.
  @Nullable Boolean ready(Endpoint address) {
    StorageNodes.Reply reply = rest.get(new StorageNodes.Question(address, READY));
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

  Facts diskOf(Endpoint server, String device) {
    return named(Facts.of(who.get(server)).list("disks"), device);
  }

  Facts deviceOf(Endpoint server, String device) {
    return named(reply(server, DEVICES).list("devices"), device);
  }

  boolean answers(Endpoint server) {
    StorageNodes.Reply reply = rest.get(new StorageNodes.Question(server, DEVICES));
    return reply != null && reply.json() != null;
  }

  private boolean hasListings(RingDevice device) {
    return deviceOf(new Endpoint(device.ip(), device.port()), device.device())
        .text("state")
        .equals("online");
  }

  private static Facts named(List<Facts> all, String device) {
    return all.stream()
        .filter(facts -> facts.text("device").equals(device))
        .findFirst()
        .orElse(Facts.of((StorageNodes.Reply) null));
  }

  private Map<Integer, long[]> storedByPolicy() {
    Map<Integer, long[]> stored = new HashMap<>();
    for (Endpoint server : processes.keySet()) {
      for (Facts device : reply(server, DEVICES).list("devices")) {
        for (StoragePolicy policy : cluster.policies().all()) {
          Facts held = device.at("policies").at(Integer.toString(policy.index()));
          long[] sums = stored.computeIfAbsent(policy.index(), first -> new long[2]);
          sums[0] += held.count("objects");
          sums[1] += replicatedBytes(held);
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
            .map(server -> reply(server, RINGS).at("rings"))
            .allMatch(
                rings ->
                    cluster.policies().all().stream()
                        .flatMap(policy -> policy.ringNames().stream())
                        .allMatch(name -> rings.at(name).isTrue("complete")))
        && passes.stream()
            .filter(pass -> pass.ring().startsWith("object") || pass.ring().startsWith("fragments"))
            .allMatch(
                pass ->
                    pass.lastComplete() != null
                        && Instant.parse(pass.lastComplete()).isAfter(since));
  }

  /// @param held what a device has of one policy
  static long replicatedBytes(Facts held) {
    return Math.max(0, held.count("bytes") - held.count("fragment_bytes"));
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
            processes.keySet().stream()
                .flatMap(server -> reply(server, DEVICES).list("devices").stream())
                .toList(),
            firsts().stream()
                .flatMap(server -> reply(server, REPLICATION).list("fragments").stream())
                .toList());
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
            Endpoint server = new Endpoint(device.ip(), device.port());
            Facts facts = deviceOf(server, device.device());
            String state = answers(server) ? "missing" : "unknown";
            found.add(
                new ClusterStatus.ListingDevice(
                    device.address(),
                    device.device(),
                    service,
                    facts.isThere() ? facts.text("state") : state,
                    facts.text("reason").isEmpty() ? null : facts.text("reason"),
                    facts.count("moved_aside")));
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
              Map<Endpoint, Facts> told = new LinkedHashMap<>();
              for (Endpoint server : haveRings) {
                Facts reply = reply(server, RINGS);
                if (reply.isThere()) {
                  told.put(server, reply.at("rings").at(name));
                }
              }
              found.add(ring(name, ring.loaded().ring().version(), ring.loaded().md5(), told));
            });
    found.sort(Comparator.comparing(ClusterStatus.RingState::ring));
    return found;
  }

  private ClusterStatus.RingState ring(
      String name, long here, String md5Here, Map<Endpoint, Facts> told) {
    long newest =
        told.values().stream().mapToLong(facts -> facts.number("version")).max().orElse(here);
    List<String> sums =
        told.values().stream()
            .filter(facts -> facts.number("version") == newest)
            .map(facts -> facts.text("md5"))
            .toList();
    // The MD5 that most servers have: this command cannot know which one is right.
    String md5 =
        sums.stream()
            .max(Comparator.comparingInt(sum -> Collections.frequency(sums, sum)))
            .orElse("");
    List<ClusterStatus.Lag> lagging = new ArrayList<>();
    boolean settled = !told.isEmpty();
    for (Map.Entry<Endpoint, Facts> server : told.entrySet()) {
      long version = server.getValue().number("version");
      boolean same = server.getValue().text("md5").equals(md5);
      if (version != newest || !same) {
        lagging.add(new ClusterStatus.Lag(server.getKey().toString(), version, version == newest));
      }
      // A proxy has no data. It finds out later than the nodes that all data has moved.
      settled &= !processes.containsKey(server.getKey()) || server.getValue().isTrue("settled");
    }
    boolean differsHere = newest == here && !sums.isEmpty() && !md5.equals(md5Here);
    return new ClusterStatus.RingState(name, newest, here, settled, lagging, differsHere);
  }

  private List<ClusterStatus.Pass> passes() {
    List<ClusterStatus.Pass> found = new ArrayList<>();
    for (Endpoint server : firsts()) {
      for (Facts holding : reply(server, REPLICATION).list("holdings")) {
        found.add(pass(server, holding));
      }
    }
    return found;
  }

  private static ClusterStatus.Pass pass(Endpoint server, Facts holding) {
    Facts pass = holding.at("pass");
    Facts moved = holding.at("moved");
    Facts backlog = holding.at("backlog");
    long eta = pass.number("eta_seconds");
    return new ClusterStatus.Pass(
        server.toString(),
        holding.text("device"),
        holding.text("space"),
        pass.count("number"),
        pass.text("phase"),
        pass.count("done"),
        pass.count("left"),
        eta < 0 ? null : (Long) eta,
        moved.count("bytes_per_second"),
        moved.count("objects"),
        moved.count("bytes"),
        backlog.count("handoff_partitions"),
        backlog.count("handoffs_kept"),
        backlog.count("handoffs_held"),
        backlog.count("tombstones_kept"),
        pass.second("last_complete").orElse(null),
        pass.texts("waiting"),
        pass.list("peers_down").stream()
            .map(
                down ->
                    new ClusterStatus.PeerDown(
                        down.text("peer"),
                        down.text("address"),
                        down.second("since").orElse(null),
                        down.text("fault")))
            .toList(),
        holding.list("faults").stream()
            .map(fault -> new ClusterStatus.PeerFault(fault.text("peer"), fault.text("last")))
            .toList());
  }

  private List<ClusterStatus.Repairs> repairs() {
    List<ClusterStatus.Repairs> found = new ArrayList<>();
    for (Endpoint server : firsts()) {
      for (Facts repair : reply(server, REPLICATION).list("repairs")) {
        found.add(
            new ClusterStatus.Repairs(
                server.toString(),
                repair.text("device"),
                repair.count("queued"),
                repair.count("done"),
                repair.count("dropped"),
                repair.count("lost")));
      }
    }
    return found;
  }

  private List<ClusterStatus.Service> services() {
    List<ClusterStatus.Service> found = new ArrayList<>();
    for (Endpoint server : firsts()) {
      for (Facts service : reply(server, REPLICATION).list("services")) {
        String error = service.text("last_error");
        found.add(
            new ClusterStatus.Service(
                server.toString(),
                service.text("service"),
                service.count("done"),
                service.count("left"),
                service.count("errors"),
                service.isTrue("running"),
                service.second("last_pass").orElse(null),
                error.isEmpty() ? null : error));
      }
    }
    return found;
  }

  private ClusterStatus.Outbox outbox() {
    long queued = 0;
    long due = 0;
    double oldest = 0;
    for (Endpoint server : processes.keySet()) {
      Facts outbox = reply(server, OUTBOX);
      queued += outbox.count("queued");
      for (Facts device : outbox.list("devices")) {
        due += device.count("due");
        oldest =
            Math.max(oldest, Objects.requireNonNullElse(device.decimal("oldest_seconds"), 0.0));
      }
    }
    return new ClusterStatus.Outbox(queued, due, oldest);
  }
}
