package org.martlet.control.ring;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.common.http.Endpoint;
import org.martlet.common.json.Json;
import org.martlet.common.model.PartitionId;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.api.ClusterFacts;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.RingVersions;
import tools.jackson.core.JacksonException;

/// The servers whose disks hold old records that no primary knows. Primaries repair each other at
/// any age, so a ring that made such a disk one of theirs would bring deleted data back.
///
/// - Cost: no request unless a server holds records.
/// - Source: `docs/adr/0006-old-data-is-held-unless-a-ring-moved-it.md`.
public final class Holders {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final int MAX_BYTES = 8 << 20;

  private final NodeClient client;
  private final List<RingServers.Server> servers;

  Holders(NodeClient client, List<RingServers.Server> answers) {
    this.client = client;
    this.servers = answers;
  }

  /// Why these rings must wait, with the remedy; empty if they need not.
  ///
  /// @param rings the new ones, by name
  public Optional<String> objection(Map<String, Ring> rings) {
    for (RingServers.Server server : servers) {
      for (Map.Entry<String, Ring> ring : rings.entrySet()) {
        Optional<String> objection =
            server
                .ring(ring.getKey())
                .filter(now -> now.holds() && now.version() < ring.getValue().version())
                .flatMap(now -> objection(server.address(), ring.getKey(), now, ring.getValue()));
        if (objection.isPresent()) {
          return objection;
        }
      }
    }
    return Optional.empty();
  }

  void check(Map<String, Ring> rings) throws ClusterFacts.Refused {
    Optional<String> objection = objection(rings);
    if (objection.isPresent()) {
      throw new ClusterFacts.Refused("Nothing was changed: " + objection.get() + ".");
    }
  }

  private Optional<String> objection(
      Endpoint server, String name, RingVersions.State now, Ring next) {
    Map<String, List<Integer>> held = held(server, name, now.version());
    if (held.isEmpty()) {
      return Optional.of(server + " has not yet told which old records it holds");
    }
    return held.entrySet().stream()
        .flatMap(
            disk ->
                disk.getValue().stream()
                    .flatMap(partition -> primaries(next, partition, now.partPower()))
                    .filter(primary -> primary.device().equals(disk.getKey())))
        .distinct()
        .filter(primary -> isOneProcess(server, new Endpoint(primary.ip(), primary.port())))
        .findFirst()
        .map(
            disk ->
                "%s/%s holds old records that may have been deleted, and the next ring %s would bring them back. Decide about them first: see martlet status"
                    .formatted(disk.ip(), disk.device(), name));
  }

  private Map<String, List<Integer>> held(Endpoint server, String name, long version) {
    NodeClient.Reply reply =
        NodeClient.reply(
            client.send(server, "GET", ReplicationReport.ONLY_RINGS),
            System.nanoTime() + PATIENCE.toNanos(),
            MAX_BYTES);
    if (reply.fault() != null) {
      return Map.of();
    }
    try {
      ReplicationReport.RingState ring =
          Json.read(reply.body(), ReplicationReport.class).ring(name);
      return ring.version() == version ? ring.held() : Map.of();
    } catch (JacksonException e) {
      return Map.of();
    }
  }

  /// Of the names in a partition by any part power.
  private static Stream<RingDevice> primaries(Ring ring, int partition, int partPower) {
    int first = (int) ((long) partition << ring.partPower() >> partPower);
    int count = 1 << Math.max(0, ring.partPower() - partPower);
    return IntStream.range(first, first + count)
        .mapToObj(PartitionId::new)
        .flatMap(each -> ring.primaries(each).stream());
  }

  /// A process has an address for each service. In doubt, those of one host are of one process.
  private boolean isOneProcess(Endpoint one, Endpoint other) {
    if (one.equals(other)) {
      return true;
    }
    if (servers.stream()
        .anyMatch(known -> known.fault() == null && known.address().equals(other))) {
      return false;
    }
    List<RingServers.Server> both = new RingServers(client).ask(List.of(one, other));
    return both.size() == 1
        || (one.host().equals(other.host())
            && both.stream().anyMatch(each -> each.fault() != null));
  }
}
