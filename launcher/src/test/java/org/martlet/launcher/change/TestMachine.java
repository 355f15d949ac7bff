package org.martlet.launcher.change;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.model.ByteSize;
import org.martlet.common.runtime.Readiness;
import org.martlet.common.runtime.Waiting;
import org.martlet.control.audit.AuditConfig;
import org.martlet.control.change.ConsoleChanges;
import org.martlet.control.change.Installation;
import org.martlet.control.change.Rollout;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.LayoutStore;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.disk.MachineDisks;
import org.martlet.control.layout.ErasureWish;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.layout.Member;
import org.martlet.control.log.ProcessLog;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.ManagedToml;
import org.martlet.control.machine.Network;
import org.martlet.control.machine.RingKind;
import org.martlet.control.operator.UserMistake;
import org.martlet.launcher.role.ProxyService;
import org.martlet.launcher.role.Running;
import org.martlet.launcher.role.SharedRuntime;
import org.martlet.launcher.role.StorageNode;
import org.martlet.launcher.serve.Setup;
import org.martlet.proxyserver.ProxyServer;
import org.martlet.proxyserver.ProxyServerConfig;
import org.martlet.proxyserver.StartGate;
import org.martlet.storageservice.SmallObjects;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A machine with a proxy and a storage node in this process, at a loopback address of its own.
public final class TestMachine implements AutoCloseable {
  private static final KeyValueConfig MEMORY =
      new KeyValueConfig(ByteSize.ofMiB(16), ByteSize.ofMiB(8), 2, 64);
  private static final int PORTS = 6;

  /// No port is given twice, because tests run at the same time.
  private static final AtomicInteger NEXT_PORT = new AtomicInteger(21_000);

  public final Home home;
  private final Running running = new Running();
  private Cluster cluster;
  private NodeClient client;
  private Readiness readiness;
  private ProxyServer proxy;
  private SmallObjects objects;

  private TestMachine(Home home) {
    this.home = home;
  }

  /// A cluster of one.
  static TestMachine first(Path root, int disks) throws IOException {
    return first(root, disks, toml -> {});
  }

  /// @param proxy changes the proxy's settings
  public static TestMachine first(Path root, int disks, Consumer<ManagedToml> proxy)
      throws IOException {
    return configured(root, disks, home -> home.edit(ConfigRole.PROXY_SERVER, proxy));
  }

  /// Changes the settings before the first start.
  public interface Settings {
    void change(Home home) throws IOException;
  }

  public static TestMachine configured(Path root, int disks, Settings settings) throws IOException {
    TestMachine machine = founding(root, disks);
    settings.change(machine.home);
    machine.start().readiness.started();
    Waiting.await("its devices are open", () -> machine.readiness.whyNot().isEmpty());
    return machine;
  }

  /// A machine with one disk that joins the cluster of this one.
  TestMachine invite(Path root, int number) throws IOException {
    TestMachine other = joining(root, number);
    Member member = other.member();
    new LayoutFile(other.home.rings()).install(store().change(layout -> layout.with(member)));
    return other.start();
  }

  /// A new cluster with a machine for each fragment, in which no data has to move.
  static List<TestMachine> coded(Path root, Scheme scheme) throws IOException {
    TestMachine first = founding(root, 1);
    List<TestMachine> all = new ArrayList<>(List.of(first));
    Layout layout = Layout.first(first.member());
    while (all.size() < scheme.fragments()) {
      all.add(first.joining(root, all.size() + 1));
      layout = layout.with(all.getLast().member());
    }
    layout = ErasureWish.founding(layout, scheme, Instant.now()).withRevision(2);
    for (TestMachine machine : all) {
      new LayoutFile(machine.home.rings()).install(layout);
      machine.start();
    }
    return all;
  }

  private static TestMachine founding(Path root, int disks) throws IOException {
    TestMachine first = new TestMachine(new Home(root.resolve("1/home")));
    Setup.found(first.home, network(1), Optional.empty(), disks(root, 1, disks));
    return first;
  }

  private TestMachine joining(Path root, int number) throws IOException {
    TestMachine other = new TestMachine(new Home(root.resolve(number + "/home")));
    other.home.makeDirectories();
    other.home.write(other.home.clusterFile(), Files.readString(home.clusterFile()));
    Setup.join(other.home, network(number), Optional.empty(), disks(root, number, 1));
    return other;
  }

  private Member member() throws IOException {
    return Setup.member(home, home.machine());
  }

  private static List<Path> disks(Path root, int number, int count) throws IOException {
    List<Path> disks = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      disks.add(Files.createDirectories(root.resolve(number + "/d" + i)));
    }
    return disks;
  }

  /// The ports lie below those that the system gives out.
  private static Network network(int number) {
    String address = "127.0.3." + (100 + number);
    int first = NEXT_PORT.getAndAdd(PORTS);
    while (!areFree(address, first)) {
      first = NEXT_PORT.getAndAdd(PORTS);
    }
    return new Network(
        address, address, new Network.Ports(first + 4, first + 5, first), Network.Https.OFF);
  }

  private static boolean areFree(String address, int first) {
    return IntStream.range(first, first + PORTS)
        .allMatch(
            port -> {
              try (ServerSocket socket =
                  new ServerSocket(port, 1, InetAddress.getByName(address))) {
                return socket.isBound();
              } catch (IOException e) {
                return false;
              }
            });
  }

  /// Neither busy processors nor a full disk may hold the data back.
  private void liftLimits() throws IOException {
    home.edit(
        ConfigRole.REPLICATOR,
        toml ->
            toml.set("replication", "interval", "3 s")
                .set("replication", "requests_per_second", 0)
                .set("replication", "percent_beside_clients", 100));
    home.edit(
        ConfigRole.OBJECT_SERVER,
        toml -> toml.set("store", "reserve_percent", 0).set("store", "reserve_hard_percent", 0));
    home.edit(
        ConfigRole.CONTAINER_SERVER,
        toml ->
            toml.set("requests", "reserve_percent", 0).set("requests", "reserve_hard_percent", 0));
  }

  private TestMachine start() throws IOException {
    liftLimits();
    cluster = ServerFiles.cluster(home.clusterFile());
    SharedRuntime runtime =
        running.add(
            "runtime",
            new SharedRuntime(
                MEMORY, cluster, ProcessLog.quiet(), AuditConfig.DEFAULT.orIn(home.audit())));
    readiness = runtime.readiness();
    client = NodeClient.over(runtime.client(), cluster, Duration.ofSeconds(30));
    StorageNode.startBesideProxy(home.etc(), cluster, runtime, running);
    proxy =
        ProxyService.start(
                home.file(ConfigRole.PROXY_SERVER), StartGate.OPEN, cluster, runtime, running)
            .proxy();
    objects = proxy.ownObjects("test", SmallObjects.MAX_BYTES);
    return this;
  }

  /// Its own proxy.
  public ProxyServer proxy() {
    return proxy;
  }

  /// Starts one more proxy, as another process would.
  public ProxyServer proxy(ProxyServerConfig config) throws IOException {
    SharedRuntime runtime =
        running.add(
            "runtime", new SharedRuntime(MEMORY, cluster, ProcessLog.quiet(), AuditConfig.DEFAULT));
    return ProxyService.start(config, false, cluster, runtime, running).proxy();
  }

  String address() {
    return home.machine().network().address();
  }

  public Cluster cluster() {
    return cluster;
  }

  NodeClient client() {
    return client;
  }

  Layout copy() {
    return cluster.layout().orElseThrow();
  }

  LayoutStore store() {
    return new LayoutStore(cluster, client);
  }

  Rollout rollout(Writer progress) {
    return new Rollout(cluster, client, store(), new PrintWriter(progress), Optional.empty());
  }

  ConsoleChanges console() {
    return running.add(
        "console",
        new ConsoleChanges(
            cluster,
            client,
            Installation.of(cluster, false, Optional.empty()),
            new MachineDisks(cluster, client)::of));
  }

  /// New disks vote only after their first pass of replication.
  void awaitVotes() {
    for (RingKind kind : RingKind.values()) {
      Waiting.await(
          "votes in " + kind,
          () -> {
            String report =
                NodeClient.await(
                        client.send(
                            home.machine().network().storage(kind),
                            "GET",
                            "/recon/martlet/devices"))
                    .body();
            List<JsonNode> disks =
                JsonMapper.shared()
                    .readTree(report)
                    .findValues(kind == RingKind.OBJECT ? "votes_in" : "filling");
            return disks.size() == home.machine().disks().size()
                && disks.stream()
                    .noneMatch(
                        disk ->
                            disk.isArray()
                                ? disk.size() < cluster.policies().all().size()
                                : disk.asBoolean());
          });
    }
  }

  /// Objects through its proxy.
  SmallObjects objects() {
    return objects;
  }

  /// Runs a command on this machine.
  ///
  /// @return all that it prints; a mistake is its last line
  String run(Callable<Integer> command, String... arguments) {
    StringWriter text = new StringWriter();
    CommandLine line = new CommandLine(command);
    line.setOut(new PrintWriter(text)).setErr(new PrintWriter(text));
    List<String> all = new ArrayList<>(List.of("--cluster", home.clusterFile().toString()));
    all.addAll(List.of(arguments));
    line.parseArgs(all.toArray(String[]::new));
    try {
      command.call();
    } catch (UserMistake e) {
      text.append("martlet: ").append(e.getMessage());
    } catch (Exception e) {
      throw new AssertionError(e);
    }
    return text.toString();
  }

  @Override
  public void close() {
    running.close();
  }
}
