package org.martlet.e2e.chaos;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.e2e.Ext4Image;
import org.martlet.e2e.MartletProcess;

/// Every member is a host of its own: a network namespace on one bridge. The machine itself, with
/// controller and checker, is on the bridge as well and never cut off.
///
/// One way is cut by a wrong hardware address of the peer in the sender's neighbour table: frames
/// go to nobody, in silence, also those of open connections.
final class NamespaceNetwork implements Network {
  private static final String NOBODY = "02:00:00:00:00:01";

  private record Cut(int from, int to) {}

  private final String name;
  private final int subnet;
  private final int members;
  private final Set<Cut> cuts = new HashSet<>();
  private final Set<Integer> moved = new HashSet<>();

  private NamespaceNetwork(String name, int subnet, int members) {
    this.name = name;
    this.subnet = subnet;
    this.members = members;
  }

  /// Why there can be none here; empty where there can.
  static Optional<String> missing() {
    if (!"root".equals(System.getProperty("user.name"))) {
      return Optional.of("network namespaces need root");
    }
    if (!Ext4Image.isInstalled("ip")) {
      return Optional.of("ip is not installed");
    }
    String probe = "mt" + ProcessHandle.current().pid();
    if (run("ip", "netns", "add", probe).exitCode() != 0) {
      return Optional.of("network namespaces cannot be made here");
    }
    boolean bridged = run("ip", "link", "add", probe, "type", "bridge").exitCode() == 0;
    run("ip", "link", "del", probe);
    run("ip", "netns", "del", probe);
    return bridged ? Optional.empty() : Optional.of("bridges cannot be made here");
  }

  private static MartletProcess.Finished run(String... command) {
    return MartletProcess.run(List.of(command), Path.of("/"));
  }

  private static void must(String... command) {
    MartletProcess.Finished finished = run(command);
    if (finished.exitCode() != 0) {
      throw new IllegalStateException(List.of(command) + " printed: " + finished.output());
    }
  }

  /// @param members their numbers begin with 1
  static NamespaceNetwork create(int members) {
    long pid = ProcessHandle.current().pid();
    NamespaceNetwork network = new NamespaceNetwork("mt" + pid, 1 + (int) (pid % 250), members);
    try {
      network.build();
    } catch (RuntimeException e) {
      network.close();
      throw e;
    }
    return network;
  }

  private void build() {
    must("ip", "link", "add", name, "type", "bridge");
    must("ip", "addr", "add", "10.177." + subnet + ".1/24", "dev", name);
    must("ip", "link", "set", name, "up");
    for (int member = 1; member <= members; member++) {
      String space = space(member);
      must("ip", "netns", "add", space);
      String outside = name + "v" + member;
      must("ip", "link", "add", outside, "type", "veth", "peer", "name", "eth0", "netns", space);
      must("ip", "link", "set", outside, "master", name, "up");
      ip(member, List.of("addr", "add", address(member) + "/24", "dev", "eth0"));
      ip(member, List.of("link", "set", "eth0", "up"));
      ip(member, List.of("link", "set", "lo", "up"));
    }
  }

  private String space(int member) {
    return name + "n" + member;
  }

  @Override
  public String address(int member) {
    return "10.177." + subnet + "." + ((moved.contains(member) ? 110 : 10) + member);
  }

  @Override
  public Ports ports() {
    return new Ports(6200, 6201, 6202, 8080);
  }

  @Override
  public List<String> prefix(int member) {
    // Not "ip netns exec": that gives each process mounts of its own, which keep disks busy.
    return List.of("nsenter", "--net=/run/netns/" + space(member));
  }

  @Override
  public void move(int member) {
    ip(member, List.of("addr", "del", address(member) + "/24", "dev", "eth0"));
    if (!moved.remove(member)) {
      moved.add(member);
    }
    ip(member, List.of("addr", "add", address(member) + "/24", "dev", "eth0"));
  }

  @Override
  public void cut(int from, int to) {
    neighbour(from, "replace", to, List.of("lladdr", NOBODY, "nud", "permanent"));
    cuts.add(new Cut(from, to));
  }

  private void neighbour(int from, String what, int to, List<String> more) {
    List<String> arguments = new ArrayList<>(List.of("neigh", what, address(to), "dev", "eth0"));
    arguments.addAll(more);
    ip(from, arguments);
  }

  /// Not `ip -n`, which copies all mounts, too.
  private void ip(int member, List<String> arguments) {
    List<String> command = new ArrayList<>(prefix(member));
    command.add("ip");
    command.addAll(arguments);
    must(command.toArray(String[]::new));
  }

  @Override
  public void healAllBut(int member) {
    for (Cut cut : List.copyOf(cuts)) {
      if (cut.from() != member && cut.to() != member) {
        neighbour(cut.from(), "del", cut.to(), List.of());
        cuts.remove(cut);
      }
    }
  }

  @Override
  public void close() {
    for (int member = 1; member <= members; member++) {
      run("ip", "netns", "del", space(member));
      run("ip", "link", "del", name + "v" + member);
    }
    run("ip", "link", "del", name);
  }
}
