package org.martlet.e2e.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingFile;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.RingBuilding;
import org.martlet.e2e.machine.RoleMachine;
import org.martlet.keymanager.KeyFile;

/// Everything that is written for a cluster before it starts, and its rings.
///
/// Each member has its own copy of the rings, so that they can reach it late. Every node has two
/// devices; the second ones have no weight at first, a change of the rings gives them some. In a
/// ring of fragments, both have weight.
final class ClusterFiles {
  static final List<String> SERVICES = List.of("object", "container", "account");
  static final String SECRET = "a secret of the chaos that is long";
  static final String HASH_SUFFIX = "of the chaos";
  static final int PART_POWER = 7;

  private static final String REPLICATION =
      """
      [replication]
      interval = "3 s"
      percent_beside_clients = 100
      response_timeout = "%1$d s"
      idle_timeout = "%1$d s"
      [expirer]
      interval = "2 s"
      grace = "2 s"
      [account_reaper]
      interval = "2 s"
      [reconciler]
      interval = "2 s"
      """;

  /// Enough for an image that a fault fills, and little of a disk that other files have filled.
  private static final String RESERVE = "reserve_percent = 0.02\nreserve_hard_percent = 0.01";

  private final Path root;
  private final Network network;
  private final Ports ports;
  private final ClusterShape shape;
  private final Map<String, String> variables;

  ClusterFiles(Path root, Network network, ClusterShape shape, Map<String, String> variables) {
    this.root = root;
    this.network = network;
    this.ports = network.ports();
    this.shape = shape;
    this.variables = Map.copyOf(variables);
  }

  Path root() {
    return root;
  }

  /// Where what was given to everybody lies.
  Path rings() {
    return root.resolve("rings");
  }

  Path member(int member) {
    return root.resolve(name(member));
  }

  Path log(int member) {
    return root.resolve(name(member) + ".log");
  }

  /// A server of a member. It has only the settings of these files, and logs to a file.
  RoleMachine server(int member, String role) {
    return new RoleMachine(role, member(member), MartletProcess.home()) {
      {
        unset(variables());
        variables.forEach(this::set);
      }

      @Override
      protected MartletProcess spawn(Map<String, String> environment, List<String> command) {
        return MartletProcess.start(environment, command, ClusterFiles.this.log(member));
      }
    };
  }

  private String name(int member) {
    int proxy = shape.proxyMembers().indexOf(member);
    return proxy < 0 ? "node" + member : "proxy" + (proxy + 1);
  }

  Path device(int node, String name) {
    return member(node).resolve("devices").resolve(name);
  }

  static void martlet(List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(MartletProcess.home() + "/martlet"));
    command.addAll(arguments);
    MartletProcess.Finished finished = MartletProcess.run(command, null);
    if (finished.exitCode() > 1) {
      throw new AssertionError(command + " printed:\n" + finished.output());
    }
  }

  void ringBuilder(String service, String... arguments) {
    List<String> all = new ArrayList<>(List.of(rings().resolve(service + ".builder").toString()));
    all.addAll(List.of(arguments));
    RingBuilding.run(all);
  }

  /// One ring for each service, and for each further policy another of objects.
  List<String> replicatedRings() {
    List<String> names = new ArrayList<>(SERVICES);
    for (int policy = 1; policy < shape.policies().size(); policy++) {
      names.add(ringName(policy));
    }
    return names;
  }

  List<String> ringNames() {
    List<String> names = replicatedRings();
    shape.erasure().map(Erasure::ringName).ifPresent(names::add);
    return names;
  }

  /// A ring as it was last given to everybody.
  Ring ring(String name) throws IOException {
    return RingFile.read(rings().resolve(name + ".ring.gz"));
  }

  ClusterShape shape() {
    return shape;
  }

  /// The policy of a ring of objects; 0 for the others.
  static int policyOf(String ring) {
    return ring.contains("-") ? Integer.parseInt(ring.split("-", 2)[1]) : 0;
  }

  /// Of a policy's objects.
  static String ringName(int policy) {
    return policy == 0 ? "object" : "object-" + policy;
  }

  /// What clients write in `X-Storage-Policy`.
  static String policyName(int policy) {
    return "Policy-" + policy;
  }

  void makeRings(long seed) throws IOException {
    Files.createDirectories(rings());
    for (String service : ringNames()) {
      int replicas = shape.erasure().map(erasure -> erasure.replicas(service)).orElse(3);
      ringBuilder(service, "create", "" + PART_POWER, "" + replicas, "0");
      boolean ofFragments = !replicatedRings().contains(service);
      if (ofFragments) {
        // No node gets two fragments of a body, whatever the weights.
        ringBuilder(service, "set_overload", "1000%");
      }
      List<String> add = new ArrayList<>(List.of("add"));
      for (String device : List.of("d1", "d2")) {
        for (int n = 1; n <= shape.nodes(); n++) {
          String port = ":" + ports.of(service);
          String address = network.address(n) + port + "R" + network.replicationAddress(n) + port;
          add.addAll(
              List.of(
                  "r1z" + n + "-" + address + "/" + device,
                  device.equals("d1") ? "100" : ofFragments ? "30" : "0"));
        }
      }
      ringBuilder(service, add.toArray(String[]::new));
      ringBuilder(service, "rebalance", "" + seed);
    }
    for (int member = 0; member < shape.members(); member++) {
      giveRings(member);
    }
  }

  /// Copies the rings as they are now to one member, each in one step.
  void giveRings(int member) throws IOException {
    Path to = Files.createDirectories(member(member).resolve("rings"));
    for (String service : ringNames()) {
      String name = service + ".ring.gz";
      Path arriving = to.resolve(name + ".arriving");
      Files.copy(rings().resolve(name), arriving, StandardCopyOption.REPLACE_EXISTING);
      Files.move(
          arriving,
          to.resolve(name),
          StandardCopyOption.ATOMIC_MOVE,
          StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /// Whether a member has the rings as they are now.
  boolean hasRings(int member) throws IOException {
    for (String service : ringNames()) {
      String name = service + ".ring.gz";
      if (Files.mismatch(rings().resolve(name), member(member).resolve("rings").resolve(name))
          >= 0) {
        return false;
      }
    }
    return true;
  }

  void writeConfig() throws IOException {
    for (int member = 0; member < shape.members(); member++) {
      Files.createDirectories(member(member));
      Files.writeString(
          member(member).resolve("cluster.toml"),
          """
          [cluster]
          hash_suffix = "%s"
          secret = "%s"
          ring_directory = "rings"
          consistency = "available"
          expiry_keeps_versions = false
          format = %d
          """
                  .formatted(HASH_SUFFIX, SECRET, DeviceIdentity.FORMAT_VERSION)
              + policyTables());
    }
    KeyFile.create(root.resolve("master-keys"));
    for (int member : shape.proxyMembers()) {
      Files.writeString(member(member).resolve("proxy-server.toml"), proxy(member));
    }
    for (int n = 1; n <= shape.nodes(); n++) {
      Files.writeString(member(n).resolve("object-server.toml"), objects(n));
      Files.writeString(member(n).resolve("container-server.toml"), listings(n));
      Files.writeString(
          member(n).resolve("replicator.toml"), REPLICATION.formatted(shape.patience() + 1));
    }
  }

  private String policyTables() {
    StringBuilder tables = new StringBuilder();
    for (int policy = 0; policy < shape.policies().size(); policy++) {
      tables.append(
          """
          [[storage_policy]]
          index = %d
          name = "%s"
          default = %b
          """
              .formatted(policy, policyName(policy), policy == 0));
      if (shape.policies().get(policy) == Consistency.STRONG) {
        tables.append("consistency = \"strong\"\n");
      }
      if (shape.erasure().isPresent()) {
        tables.append(shape.erasure().get().keys(policy));
      }
    }
    shape.erasure().map(Erasure::table).ifPresent(tables::append);
    return tables.toString();
  }

  private String proxy(int member) {
    return """
        [listen]
        bind_ip = "%1$s"
        bind_port = %2$d
        max_connections = 256
        [metrics]
        bind_ip = "%1$s"
        bind_port = %3$d
        [client_api]
        allow_account_management = true
        [backend]
        node_timeout = "%4$d s"
        error_suppression_interval = "5 s"
        [encryption]
        key = "file/default"
        [encryption.managers.file]
        type = "file"
        path = "../master-keys"
        [tempauth]
        [[tempauth.user]]
        account = "test"
        user = "tester"
        key = "testing"
        groups = [".admin"]
        [[tempauth.user]]
        account = "admin"
        user = "admin"
        key = "admin"
        groups = [".reseller_admin"]
        """
        .formatted(network.address(member), ports.proxy(), ports.metrics(), shape.patience());
  }

  private String objects(int n) {
    return """
        [server]
        host = "%s"
        port = %d
        max_connections = 256
        drain_grace = "0 s"
        drain = "2 s"
        [devices]
        root = "%s"
        mount_check = false
        [requests]
        queue_wait = "10 s"
        [memory]
        incoming = "32 MiB"
        outgoing = "64 MiB"
        [store]
        volume_limit = "16 MiB"
        inline_limit = "64 KiB"
        compaction_interval = "5 s"
        leaf_bits = %d
        %s
        [outbox]
        interval = "1 s"
        retry_max = "5 s"
        bypass = "2 s"
        """
        .formatted(
            network.address(n), ports.object(), member(n).resolve("devices"), PART_POWER, RESERVE);
  }

  private String listings(int n) {
    return """
        [server]
        host = "%s"
        container_port = %d
        account_port = %d
        max_connections = 256
        drain_grace = "0 s"
        drain = "2 s"
        [devices]
        root = "%s"
        mount_check = false
        [requests]
        queue_wait = "10 s"
        batch_memory = "16 MiB"
        %s
        [store]
        busy_after = "10 s"
        [reports]
        interval = "1 s"
        """
        .formatted(
            network.address(n),
            ports.container(),
            ports.account(),
            member(n).resolve("devices"),
            RESERVE);
  }

  /// As an operator does once for each disk. The cluster is the same on all machines.
  void initDevices(List<Path> devices) {
    List<String> command = new ArrayList<>(List.of("init-device", "--no-mount-check", "--cluster"));
    command.add(member(0).resolve("cluster.toml").toString());
    devices.forEach(device -> command.add(device.toString()));
    martlet(command);
  }
}
