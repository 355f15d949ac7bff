package org.martlet.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.PathHasher;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.machine.Cluster;
import org.martlet.e2e.machine.RoleMachine;

/// Four nodes and a proxy for tests that stop servers on purpose, write, start them again, and wait
/// until every replica is as it should be. Each path has three primaries and one handoff.
final class ProbeCluster extends Cluster<RoleMachine> {
  static final Duration PATIENCE = Duration.ofSeconds(180);
  static final int NODES = 4;
  private static final byte[] NOTHING = new byte[0];

  /// A server to be asked directly.
  ///
  /// @param policy of an object; 0 for the others
  record Place(int node, String address, String target, int policy) {}

  private final Network network;
  private final ClusterFiles files;
  private final Backend backend;
  private final ProxyClient proxy;
  private final PathHasher hasher = new PathHasher("", ClusterFiles.HASH_SUFFIX);
  private final Map<String, Ring> rings = new TreeMap<>();
  private final List<ChaosNode> nodes = new ArrayList<>();

  private ProbeCluster(Network network, ClusterFiles files) throws IOException {
    this.network = network;
    this.files = files;
    this.backend = new Backend(files.member(0).resolve("cluster.toml"), files.rings());
    this.proxy = new ProxyClient(url(1));
    for (String name : files.replicatedRings()) {
      rings.put(name, files.ring(name));
    }
  }

  /// Its policies go on without a majority.
  static ProbeCluster start(Path root, int proxies, int policies, boolean separate)
      throws IOException {
    return start(root, shape(proxies, policies, separate));
  }

  static ProbeCluster start(Path root, ClusterShape shape) throws IOException {
    return start(root, new LoopbackNetwork(), shape, Map.of());
  }

  static ClusterShape shape(int proxies, int policies, boolean separate) {
    List<Consistency> all = Collections.nCopies(policies, Consistency.AVAILABLE);
    return new ClusterShape(NODES, proxies, all, separate, 7, ClusterShape.PATIENT);
  }

  /// Writes all files, makes the devices, and starts every process.
  ///
  /// @param variables replace keys of the files, at every start of every process
  static ProbeCluster start(
      Path root, Network network, ClusterShape shape, Map<String, String> variables)
      throws IOException {
    ClusterFiles files = new ClusterFiles(root, network, shape, variables);
    files.writeConfig();
    files.makeRings(shape.seed());
    ProbeCluster cluster = new ProbeCluster(network, files);
    try {
      cluster.equip(shape);
      cluster.startAll();
      return cluster;
    } catch (IOException | RuntimeException | Error e) {
      cluster.close();
      throw e;
    }
  }

  private void equip(ClusterShape shape) throws IOException {
    List<String> roles =
        shape.separate()
            ? List.of(RoleMachine.OBJECTS, RoleMachine.LISTINGS)
            : List.of(RoleMachine.NODE);
    List<Path> devices = new ArrayList<>();
    for (int n = 1; n <= shape.nodes(); n++) {
      int member = n;
      List<RoleMachine> servers = roles.stream().map(r -> add(files.server(member, r))).toList();
      nodes.add(new ChaosNode(servers, Medium.directory(files.device(n, "d1")), files));
      devices.add(files.device(n, "d1"));
      devices.add(Files.createDirectories(files.device(n, "d2")));
    }
    files.initDevices(devices);
    shape.proxyMembers().forEach(member -> add(files.server(member, RoleMachine.PROXY)));
  }

  ChaosNode node(int number) {
    return nodes.get(number - 1);
  }

  ClusterFiles files() {
    return files;
  }

  Backend backend() {
    return backend;
  }

  /// @param proxy from 1
  String url(int proxy) {
    return "http://" + host(proxy) + ":" + network.ports().proxy();
  }

  String metricsAddress(int proxy) {
    return host(proxy) + ":" + network.ports().metrics();
  }

  private String host(int proxy) {
    return network.address(files.shape().proxyMembers().get(proxy - 1));
  }

  /// Starts whatever is down and waits until everything is ready.
  ///
  /// @throws AssertionError if a server ends by itself or does not come up
  void startAll() {
    machines().forEach(machine -> machine.launch(Map.of()));
    Ports ports = network.ports();
    for (int n = 1; n <= nodes.size(); n++) {
      for (int port : List.of(ports.object(), ports.container(), ports.account())) {
        awaitReady(network.address(n) + ":" + port);
      }
    }
    for (int member : files.shape().proxyMembers()) {
      awaitReady(network.address(member) + ":" + ports.proxy());
    }
  }

  private void awaitReady(String address) {
    Waiting.until(
        PATIENCE,
        () -> {
          assertThat(machines()).as("logs are in %s", files.root()).allMatch(RoleMachine::isAlive);
          return backend.whyNotReady(address).isEmpty();
        });
    assertThat(backend.whyNotReady(address))
        .as("%s; logs are in %s", address, files.root())
        .isEmpty();
  }

  HttpResponse<byte[]> send(String method, String path, byte[] body, String... headers)
      throws IOException {
    return proxy.send(method, path, body, headers);
  }

  /// A change that a client must be able to make now.
  void does(int status, String method, String path, byte[] body, String... headers)
      throws IOException {
    HttpResponse<byte[]> answer = proxy.send(method, path, body, headers);
    assertThat(answer.statusCode()).as("%s %s", method, path).isEqualTo(status);
  }

  void does(int status, String method, String path, String... headers) throws IOException {
    does(status, method, path, NOTHING, headers);
  }

  /// The primaries of a path below the account: object, container, or the account itself.
  List<Place> primaries(String path) {
    return primaries(of(path), 0);
  }

  /// @param policy of an object; 0 for the others
  List<Place> primaries(ObjectPath path, int policy) {
    Ring ring = ring(path, policy);
    PartitionId partition = ring.partition(hasher.hash(path));
    return ring.primaries(partition).stream().map(d -> place(d, partition, path, policy)).toList();
  }

  /// A path with that prefix whose first primary is on that node.
  String firstOn(int node, String prefix) {
    for (int i = 0; ; i++) {
      if (primaries(prefix + i).getFirst().node() == node) {
        return prefix + i;
      }
    }
  }

  /// The nodes of the primaries of a path below the account.
  Set<Integer> nodesOf(String path, int policy) {
    return primaries(of(path), policy).stream().map(Place::node).collect(Collectors.toSet());
  }

  /// Waits until the devices of a new cluster have compared themselves, and so have a vote.
  @Override
  public void awaitVotes() {
    Waiting.until(PATIENCE, () -> backend.whoLacksAVote().isEmpty());
    assertThat(backend.whoLacksAVote()).isEmpty();
  }

  /// Where a primary that is down is stood in for.
  Place handoff(String path) {
    return handoff(of(path), 0);
  }

  /// @param policy of an object; 0 for the others
  Place handoff(ObjectPath path, int policy) {
    Ring ring = ring(path, policy);
    PartitionId partition = ring.partition(hasher.hash(path));
    RingDevice first =
        StreamSupport.stream(ring.handoffs(partition).spliterator(), false)
            .filter(device -> device.weight() > 0)
            .findFirst()
            .orElseThrow();
    return place(first, partition, path, policy);
  }

  private static Place place(
      RingDevice device, PartitionId partition, ObjectPath path, int policy) {
    int node = device.zone();
    String target = "/" + device.device() + "/" + partition.value() + path;
    return new Place(node, device.address(), target, policy);
  }

  private static ObjectPath of(String path) {
    String[] parts = path.split("/", 3);
    return switch (parts.length) {
      case 1 -> ObjectPath.account(ProxyClient.ACCOUNT);
      case 2 -> ObjectPath.container(ProxyClient.ACCOUNT, parts[1]);
      default -> ObjectPath.object(ProxyClient.ACCOUNT, parts[1], parts[2]);
    };
  }

  private Ring ring(ObjectPath path, int policy) {
    String name =
        path.object() != null
            ? ClusterFiles.ringName(policy)
            : path.container() != null ? "container" : "account";
    return Objects.requireNonNull(rings.get(name), name);
  }

  HttpResponse<byte[]> ask(Place place, String query, String... headers) throws IOException {
    List<String> all = new ArrayList<>(List.of(headers));
    if (place.policy() > 0) {
      all.addAll(List.of("X-Backend-Storage-Policy-Index", "" + place.policy()));
    }
    return backend.get(place.address(), place.target() + query, all.toArray(String[]::new));
  }

  HttpResponse<byte[]> ask(Place place) throws IOException {
    return ask(place, "");
  }

  /// Waits until a server's own answer is as wanted.
  void await(
      Place place,
      String query,
      String what,
      Predicate<HttpResponse<byte[]>> wanted,
      String... headers) {
    String[] last = {""};
    boolean came =
        Waiting.until(
            PATIENCE,
            () -> {
              try {
                HttpResponse<byte[]> answer = ask(place, query, headers);
                last[0] =
                    answer.statusCode()
                        + " "
                        + answer.headers().map()
                        + " "
                        + new String(answer.body(), 0, Math.min(300, answer.body().length));
                return wanted.test(answer);
              } catch (IOException e) {
                last[0] = e.toString();
                return false;
              }
            });
    assertThat(came).as("%s on %s: %s", what, place, last[0]).isTrue();
  }

  /// Waits until nothing is known there, not even that something was deleted.
  void awaitEmpty(Place place) {
    await(
        place,
        "",
        "given away",
        answer ->
            answer.statusCode() == 404
                && ObjectReads.header(answer, "X-Backend-Timestamp").isEmpty());
  }

  @Override
  public void close() {
    super.close();
    network.close();
  }
}
