package org.martlet.control.health;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.common.http.Endpoint;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Presence;
import org.martlet.control.operator.Words;

/// Which devices serve and vote (ADR 25), as their servers said at one moment.
public final class Votes {
  private final List<Quorum> quorums;
  private final Map<Endpoint, Report> reports;
  private final boolean needsFragments;
  private final Set<String> online;

  private Votes(
      List<Quorum> quorums, NodeClient client, Collection<Endpoint> servers, Report.Page... pages) {
    this.quorums = quorums;
    this.reports = Report.ask(client, servers, pages);
    this.needsFragments = List.of(pages).contains(Report.Page.REPLICATION);
    this.online = Report.serving(quorums.stream().flatMap(Quorum::devices), reports);
  }

  /// Asks all servers of the rings, and blocks.
  public static Votes ask(Cluster cluster, NodeClient client) {
    List<Quorum> quorums = Quorum.of(cluster);
    return new Votes(quorums, client, Quorum.servers(quorums), Report.Page.DEVICES);
  }

  /// The same, but in a ring of fragments a device counts only once repair has filled it.
  public static Votes askWithFragments(Cluster cluster, NodeClient client) {
    List<Quorum> quorums = Quorum.of(cluster);
    return new Votes(
        quorums, client, Quorum.servers(quorums), Report.Page.DEVICES, Report.Page.REPLICATION);
  }

  /// Asks these servers, and blocks. The devices of others have no vote.
  public static Votes ask(Cluster cluster, NodeClient client, Collection<Endpoint> servers) {
    return new Votes(Quorum.of(cluster), client, servers, Report.Page.DEVICES);
  }

  boolean haveAllTold() {
    return reports.values().stream().allMatch(Report::tellsDevices);
  }

  /// Whether a server has a disk of this name, and all that have one serve it.
  public boolean isServed(String disk) {
    List<Report> having = reports.values().stream().filter(report -> report.has(disk)).toList();
    return !having.isEmpty() && having.stream().allMatch(report -> report.serves(disk));
  }

  /// Whether devices vote in all present rings that have them, which they do once they are filled.
  public boolean areWhole(Predicate<RingDevice> devices) {
    return quorums.stream()
        .allMatch(
            quorum ->
                quorum.ring().devices().stream()
                    .filter(devices)
                    .allMatch(device -> votes(device, quorum)));
  }

  /// What requests for the partitions of a disk would lack without it, in words; empty if nothing.
  public Optional<String> lostWithout(Predicate<RingDevice> disk) {
    return quorums.stream()
        .flatMap(quorum -> inForce(quorum).flatMap(ring -> lost(quorum, ring, disk).stream()))
        .findFirst();
  }

  /// What may be gone for good without some disks, in words; empty if other disks show all of it.
  public Optional<String> lastCopiesOn(Predicate<RingDevice> disks) {
    return lastCopiesOn(disks, quorums);
  }

  private Optional<String> lastCopiesOn(Predicate<RingDevice> disks, List<Quorum> asked) {
    for (Quorum quorum : asked) {
      int needed = quorum.of() instanceof Quorum.Of.Fragments coded ? coded.needed() : 1;
      for (Ring ring : inForce(quorum).toList()) {
        long bare =
            IntStream.range(0, ring.partitionCount())
                .mapToObj(one -> ring.primaries(new PartitionId(one)))
                .filter(
                    primaries ->
                        primaries.stream().anyMatch(disks)
                            && primaries.stream()
                                    .filter(other -> !disks.test(other) && votes(other, quorum))
                                    .count()
                                < needed)
                .count();
        if (bare > 0) {
          return Optional.of(
              "%s of the data in the ring %s has %s on other disks that are online and filled"
                  .formatted(
                      Words.percent((double) bare / ring.partitionCount()),
                      quorum.name(),
                      needed == 1 ? "no replica" : "too few fragments"));
        }
      }
    }
    return Optional.empty();
  }

  /// The same for all disks that do not serve.
  public Optional<String> lastCopiesOffline() {
    return lastCopiesOn(this::isOffline);
  }

  /// The same for listings alone.
  public Optional<String> lastListingsOffline() {
    return lastCopiesOn(
        this::isOffline,
        quorums.stream().filter(one -> one.of() instanceof Quorum.Of.Listings).toList());
  }

  private boolean isOffline(RingDevice device) {
    Report report = reports.get(Quorum.server(device));
    return report == null || !report.serves(device.device());
  }

  /// The same for the disks that a layout gives up. Blocks if there are any.
  public static Optional<String> lastCopiesOnDead(
      Layout layout, Cluster cluster, NodeClient client) {
    Set<String> dead = new HashSet<>();
    for (Member member : layout.members()) {
      member.disks().stream()
          .filter(
              disk -> member.presenceOf(disk) == Presence.LOST && layout.isInRings(member, disk))
          .forEach(
              disk ->
                  layout.serversOf(member).forEach(server -> dead.add(server + "/" + disk.name())));
    }
    return dead.isEmpty()
        ? Optional.empty()
        : ask(cluster, client)
            .lastCopiesOn(device -> dead.contains(Quorum.server(device) + "/" + device.device()));
  }

  /// While records move, requests need a majority by each ring. A fragment counts in its new place.
  private static Stream<Ring> inForce(Quorum quorum) {
    return quorum.of() instanceof Quorum.Of.Fragments
        ? Stream.of(quorum.ring())
        : quorum.versions();
  }

  private Optional<String> lost(Quorum quorum, Ring ring, Predicate<RingDevice> disk) {
    IntStream own =
        IntStream.range(0, ring.partitionCount())
            .filter(one -> ring.primaries(new PartitionId(one)).stream().anyMatch(disk));
    Shortfall shortfall = Shortfall.of(quorum, ring, own, disk, other -> whyAbsent(other, quorum));
    return shortfall.dependsOnLeavers()
        ? Optional.of("there are fewer than three replicas")
        : shortfall.absences().stream().findFirst();
  }

  private Optional<String> whyAbsent(RingDevice device, Quorum quorum) {
    return votes(device, quorum)
        ? Optional.empty()
        : Optional.of(device.address() + " " + device.device() + " is offline, or not filled yet");
  }

  private boolean votes(RingDevice device, Quorum quorum) {
    Report report = reports.get(Quorum.server(device));
    boolean mustBeFilled = needsFragments && quorum.of() instanceof Quorum.Of.Fragments;
    return report != null
        && report.whyNoVote(device, quorum).isEmpty()
        && (!mustBeFilled || report.hasFragments(device, quorum, online::contains));
  }
}
