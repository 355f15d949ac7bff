package org.martlet.control.disk;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.http.Endpoint;
import org.martlet.control.api.ClusterChanges;
import org.martlet.control.change.Reports;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.health.Votes;
import org.martlet.control.layout.Member;
import org.martlet.control.recon.NodeReport;

/// What a machine says about its disks, so that the console sees what `martlet disk` has done
/// there.
///
/// - Threads: any; blocks.
public record MachineDisks(Cluster cluster, NodeClient client) {
  /// @param machine the address of a storage server
  /// @throws IllegalArgumentException unless the rings or the record have that address
  public ClusterChanges.Disks of(String machine) {
    Endpoint first = known(machine);
    List<Endpoint> servers = serversBeside(first);
    Optional<NodeReport> node =
        Reports.of(client, List.of(first), NodeReport.PATH, NodeReport.class)
            .getOrDefault(first, Optional.empty());
    Votes votes = Votes.ask(cluster, client, node.isPresent() ? servers : List.of());
    List<ClusterChanges.Disk> disks = new ArrayList<>();
    for (NodeReport.Disk disk : node.map(NodeReport::disks).orElse(List.of())) {
      String name = disk.usage().device();
      Bay bay = new Bay(name, Path.of(""), servers);
      boolean filled =
          votes.areWhole(bay::is) && new FragmentPlaces(cluster, client).areFilledOn(bay);
      disks.add(new ClusterChanges.Disk(name, disk.directory(), votes.isServed(name), filled));
    }
    return new ClusterChanges.Disks(node.isPresent(), disks);
  }

  private Stream<Endpoint> inRings() {
    return Rings.of(cluster)
        .devices()
        .map(device -> new Endpoint(device.ip(), device.port()))
        .distinct();
  }

  private Endpoint known(String machine) {
    Stream<Member> members = cluster.layout().stream().flatMap(layout -> layout.members().stream());
    return Stream.concat(members.map(Member::endpoint), inRings())
        .filter(server -> server.toString().equals(machine))
        .findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException("The cluster has no machine of that address."));
  }

  private List<Endpoint> serversBeside(Endpoint first) {
    return cluster
        .layout()
        .flatMap(layout -> layout.member(first).map(layout::serversOf))
        .orElseGet(() -> inRings().filter(server -> server.host().equals(first.host())))
        .toList();
  }
}
