package org.martlet.control.change;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.martlet.common.http.Endpoint;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.recon.DevicesReport;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.layout.Disk;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutRing;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Presence;

/// What the object servers say about the disks of a record.
///
/// @param data by ring, the bytes of one replica of all objects
/// @param offline in words, each disk that a change needs and that its server does not serve
public record DiskSurvey(Map<String, Long> data, List<String> offline) {

  /// A server waits three seconds for a disk, and a busy one can take longer.
  private static final int ATTEMPTS = 4;

  public static DiskSurvey of(Cluster cluster, NodeClient client, Layout layout) {
    Map<Endpoint, DevicesReport> reports = reports(client, layout.living());
    Map<String, Long> data = new TreeMap<>();
    for (StoragePolicy policy : cluster.policies().all()) {
      policy.ringNames().stream()
          .flatMap(name -> layout.ring(name).stream())
          .forEach(ring -> data.put(ring.name(), data(layout, ring, policy, reports)));
    }
    List<String> offline = new ArrayList<>();
    for (Member member : layout.living()) {
      for (Disk disk : member.disks()) {
        boolean needed =
            member.presenceOf(disk) == Presence.STAYING
                || (member.presenceOf(disk) == Presence.DRAINING && layout.isInRings(member, disk));
        // A disk that has only listings is no device of the object server.
        boolean hasObjects =
            layout.rings().stream()
                .filter(LayoutRing::hasObjects)
                .anyMatch(ring -> disk.weights().getOrDefault(ring.name(), 1.0) > 0);
        boolean answers = reports.containsKey(member.endpoint());
        if (needed && hasObjects && answers && online(reports, member, disk).isEmpty()) {
          String state =
              reported(reports, member, disk).map(DevicesReport.Device::state).orElse("missing");
          offline.add(
              "the disk %2$s of %1$s is not online (%3$s): see martlet status. If it is sound, mount it in any machine, and run martlet disk add DIR there. If it is gone for good: martlet cluster remove %1$s --disk %2$s --dead"
                  .formatted(member.name(), disk.name(), state));
        }
      }
    }
    return new DiskSurvey(data, offline);
  }

  /// Whether a machine says that it serves one of its disks.
  static boolean serves(NodeClient client, Member member, Disk disk) {
    return online(reports(client, List.of(member)), member, disk).isPresent();
  }

  /// Of the servers that answer.
  private static Map<Endpoint, DevicesReport> reports(NodeClient client, List<Member> members) {
    Map<Endpoint, DevicesReport> reports = new HashMap<>();
    List<Endpoint> open = members.stream().map(Member::endpoint).toList();
    for (int attempt = 0; attempt < ATTEMPTS && !open.isEmpty(); attempt++) {
      Reports.of(client, open, DevicesReport.PATH, DevicesReport.class)
          .forEach((server, report) -> report.ifPresent(told -> reports.put(server, told)));
      open = List.copyOf(Maps.filterValues(reports, DevicesReport::lacksAnswers).keySet());
    }
    return reports;
  }

  /// From the disks that answer, by their share of the partitions.
  private static long data(
      Layout layout, LayoutRing ring, StoragePolicy policy, Map<Endpoint, DevicesReport> reports) {
    double bytes = 0;
    double shares = 0;
    for (Member member : layout.living()) {
      for (Disk disk : member.disks()) {
        DevicesReport.Device device = online(reports, member, disk).orElse(null);
        if (device != null) {
          DevicesReport.Held stored = device.held(policy.index());
          long fragments = policy.erasure().isPresent() ? stored.fragmentBytes() : 0;
          bytes += ring.scheme().isPresent() ? fragments : stored.bytes() - fragments;
          shares += ring.shareOf(member, disk);
        }
      }
    }
    return shares == 0 ? 0 : Math.round(bytes / shares);
  }

  private static Optional<DevicesReport.Device> online(
      Map<Endpoint, DevicesReport> reports, Member member, Disk disk) {
    return reported(reports, member, disk).filter(DevicesReport.Device::serves);
  }

  private static Optional<DevicesReport.Device> reported(
      Map<Endpoint, DevicesReport> reports, Member member, Disk disk) {
    return Optional.ofNullable(reports.get(member.endpoint()))
        .flatMap(report -> report.device(disk.name()));
  }
}
