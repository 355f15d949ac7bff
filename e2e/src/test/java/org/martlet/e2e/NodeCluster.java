package org.martlet.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.e2e.machine.Cluster;
import org.martlet.e2e.machine.RoleMachine;

/// A proxy and storage nodes as processes of their own, started from the samples in `etc/` as an
/// operator would: rings, files edited, one command each.
///
/// Node n has the address 127.0.0.n, so that the rings see servers apart; they have the address or
/// a name, which each process looks up in the file `hosts` of its directory.
final class NodeCluster extends Cluster<RoleMachine> {
  private static final String ERASURE = "erasure = \"2+1\"";
  private static final Pattern SECRETS_READ =
      Pattern.compile("cluster.toml was read again: .*secret");

  private final Path root;
  private final int nodes;
  private final boolean named;
  private final Map<String, String> environment;
  private final int objectPort;
  private final int containerPort;
  private final int accountPort;
  private final int proxyPort;
  private final int metricsPort;
  private final int consolePort;
  private final Map<String, RoleMachine> byName = new HashMap<>();

  /// The checkout whose samples are copied, and whose processes are started.
  private Path release = MartletProcess.home();

  private int format = 5;

  /// The tables of `cluster.toml`, and the rings that they need beside `object`.
  private String policies = "";

  private List<String> policyRings = List.of();

  private NodeCluster(Path root, int nodes, boolean named, Map<String, String> environment)
      throws IOException {
    this.root = root;
    this.nodes = nodes;
    this.named = named;
    this.environment = environment;
    List<Integer> ports = FreePorts.find(6);
    this.objectPort = ports.get(0);
    this.containerPort = ports.get(1);
    this.accountPort = ports.get(2);
    this.proxyPort = ports.get(3);
    this.metricsPort = ports.get(4);
    this.consolePort = ports.get(5);
  }

  /// Writes all files and rings, and starts every process.
  static NodeCluster start(Path root, int nodes) throws IOException {
    return start(root, nodes, Map.of());
  }

  /// The same with variables that stand in for keys of the files.
  static NodeCluster start(Path root, int nodes, Map<String, String> environment)
      throws IOException {
    return start(new NodeCluster(root, nodes, false, environment), nodes);
  }

  /// The same with erasure coding 2+1 in its policy.
  static NodeCluster startCoded(Path root, int nodes, Map<String, String> environment)
      throws IOException {
    NodeCluster cluster = new NodeCluster(root, nodes, false, environment);
    cluster.policies = policy(0, "coded", "default = true", ERASURE);
    cluster.policyRings = List.of("fragments");
    return start(cluster, nodes);
  }

  /// The same with erasure coding only for the storage class `STANDARD_IA`.
  static NodeCluster startWithCodedClass(Path root, int nodes, Map<String, String> environment)
      throws IOException {
    NodeCluster cluster = new NodeCluster(root, nodes, false, environment);
    cluster.policies =
        policy(0, "replicated", "default = true")
            + policy(1, "coded", "storage_class = \"STANDARD_IA\"", ERASURE);
    cluster.policyRings = List.of("object-1", "fragments-1");
    return start(cluster, nodes);
  }

  private static String policy(int index, String name, String... lines) {
    return "\n[[storage_policy]]\nindex = %d\nname = \"%s\"\n%s\n"
        .formatted(index, name, String.join("\n", lines));
  }

  /// The same from the checkout of an earlier release, with its disk format.
  static NodeCluster startOf(Path release, int format, Path root, int nodes) throws IOException {
    NodeCluster cluster = new NodeCluster(root, nodes, false, Map.of());
    cluster.release = release;
    cluster.format = format;
    return start(cluster, nodes);
  }

  /// The same with names in the rings: `node1`, `node2` …
  ///
  /// @param known to the proxy, and where they lead
  static NodeCluster startNamed(Path root, int nodes, Map<String, String> known)
      throws IOException {
    NodeCluster cluster = new NodeCluster(root, nodes, true, Map.of());
    for (int n = 1; n <= nodes; n++) {
      cluster.writeHosts("node" + n, trueNames(nodes));
    }
    cluster.writeHosts("proxy", known);
    return start(cluster, nodes);
  }

  static Map<String, String> trueNames(int nodes) {
    Map<String, String> names = new LinkedHashMap<>();
    for (int n = 1; n <= nodes; n++) {
      names.put("node" + n, "127.0.0." + n);
    }
    return names;
  }

  /// Tells a node or the proxy what names mean.
  void writeHosts(String process, Map<String, String> names) throws IOException {
    StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
    names.forEach((name, address) -> hosts.append(address).append(' ').append(name).append('\n'));
    Files.createDirectories(directory(process));
    Files.writeString(directory(process).resolve("hosts"), hosts.toString());
  }

  private static NodeCluster start(NodeCluster cluster, int nodes) throws IOException {
    cluster.writeRings();
    for (int n = 1; n <= nodes; n++) {
      cluster.writeNode(n);
    }
    cluster.writeProxy();
    ObjectServerProcess.initDevices(
        cluster.release,
        cluster.clusterFile(),
        IntStream.rangeClosed(1, nodes)
            .mapToObj(n -> cluster.directory("node" + n).resolve("devices/d1"))
            .toList());
    // Node 1 runs its services as two processes, the others as one.
    cluster.start("node1", RoleMachine.OBJECTS);
    cluster.start("node1-listings", RoleMachine.LISTINGS);
    for (int n = 2; n <= nodes; n++) {
      cluster.start("node" + n, RoleMachine.NODE);
    }
    cluster.start("proxy", RoleMachine.PROXY);
    cluster.machines().forEach(RoleMachine::awaitReady);
    return cluster;
  }

  private void writeRings() throws IOException {
    Path rings = Files.createDirectories(root.resolve("rings"));
    Map<String, Integer> ports =
        new HashMap<>(
            Map.of("object", objectPort, "container", containerPort, "account", accountPort));
    policyRings.forEach(ring -> ports.put(ring, objectPort));
    for (Map.Entry<String, Integer> ring : ports.entrySet()) {
      String builder = rings.resolve(ring.getKey() + ".builder").toString();
      ringBuilder(builder, "create", "8", "3", "1");
      List<String> add = new ArrayList<>(List.of(builder, "add"));
      for (int n = 1; n <= nodes; n++) {
        String host = named ? "node" + n : "127.0.0." + n;
        add.addAll(List.of("r1z" + n + "-" + host + ":" + ring.getValue() + "/d1", "100"));
      }
      ringBuilder(add.toArray(String[]::new));
      // With a seed: what a PUT costs depends on the nodes that have its container.
      ringBuilder(builder, "rebalance", "1");
    }
  }

  private static void ringBuilder(String... arguments) {
    RingBuilding.run(List.of(arguments));
  }

  private String sample(String name) throws IOException {
    return Files.readString(release.resolve("etc").resolve(name));
  }

  /// Sets a line of a sample, whether it is commented out or not.
  private static String set(String sample, String key, String value) {
    String changed =
        Pattern.compile("(?m)^(# )?" + key + " = .*$")
            .matcher(sample)
            .replaceFirst(key + " = " + value.replace("\\", "\\\\").replace("$", "\\$"));
    if (changed.equals(sample)) {
      throw new AssertionError("the sample has no line for " + key);
    }
    return changed;
  }

  private void writeCluster(Path directory) throws IOException {
    String cluster = sample("cluster.toml");
    cluster = set(cluster, "hash_suffix", "\"of the test\"");
    cluster = set(cluster, "secret", "\"a secret of the test that is long\"");
    cluster = set(cluster, "format", "" + format);
    cluster = set(cluster, "ring_directory", "\"" + root.resolve("rings") + "\"");
    cluster += policies;
    // Nothing is ever sent there: it is for what servers tell of receivers.
    cluster += "\n[[event_receiver]]\nname = \"unused\"\nurl = \"http://127.0.0.1/\"\n";
    Files.writeString(directory.resolve("cluster.toml"), cluster);
  }

  private Path directory(String name) {
    return root.resolve(name);
  }

  private void writeNode(int n) throws IOException {
    Path directory = Files.createDirectories(directory("node" + n));
    Path devices = directory.resolve("devices");
    Files.createDirectories(devices.resolve("d1"));
    writeCluster(directory);
    String objects = set(sample("object-server.toml"), "host", "\"127.0.0." + n + "\"");
    objects = set(objects, "port", "" + objectPort);
    objects = set(objects, "mount_check", "false");
    Files.writeString(
        directory.resolve("object-server.toml"), set(objects, "root", "\"" + devices + "\""));
    String listings = set(sample("container-server.toml"), "host", "\"127.0.0." + n + "\"");
    listings = set(listings, "mount_check", "false");
    listings = set(listings, "container_port", "" + containerPort);
    listings = set(listings, "account_port", "" + accountPort);
    Files.writeString(
        directory.resolve("container-server.toml"), set(listings, "root", "\"" + devices + "\""));
  }

  private void writeProxy() throws IOException {
    Path directory = Files.createDirectories(directory("proxy"));
    writeCluster(directory);
    String proxy = set(sample("proxy-server.toml"), "bind_port", "" + proxyPort);
    // The first line of that name that is left is in [metrics], the next in [console].
    for (int port : new int[] {metricsPort, consolePort}) {
      proxy =
          set(proxy, "# bind_port", "" + port)
              .replace("# bind_port = " + port, "bind_port = " + port);
    }
    Files.writeString(
        directory.resolve("proxy-server.toml"),
        proxy
            + """

            [[tempauth.user]]
            account = "test"
            user = "tester"
            key = "testing"
            groups = [".admin"]
            """);
  }

  private void start(String name, String role) {
    RoleMachine machine = new RoleMachine(role, directory(name.replace("-listings", "")), release);
    environment.forEach(machine::set);
    if (named) {
      String hosts = " -Djdk.net.hosts.file=" + machine.root().resolve("hosts");
      machine.set("MARTLET_JVM_OPTS", MartletProcess.QUICK_START + hosts);
    }
    byName.put(name, add(machine));
    machine.launch(Map.of());
  }

  /// What commands about the cluster are given.
  Path clusterFile() {
    return directory("proxy").resolve("cluster.toml");
  }

  /// Writes the secrets of one machine anew, whose processes read them while they run.
  ///
  /// @param machine `node1`, `node2` … or `proxy`
  /// @param change how many there were before, and this one
  void changeSecrets(String machine, String lines, int change) throws IOException {
    Path file = directory(machine).resolve("cluster.toml");
    String others =
        Files.readString(file).replaceAll("(?m)^(secret|other_secret|digest_key) = .*\\n", "");
    Files.writeString(file, others.replace("[cluster]\n", "[cluster]\n" + lines + "\n"));
    List<MartletProcess> processes =
        machines().stream()
            .filter(one -> one.root().equals(directory(machine)))
            .map(RoleMachine::server)
            .toList();
    processes.forEach(MartletProcess::reload);
    processes.forEach(process -> process.await(SECRETS_READ, change));
  }

  void kill(String name) {
    byName.get(name).kill();
  }

  /// Kills a process, and starts it from a checkout.
  MartletProcess launchFrom(Path other, String name) {
    RoleMachine machine = byName.get(name);
    machine.kill();
    machine.install(other);
    machine.launch(Map.of());
    return machine.server();
  }

  /// The same, and waits until they serve.
  void restartFrom(Path other, String... names) {
    Stream.of(names).forEach(name -> launchFrom(other, name));
    Stream.of(names).map(byName::get).forEach(RoleMachine::awaitReady);
  }

  MartletProcess process(String name) {
    return byName.get(name).server();
  }

  List<MartletProcess> processes() {
    return machines().stream().map(RoleMachine::server).toList();
  }

  String url() {
    boolean secure = environment.containsKey("MARTLET_PROXY_SERVER__TLS__CERTIFICATE");
    return (secure ? "https" : "http") + "://127.0.0.1:" + proxyPort;
  }

  /// Where each process has its metrics, by its name.
  Map<String, String> metrics() {
    Map<String, String> pages = new LinkedHashMap<>();
    pages.put("proxy", "127.0.0.1:" + metricsPort);
    pages.put("node1", "127.0.0.1:" + objectPort);
    pages.put("node1-listings", "127.0.0.1:" + containerPort);
    for (int n = 2; n <= nodes; n++) {
      pages.put("node" + n, "127.0.0." + n + ":" + objectPort);
    }
    return pages;
  }

  SwiftClient client() {
    return SwiftClient.login(url(), "test:tester", "testing");
  }
}
