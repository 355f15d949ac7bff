package org.martlet.launcher.disk;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.model.PartitionId;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.launcher.cluster.Cluster;
import org.martlet.launcher.cluster.NodeClient;
import tools.jackson.databind.JsonNode;

/// Finds out whether the objects of a disk keep a majority of voters without it (ADR 25).
final class Majorities {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final int MAX_BYTES = 8 << 20;

  private Majorities() {}

  /// What requests would lack without the disk, in words; empty if nothing.
  static Optional<String> lostWithout(Bay bay, Cluster cluster, NodeClient client) {
    Map<Endpoint, HttpClient.Call> calls = new LinkedHashMap<>();
    cluster.policies().all().stream()
        .flatMap(policy -> cluster.objectRing(policy).current().devices().stream())
        .map(Majorities::server)
        .distinct()
        .forEach(server -> calls.put(server, client.send(server, "GET", LocalServers.REPORT)));
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    Map<Endpoint, List<JsonNode>> reports = new LinkedHashMap<>();
    calls.forEach(
        (server, call) ->
            reports.put(server, LocalServers.devices(NodeClient.await(call, deadline, MAX_BYTES))));
    for (StoragePolicy policy : cluster.policies().all()) {
      Ring ring = cluster.objectRing(policy).current();
      Set<RingDevice> voters =
          ring.devices().stream()
              .filter(device -> !bay.is(device))
              .filter(
                  device -> votes(device, policy, reports.getOrDefault(server(device), List.of())))
              .collect(Collectors.toSet());
      Optional<String> lost = lost(ring, bay, voters);
      if (lost.isPresent()) {
        return lost;
      }
    }
    return Optional.empty();
  }

  private static Endpoint server(RingDevice device) {
    return new Endpoint(device.ip(), device.port());
  }

  /// A server of an older release does not tell, and its devices count.
  private static boolean votes(RingDevice device, StoragePolicy policy, List<JsonNode> report) {
    return report.stream()
        .filter(one -> one.path("device").asString("").equals(device.device()))
        .filter(LocalServers::isServing)
        .map(one -> one.path("votes_in"))
        .anyMatch(
            in ->
                in.isMissingNode()
                    || in.valueStream().anyMatch(i -> i.asInt(-1) == policy.index()));
  }

  private static Optional<String> lost(Ring ring, Bay bay, Set<RingDevice> voters) {
    for (int partition = 0; partition < 1 << ring.partPower(); partition++) {
      List<RingDevice> primaries = ring.primaries(new PartitionId(partition));
      if (primaries.stream().anyMatch(bay::is)
          && primaries.stream().filter(voters::contains).count() <= primaries.size() / 2) {
        return Optional.of(
            primaries.stream()
                .filter(other -> !bay.is(other) && !voters.contains(other))
                .map(
                    other ->
                        other.address() + " " + other.device() + " is offline, or not filled yet")
                .findFirst()
                .orElse("there are fewer than three replicas"));
      }
    }
    return Optional.empty();
  }
}
