package org.martlet.control.health;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.http.Endpoint;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Ports;
import org.martlet.control.operator.UserMistake;

/// A machine that may be about to stop.
///
/// @param servers all that stop with it
public record Candidate(String name, Set<Endpoint> servers) {
  /// @param name as `martlet cluster show` prints it; for rings made by hand, a host of theirs
  /// @throws UserMistake if the cluster has no such machine
  public static Candidate named(String name, Cluster cluster) {
    try {
      return cluster
          .layout()
          .map(layout -> of(layout.named(name)))
          .orElseGet(() -> ofHost(name, cluster));
    } catch (IllegalArgumentException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }

  static Candidate of(Member member) {
    Ports ports = member.ports();
    Stream<Endpoint> storage =
        Stream.of(ports.object(), ports.container(), ports.account())
            .map(port -> new Endpoint(member.address(), port));
    return new Candidate(
        member.name(), Stream.concat(storage, member.proxy().stream()).collect(Collectors.toSet()));
  }

  private static Candidate ofHost(String host, Cluster cluster) {
    List<Endpoint> all =
        Stream.concat(Quorum.servers(Quorum.of(cluster)).stream(), cluster.proxies().stream())
            .toList();
    return Optional.of(all.stream().filter(server -> server.host().equals(host)).toList())
        .filter(own -> !own.isEmpty())
        .map(own -> new Candidate(host, Set.copyOf(own)))
        .orElseThrow(
            () ->
                new UserMistake(
                    "%s is not a machine of this cluster, which has %s"
                        .formatted(
                            host,
                            all.stream()
                                .map(Endpoint::host)
                                .distinct()
                                .collect(Collectors.joining(", ")))));
  }

  boolean has(RingDevice device) {
    return servers.contains(Quorum.server(device));
  }
}
