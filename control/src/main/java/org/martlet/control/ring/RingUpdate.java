package org.martlet.control.ring;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingFile;
import org.martlet.common.ring.RingWatcher;
import org.martlet.control.api.ClusterFacts;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.operator.UserMistake;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives the rings of this process to all servers that have others: what `ring push` does on a
/// machine with the newest rings.
final class RingUpdate {
  private static final Logger LOG = LoggerFactory.getLogger(RingUpdate.class);
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final Cluster cluster;

  RingUpdate(Cluster cluster) {
    this.cluster = cluster;
  }

  /// @param user who wants it, for the log
  /// @throws ClusterFacts.Refused if a server has a newer ring, or data still moves; nothing is
  ///     sent
  /// @throws IOException if no server answers
  ClusterFacts.RingsPushed push(String user) throws IOException, ClusterFacts.Refused {
    Map<String, RingWatcher> here = new TreeMap<>(cluster.inbox().rings());
    Map<String, RingFile.Loaded> checked = new TreeMap<>();
    here.forEach((name, watcher) -> checked.put(name, watcher.loaded()));
    Map<String, Ring> rings = new TreeMap<>();
    checked.forEach((name, loaded) -> rings.put(name, loaded.ring()));
    try (NodeClient client = new NodeClient(cluster, PATIENCE)) {
      RingServers servers = new RingServers(client);
      List<RingServers.Server> found =
          servers.ask(RingServers.addresses(rings.values(), cluster.proxies()));
      List<RingServers.Server> alive = found.stream().filter(one -> one.fault() == null).toList();
      if (alive.isEmpty()) {
        throw new IOException("Nothing was sent: no server answers.");
      }
      check(servers, alive, rings);
      LOG.info("{} pushes the rings of this proxy by the admin API", user);
      List<String> missing = new ArrayList<>();
      found.stream()
          .filter(one -> one.fault() != null)
          .forEach(silent -> missing.add(silent.address() + ": " + silent.fault()));
      for (Map.Entry<String, RingWatcher> ring : here.entrySet()) {
        RingFile.Loaded loaded = Objects.requireNonNull(checked.get(ring.getKey()));
        List<RingServers.Server> others =
            alive.stream().filter(one -> !one.md5(ring.getKey()).equals(loaded.md5())).toList();
        if (!others.isEmpty()) {
          GivenRing given = GivenRing.read(ring.getValue().file());
          if (!loaded.isOf(given.content())) {
            throw new ClusterFacts.Refused(
                "The file of the ring " + ring.getKey() + " has just changed. Try again.");
          }
          missing.addAll(servers.give(others, given, given.seal(cluster.ringSeal())));
        }
      }
      return new ClusterFacts.RingsPushed(missing);
    } catch (UserMistake e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private void check(RingServers servers, List<RingServers.Server> alive, Map<String, Ring> rings)
      throws IOException, ClusterFacts.Refused {
    for (RingServers.Server server : alive) {
      for (Map.Entry<String, Ring> ring : rings.entrySet()) {
        if (server.version(ring.getKey()) > ring.getValue().version()) {
          throw new ClusterFacts.Refused(
              "Nothing was sent: "
                  + server.address()
                  + " has a newer ring "
                  + ring.getKey()
                  + " than this proxy. Run martlet ring push where the newest one is.");
        }
      }
    }
    servers.holders(alive).check(rings);
    List<String> moving = servers.moving(alive, cluster.proxies(), rings);
    if (!moving.isEmpty()) {
      throw new ClusterFacts.Refused(
          "Nothing was sent, because data still moves from an earlier change. Try again when all"
              + " of it is in its place. Not yet done: "
              + String.join(", ", moving));
    }
  }
}
