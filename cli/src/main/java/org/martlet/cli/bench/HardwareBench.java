package org.martlet.cli.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.martlet.cli.bench.BenchReport.DiskRow;
import org.martlet.cli.bench.BenchReport.LinkRow;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.PercentCoding;
import org.martlet.control.bench.BenchPage;
import org.martlet.control.bench.LinkSpeed;
import org.martlet.control.status.StorageNodes;

/// Has the object servers measure their disks and links, up to 64 of them at once.
///
/// @param faults gets what could not be measured
record HardwareBench(StorageNodes nodes, Duration each, Consumer<String> faults) {
  List<DiskRow> disks() {
    List<DiskRow> rows = new ArrayList<>();
    String target = BenchPage.DISKS + "?seconds=" + each.toSeconds();
    nodes
        .ask(
            nodes.objectServers(),
            "POST",
            target,
            StorageNodes.Reader.strict(BenchPage.Disks.class))
        .forEach(
            (server, reply) -> {
              BenchPage.Disks answer = reply.message();
              if (answer == null) {
                faults.accept("the disks of " + server + ": " + reply.fault());
              } else {
                rows.addAll(rows(server, answer));
              }
            });
    return rows;
  }

  private List<DiskRow> rows(Endpoint server, BenchPage.Disks answer) {
    Map<String, String> missing = new TreeMap<>(answer.faults());
    nodes.cluster().objectServerRings().stream()
        .flatMap(ring -> ring.current().devices().stream())
        .filter(device -> new Endpoint(device.ip(), device.port()).equals(server))
        .forEach(
            device -> missing.putIfAbsent(device.device(), "it is not open; see martlet status"));
    answer.disks().forEach(disk -> missing.remove(disk.name()));
    missing.forEach((name, why) -> faults.accept("disk " + name + " of " + server + ": " + why));
    return answer.disks().stream()
        .map(
            disk ->
                new DiskRow(
                    server.toString(), disk.name(), disk.hardDisk(), disk.fast(), disk.speed()))
        .toList();
  }

  /// Each server sends to the next, so each port is tried both ways, but not each pair.
  List<LinkRow> links() {
    List<Endpoint> servers = nodes.objectServers();
    Map<StorageNodes.Question, String> receivers = new LinkedHashMap<>();
    for (int i = 0; i < servers.size(); i++) {
      String to = servers.get((i + 1) % servers.size()).toString();
      String query = "?seconds=" + each.toSeconds() + "&to=" + PercentCoding.encode(to);
      receivers.put(new StorageNodes.Question(servers.get(i), BenchPage.LINK + query), to);
    }
    List<LinkRow> rows = new ArrayList<>();
    nodes
        .ask("POST", receivers.keySet().stream(), StorageNodes.Reader.strict(LinkSpeed.class))
        .forEach(
            (question, reply) -> {
              String from = question.server().toString();
              String to = String.valueOf(receivers.get(question));
              LinkSpeed speed = reply.message();
              if (speed == null) {
                faults.accept("the link from " + from + " to " + to + ": " + reply.fault());
              } else {
                rows.add(new LinkRow(from, to, speed));
              }
            });
    return rows;
  }
}
