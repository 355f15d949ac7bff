package org.martlet.launcher.disk;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.model.PartitionId;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.launcher.cluster.Cluster;
import org.martlet.launcher.cluster.NodeClient;
import tools.jackson.databind.JsonNode;

/// Finds out whether the objects and listings of a disk keep a majority of voters without it (ADR
/// 25). A server of an older release does not tell who votes, and its devices count.
final class Majorities {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final int MAX_BYTES = 8 << 20;

  /// @param votes whether a device votes in the ring, by what its server reports of it
  /// @param scheme that of a fragment ring, which needs k devices instead of a majority
  private record Poll(Ring ring, Predicate<JsonNode> votes, Optional<Scheme> scheme) {
    int needed(int primaries) {
      return scheme.map(Scheme::data).orElse(primaries / 2 + 1);
    }
  }

  private final Bay bay;
  private final Map<Endpoint, List<JsonNode>> reports;

  private Majorities(Bay bay, Map<Endpoint, List<JsonNode>> reports) {
    this.bay = bay;
    this.reports = reports;
  }

  /// What requests would lack without the disk, in words; empty if nothing.
  static Optional<String> lostWithout(Bay bay, Cluster cluster, NodeClient client) {
    List<Poll> polls = polls(cluster);
    Majorities majorities = new Majorities(bay, reports(polls, client));
    return polls.stream().flatMap(poll -> majorities.lost(poll).stream()).findFirst();
  }

  /// Whether a disk votes in all present rings that have it, which it does once it is filled.
  ///
  /// @param reports the devices of its servers
  static boolean votes(Bay bay, Cluster cluster, Map<Endpoint, List<JsonNode>> reports) {
    Majorities majorities = new Majorities(bay, reports);
    List<Ring> present = Rings.of(cluster).all();
    return polls(cluster).stream()
        .filter(poll -> present.contains(poll.ring()))
        .allMatch(
            poll ->
                poll.ring().devices().stream()
                    .filter(bay::is)
                    .allMatch(device -> majorities.votes(device, poll)));
  }

  private static Map<Endpoint, List<JsonNode>> reports(List<Poll> polls, NodeClient client) {
    Map<Endpoint, HttpClient.Call> calls = new LinkedHashMap<>();
    polls.stream()
        .flatMap(poll -> poll.ring().devices().stream())
        .map(Majorities::server)
        .distinct()
        .forEach(server -> calls.put(server, client.send(server, "GET", LocalServers.REPORT)));
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    Map<Endpoint, List<JsonNode>> reports = new LinkedHashMap<>();
    calls.forEach(
        (server, call) ->
            reports.put(server, LocalServers.devices(NodeClient.await(call, deadline, MAX_BYTES))));
    return reports;
  }

  static Endpoint server(RingDevice device) {
    return new Endpoint(device.ip(), device.port());
  }

  private static List<Poll> polls(Cluster cluster) {
    return Stream.concat(
            cluster.policies().all().stream().flatMap(policy -> polls(cluster, policy)),
            Stream.of(cluster.containerRing(), cluster.accountRing())
                .flatMap(rings -> polls(rings, one -> !one.path("filling").asBoolean(false))))
        .toList();
  }

  private static Stream<Poll> polls(Cluster cluster, StoragePolicy policy) {
    return Stream.concat(
        polls(cluster.objectRing(policy), votesIn(policy)),
        policy.erasure().stream()
            .map(
                scheme ->
                    new Poll(
                        cluster.bodyRing(policy).current(), any -> true, Optional.of(scheme))));
  }

  /// While data moves, requests need a majority by each ring.
  private static Stream<Poll> polls(RingHolder rings, Predicate<JsonNode> votes) {
    return Stream.concat(Stream.of(rings.current()), rings.previous().stream())
        .map(ring -> new Poll(ring, votes, Optional.empty()));
  }

  private static Predicate<JsonNode> votesIn(StoragePolicy policy) {
    return one ->
        !one.has("votes_in")
            || one.path("votes_in").valueStream().anyMatch(i -> i.asInt(-1) == policy.index());
  }

  private boolean votes(RingDevice device, Poll poll) {
    return reports.getOrDefault(server(device), List.of()).stream()
        .filter(one -> one.path("device").asString("").equals(device.device()))
        .filter(LocalServers::isServing)
        .anyMatch(poll.votes());
  }

  private Optional<String> lost(Poll poll) {
    Ring ring = poll.ring();
    Set<RingDevice> voters =
        ring.devices().stream()
            .filter(device -> !bay.is(device) && votes(device, poll))
            .collect(Collectors.toSet());
    for (int partition = 0; partition < ring.partitionCount(); partition++) {
      List<RingDevice> primaries = ring.primaries(new PartitionId(partition));
      if (primaries.stream().anyMatch(bay::is)
          && primaries.stream().filter(voters::contains).count() < poll.needed(primaries.size())) {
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
