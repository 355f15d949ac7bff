package org.martlet.control.status;

import static org.martlet.control.status.Findings.host;
import static org.martlet.control.status.Findings.some;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.martlet.control.operator.Words;
import org.martlet.control.status.ClusterStatus.Level;
import org.martlet.control.status.ClusterStatus.Pass;
import org.martlet.control.status.ClusterStatus.PeerDown;
import org.martlet.control.status.ClusterStatus.PeerFault;

/// The problems of replication that an operator should act on. Every device reports every peer that
/// it cannot reach, for every ring. Here each cause becomes one warning, and a cause that a node or
/// device already has a warning for is left out.
final class ReplicationWarnings {
  private static final Duration OVERDUE = Duration.ofHours(24);
  private static final Duration RECENTLY = Duration.ofHours(1);
  private static final long YOUNG_SECONDS = 600;

  private static final String RESUME = "martlet repair resume";

  /// How a server begins the reason for a delay when its own device is at fault.
  private static final String LOCAL_FAULT = "this device:";

  private final ClusterStatus status;
  private final Instant now;

  private final Findings found;

  /// Servers and devices (`address/device`) that have a warning of their own.
  private final TreeSet<String> explained = new TreeSet<>();

  ReplicationWarnings(ClusterStatus status, Instant now, Findings found) {
    this.status = status;
    this.now = now;
    this.found = found;
    for (ClusterStatus.Device device : status.devices()) {
      if (!device.state().equals("online")) {
        explained.add(device.node() + "/" + device.device());
      }
    }
    for (ClusterStatus.ListingDevice device : status.listingDevices()) {
      if (!device.state().equals("online")) {
        explained.add(device.node() + "/" + device.device());
      }
    }
  }

  void find() {
    peersDown();
    peerFaults();
    List<String> paused = nodes(pass -> pass.waiting().contains("paused"));
    if (!paused.isEmpty()) {
      boolean reachesAll =
          status.nodes().stream()
              .filter(node -> paused.contains(node.address()))
              .allMatch(node -> node.services().stream().anyMatch(one -> one.startsWith("object")));
      // The shorter command reaches only processes with an object server.
      String resume = reachesAll ? RESUME : "martlet jobs resume repair";
      found.add(
          Problem.REPLICATION_PAUSED,
          Level.WARNING,
          some(paused),
          "repair is paused",
          Remedy.anywhere(resume, resume));
    }
    heldRecords();
    localFaults();
    List<String> overdue = nodes(this::isOverdue);
    if (!overdue.isEmpty() && paused.isEmpty() && !found.isHindered()) {
      found.add(
          Problem.PASS_OVERDUE,
          Level.WARNING,
          some(overdue),
          "no repair pass has reached all peers for more than a day",
          Remedy.anywhere(
              "martlet status --all says what the passes wait for. If there is nothing, start one",
              "martlet repair pass"));
    }
  }

  private void add(Problem kind, Level level, String about, String problem, String advice) {
    found.add(kind, level, about, problem, Remedy.of(advice));
  }

  /// Nodes that do not answer replication, by the host name or address that peers use for them.
  private void peersDown() {
    record Target(String node, String host) {}
    Set<String> servers = new TreeSet<>();
    Map<Target, Map<String, String>> faults = new LinkedHashMap<>();
    for (Pass pass : status.replication()) {
      for (PeerDown down : pass.peersDown()) {
        if (!isExplained(pass, down.peer())) {
          String server = server(down.peer());
          servers.add(server);
          faults
              .computeIfAbsent(
                  new Target(found.process(server), host(down.address())),
                  target -> new TreeMap<>())
              .putIfAbsent(pass.node(), plain(down.peer(), down.fault()));
        }
      }
    }
    // A node that several others miss is cut off, and misses them in turn.
    Set<String> isolated = new TreeSet<>();
    faults.forEach(
        (target, byNode) -> {
          if (byNode.size() > 1) {
            isolated.add(target.node());
          }
        });
    faults.values().removeIf(byNode -> byNode.size() == 1 && isolated.containsAll(byNode.keySet()));
    faults.forEach(
        (target, byNode) -> {
          found.hinder();
          boolean sameHost = host(target.node()).equals(target.host());
          add(
              Problem.PEER_UNREACHABLE,
              Level.WARNING,
              target.node(),
              "it answers, but not to repair%s: %s (according to %s)"
                  .formatted(
                      sameHost ? "" : " at " + target.host(),
                      byNode.values().iterator().next(),
                      some(byNode.keySet())),
              sameHost
                  ? "check the network between them; repair then continues by itself"
                  : "if it has moved, change its replication address in the rings (set_info"
                      + " --change-replication-ip) and push them; otherwise check that network");
        });
    explained.addAll(servers);
  }

  /// Faults of the last passes with peers that answer again now.
  private void peerFaults() {
    record Trouble(Level level, String fault, TreeSet<String> nodes) {
      // The more serious of the two, with the nodes that reported either.
      Trouble and(Trouble other) {
        Trouble graver = other.level().compareTo(level) < 0 ? other : this;
        TreeSet<String> all = new TreeSet<>(nodes);
        all.addAll(other.nodes());
        return new Trouble(graver.level(), graver.fault(), all);
      }
    }
    Map<String, Trouble> troubles = new TreeMap<>();
    for (Pass pass : status.replication()) {
      for (PeerFault fault : pass.faults()) {
        if (isExplained(pass, fault.peer())) {
          continue;
        }
        String server = found.process(server(fault.peer()));
        Level level = isPassing(pass) ? Level.NOTE : Level.WARNING;
        Trouble trouble = new Trouble(level, plain(fault.peer(), fault.last()), new TreeSet<>());
        trouble.nodes().add(pass.node());
        troubles.merge(server, trouble, Trouble::and);
      }
    }
    troubles.forEach(
        (server, trouble) ->
            add(
                Problem.PEER_MISSED,
                trouble.level(),
                server,
                "the last repair pass of %s could not sync with it: %s"
                    .formatted(some(trouble.nodes()), trouble.fault()),
                "nothing to do once it answers: the next pass continues by itself"));
  }

  private boolean isExplained(Pass pass, String peer) {
    return explained.contains(peer)
        || explained.contains(server(peer))
        || found.isCutOff(server(peer))
        || found.isCutOff(pass.node())
        || found.isAiling(
            found.process(server(peer)) + peer.substring(server(peer).length()).replace('/', ' '))
        || lacksRing(found.process(server(peer)), pass.ring());
  }

  /// Normal while an operator adds a storage policy to one server after the other.
  private boolean lacksRing(String node, String ring) {
    return status.rings().stream()
        .filter(state -> state.ring().equals(ring))
        .flatMap(state -> state.lagging().stream())
        .anyMatch(lag -> lag.version() < 0 && lag.node().equals(node));
  }

  private void heldRecords() {
    Findings.grouped(
            passesInTouch().stream().filter(pass -> pass.handoffsHeld() > 0),
            ReplicationWarnings::disk)
        .forEach(
            (disk, passes) ->
                add(
                    Problem.RECORDS_HELD,
                    Level.WARNING,
                    disk,
                    Words.count(passes.stream().mapToLong(Pass::handoffsHeld).sum())
                        + " old records that no primary knows are kept here and not handed over",
                    "they may be the last replicas, or deleted while the device was away. They can hold up a change of the rings, and the purging of tombstones."
                        + " To bring them back, deleted ones too, raise reclaim_age in [deletions]"
                        + " of that machine's cluster.toml above their age, restart it, and set it back when this message is gone. To give them up, see docs/run/alerts.md"));
  }

  /// Passes that fail on their own disk, unless that has a warning.
  private void localFaults() {
    Map<String, String> faults = new LinkedHashMap<>();
    for (Pass pass : passesInTouch()) {
      pass.waiting().stream()
          .filter(reason -> reason.startsWith(LOCAL_FAULT))
          .forEach(reason -> faults.putIfAbsent(disk(pass), reason));
    }
    faults.forEach(
        (disk, reason) -> {
          if (!found.isAiling(disk)) {
            add(
                Problem.PASS_FAILS,
                Level.WARNING,
                disk,
                "its passes end early, because of " + reason,
                "look at the device and at the server's log");
          }
        });
  }

  /// With a clock that is far ahead, a machine takes its disks and records for outdated.
  private List<Pass> passesInTouch() {
    return status.replication().stream().filter(pass -> !found.isCutOff(pass.node())).toList();
  }

  private static String disk(Pass pass) {
    return pass.node() + " " + pass.device();
  }

  private List<String> nodes(Predicate<Pass> which) {
    return status.replication().stream().filter(which).map(Pass::node).toList();
  }

  /// A fault without the peer's name before it, whichever of its addresses that has.
  private static String plain(String peer, String fault) {
    int end = fault.indexOf(peer.substring(server(peer).length()) + ": ");
    boolean named = end > 0 && fault.indexOf(' ') > end;
    return named ? fault.substring(fault.indexOf(' ') + 1) : fault;
  }

  /// The address in `address/device`.
  private static String server(String peer) {
    int slash = peer.indexOf('/');
    return slash < 0 ? peer : peer.substring(0, slash);
  }

  /// Whether the peers that a pass missed are probably back: all servers answer now, and either a
  /// recent pass reached all its peers or the server has only just started.
  private boolean isPassing(Pass pass) {
    boolean allAnswer = status.nodes().stream().allMatch(ClusterStatus.Node::reachable);
    boolean recent =
        pass.lastComplete() != null
            && Duration.between(Instant.parse(pass.lastComplete()), now).compareTo(RECENTLY) < 0;
    boolean young = uptimes(pass.node()).anyMatch(uptime -> uptime < YOUNG_SECONDS);
    return allAnswer && (recent || young);
  }

  /// Since the last complete pass, or since the server's start if there was none.
  private boolean isOverdue(Pass pass) {
    String last = pass.lastComplete();
    return last == null
        ? uptimes(pass.node()).anyMatch(uptime -> uptime > OVERDUE.toSeconds())
        : Duration.between(Instant.parse(last), now).compareTo(OVERDUE) > 0;
  }

  private Stream<Long> uptimes(String node) {
    return status.nodes().stream()
        .filter(one -> one.address().equals(node))
        .flatMap(one -> Stream.ofNullable(one.uptimeSeconds()));
  }
}
