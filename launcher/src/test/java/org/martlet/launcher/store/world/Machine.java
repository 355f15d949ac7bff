package org.martlet.launcher.store.world;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.martlet.clusterclient.backend.BackendConfig;
import org.martlet.clusterclient.backend.ErrorLimiter;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.device.LastPass;
import org.martlet.common.disk.DiskSpace;
import org.martlet.common.disk.FaultyDisk;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.wire.FormerPools;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.runtime.Readiness;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.Platform;
import org.martlet.control.layout.Member;
import org.martlet.control.machine.Disks;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.HomeCopies;
import org.martlet.control.machine.Network.Https;
import org.martlet.control.machine.Network.Ports;
import org.martlet.control.status.ClusterStatus;
import org.martlet.control.status.StorageNodes;
import org.martlet.control.status.Survey;
import org.martlet.control.witness.ClockWatch;
import org.martlet.launcher.MachineServices;
import org.martlet.launcher.role.Running;
import org.martlet.launcher.serve.MachineService;
import org.martlet.launcher.serve.ServeArguments;
import org.martlet.launcher.serve.Setup;

/// A machine as `martlet serve` runs it, in this process, at a loopback address of its own.
public final class Machine {
  private static final int PORTS = 6;
  private static final AtomicInteger NEXT_PORTS = new AtomicInteger();
  private static final long DISK_BYTES = 1L << 40;

  public final String host;
  public final List<Path> disks = new ArrayList<>();

  /// A home that lies on the disks is chosen again at each start.
  public volatile Home home;

  private final World world;
  private final MachineTiming timing;
  private final FaultyDisk disk = new FaultyDisk(new RealDisk());
  private final Ports ports;
  private MachineService.Context process;

  Machine(World world, String host, int diskCount) throws IOException {
    this.world = world;
    this.host = host;
    this.timing = new MachineTiming(world.time);
    for (int i = 1; i <= diskCount; i++) {
      disks.add(Files.createDirectories(world.root.resolve(host + "/d" + i)));
    }
    this.home =
        world.keepsHomesOnDisks()
            ? HomeCopies.on(disks.getFirst())
            : new Home(world.root.resolve(host + "/home"));
    this.ports = freePorts();
    world.machines.add(this);
  }

  /// They lie below those that the system gives out.
  private Ports freePorts() throws IOException {
    for (int attempt = 0; ; attempt++) {
      int first = 27_000 + NEXT_PORTS.getAndIncrement() % 500 * PORTS;
      try {
        for (int port = first; port < first + PORTS; port++) {
          new ServerSocket(port, 1, InetAddress.getByName(host)).close();
        }
        return new Ports(first + 4, first + 5, first);
      } catch (BindException taken) {
        if (attempt == 500) {
          throw taken;
        }
      }
    }
  }

  org.martlet.control.machine.Network addresses() {
    return new org.martlet.control.machine.Network(host, host, ports, Https.OFF);
  }

  public Endpoint proxy() {
    return addresses().proxy();
  }

  Member member() throws IOException {
    return Setup.member(home, home.machine());
  }

  /// The settings are the shipped ones, but for waits in real time and for the size of volumes.
  void configure() throws IOException {
    home.edit(
        ConfigRole.PROXY_SERVER,
        toml ->
            toml.set("listen", "drain_grace", "0 s")
                .set("listen", "drain_timeout", "10 ms")
                .set("tempauth", "token_life", "3650 d")
                .set("client_api", "allow_account_management", true));
    // The hash of a stored password takes seconds.
    Files.writeString(
        home.file(ConfigRole.PROXY_SERVER),
        """
        [[tempauth.user]]
        account = "main"
        user = "admin"
        key = "%s"
        groups = [".admin", ".reseller_admin"]
        """
            .formatted(Site.PASSWORD),
        StandardOpenOption.APPEND);
    home.edit(
        ConfigRole.REPLICATOR, toml -> toml.set("replication", "percent_beside_clients", 100));
    home.edit(
        ConfigRole.OBJECT_SERVER,
        toml ->
            toml.set("server", "drain_grace", "0 s")
                .set("server", "drain", "10 ms")
                .set("outbox", "interval", "100 ms")
                .set("store", "volume_limit", "128 KiB")
                .set("store", "disk_kind", "ssd"));
    home.edit(
        ConfigRole.CONTAINER_SERVER,
        toml ->
            toml.set("server", "drain_grace", "0 s")
                .set("server", "drain", "10 ms")
                .set("reports", "interval", "100 ms"));
    // However full the host is.
    showFree(1);
  }

  /// @param share of each disk
  public void showFree(double share) {
    DiskSpace space = new DiskSpace((long) (share * DISK_BYTES), DISK_BYTES);
    for (Path directory : disks) {
      disk.showSpace(home.devices().resolve(directory.getFileName()), space);
      disk.showSpace(directory, space);
    }
  }

  public void start() throws IOException {
    if (process == null) {
      launch();
      awaitReady();
    }
  }

  /// Does not wait until it is ready.
  public void launch() throws IOException {
    FormerPools.awaitRoom();
    timing.loops.clear();
    chooseHome();
    Running running = new Running();
    try {
      process =
          MachineServices.server()
              .startIn(
                  home,
                  new Platform(timing, disk, real -> world.network.from(host, real)),
                  Logbook.PROCESS,
                  running);
    } catch (IOException | RuntimeException e) {
      running.close();
      throw e;
    }
  }

  private void chooseHome() throws IOException {
    if (world.keepsHomesOnDisks()) {
      // A real process would have released its lock when it ended.
      for (Path directory : disks) {
        Files.deleteIfExists(HomeCopies.on(directory).root().resolve("serve.lock"));
      }
      home = ServeArguments.openHome(disks, addresses());
    }
  }

  public boolean isReady() {
    return runs() && process.runtime().readiness().whyNot().isEmpty();
  }

  public void awaitReady() {
    Readiness readiness = process.runtime().readiness();
    world.await("the start of " + host + readiness.whyNot(), () -> readiness.whyNot().isEmpty());
  }

  public void stop() {
    if (process != null) {
      process.running().close();
      process = null;
      timing.loops.clear();
    }
  }

  public boolean runs() {
    return process != null;
  }

  public boolean isAway() {
    return !runs() || world.network.isCut(host);
  }

  public List<Loop> loops() {
    return timing.loops;
  }

  /// Whether one of its disks in the rings was last compared with the others before a moment.
  public boolean lacksPassSince(Instant moment) {
    return runs()
        && cluster().objectRing(cluster().policies().byDefault()).current().devices().stream()
            .filter(device -> device.ip().equals(host))
            .map(device -> home.devices().resolve(device.device()))
            .flatMap(
                root -> Stream.of("object", "container", "account").map(s -> lastPass(root, s)))
            .anyMatch(last -> last.filter(moment::isAfter).isPresent());
  }

  private Optional<Instant> lastPass(Path root, String service) {
    try {
      return new LastPass(disk, root, service).read();
    } catch (IOException damaged) {
      return Optional.empty();
    }
  }

  public InstantSource clock() {
    return timing;
  }

  public boolean doubtsItsClock() {
    return runs() && WitnessedClock.doubt(cluster().timing()).isPresent();
  }

  /// What `martlet confirm-clock` sends from this machine.
  public void confirmClocks() {
    StorageNodes all = new StorageNodes(cluster(), Duration.ofSeconds(30), nodes());
    world.call(
        "confirm-clock",
        () -> all.ask(all.witnesses(), "POST", ClockWatch.PATH, (question, time) -> time));
  }

  public void skew(Duration ahead) {
    timing.skew = ahead;
  }

  /// Puts an empty disk in the place of one, while the machine is off.
  public void replace(Path directory) throws IOException {
    MoreFiles.deleteDirectoryContents(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    chooseHome();
    Disks.make(home, home.machine(), directory);
    home.change(machine -> Disks.recognize(machine, disks));
  }

  public Cluster cluster() {
    return process.cluster();
  }

  /// A client of the storage servers, as this machine's proxy has one.
  public StorageCluster storage() {
    BackendConfig config = BackendConfig.defaults();
    ErrorLimiter limiter = new ErrorLimiter(config.errorLimit(), config.errorInterval(), clock());
    return cluster()
        .view(clock())
        .client(process.runtime().client(), config, limiter, (node, policy, hash) -> {}, clock());
  }

  public NodeClient nodes() {
    return NodeClient.over(process.runtime().client(), cluster(), Duration.ofSeconds(30));
  }

  /// What `martlet status` says on this machine.
  public ClusterStatus status() {
    return world.call(
        "status",
        () ->
            new Survey(new StorageNodes(cluster(), Duration.ofSeconds(30), nodes()), timing)
                .take());
  }

  /// The sum of all series of a metric, of all servers of this machine.
  public long metric(String name) {
    RingDevice own =
        cluster().objectRing(cluster().policies().byDefault()).current().devices().stream()
            .filter(device -> device.ip().equals(host))
            .findFirst()
            .orElseThrow();
    Call scrape = Call.of(Call.Api.UNSIGNED, "GET", "/metrics");
    return new Exchange(new Endpoint(host, own.port()), scrape, answer -> {})
        .finish()
        .text()
        .lines()
        .filter(line -> line.startsWith(name + "{"))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  DeviceCalls callsTo(RingDevice device) {
    Duration patience = Duration.ofSeconds(30);
    return new DeviceCalls(
        new CallEnvironment(
            process.runtime().client(),
            cluster().signature(timing),
            new Timeouts(patience, patience, patience),
            Budget.unlimited()),
        new Endpoint(device.ip(), device.port()),
        device.device());
  }
}
