package org.martlet.control.ring;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingInbox;
import org.martlet.common.runtime.Failures;
import org.martlet.control.api.ClusterFacts;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.operator.UserMistake;
import org.martlet.ringbuilder.builder.RingBuilderException;
import org.martlet.ringbuilder.file.BuilderFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Saves a changed builder with its ring, and gives the ring to this process and to all storage
/// servers: what `ring-builder rebalance` and `ring push` do one after the other.
///
/// Unlike these, it looks first whether the servers can take the ring. So nothing is saved that
/// could not be pushed.
final class RingDelivery {
  private static final Logger LOG = LoggerFactory.getLogger(RingDelivery.class);
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final Cluster cluster;
  private final InstantSource clock;

  RingDelivery(Cluster cluster, InstantSource clock) {
    this.cluster = cluster;
    this.clock = clock;
  }

  /// @param file whose lock the caller has
  /// @param user who makes the change, for the log
  ClusterFacts.RingApplied deliver(String name, BuilderFile file, RingChange change, String user)
      throws IOException, RingBuilderException, ClusterFacts.Refused {
    try (NodeClient client = new NodeClient(cluster, PATIENCE)) {
      RingServers servers = new RingServers(client);
      List<RingServers.Server> found = ask(servers, change.after().toRing());
      check(name, servers, found, change);
      change.after().validate();
      file.checkRing(change.before(), change.after(), false);
      file.saveWithRing(change.after());
      long version = change.after().version();
      change.log(LOG, name, user);
      List<String> missing = send(servers, found, GivenRing.read(file.ringPath()));
      backUp(file);
      return new ClusterFacts.RingApplied(version, change.moving(), missing);
    } catch (UserMistake e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /// The ring is in force by now, with or without a copy.
  private void backUp(BuilderFile file) {
    try {
      file.backUp(clock);
    } catch (IOException e) {
      LOG.warn("{} is saved, but not copied to backups/: {}", file.builderPath(), e.toString());
    }
  }

  private List<RingServers.Server> ask(RingServers servers, Ring next) throws IOException {
    List<Ring> known = new ArrayList<>(List.of(next));
    cluster.inbox().rings().values().forEach(ring -> known.add(ring.holder().current()));
    List<RingServers.Server> found = servers.ask(RingServers.addresses(known, cluster.proxies()));
    // Proxies do not count: one of them is usually this process.
    if (found.stream()
        .allMatch(one -> one.fault() != null || cluster.proxies().contains(one.address()))) {
      throw new IOException("Nothing was changed: no storage server answers.");
    }
    return found;
  }

  private void check(
      String name, RingServers servers, List<RingServers.Server> found, RingChange change)
      throws IOException, RingBuilderException, ClusterFacts.Refused {
    long known = change.before().version();
    for (RingServers.Server server : found) {
      // Below 1: it has no such ring, or one of Swift that does not state its version.
      long theirs = server.version(name);
      if (theirs > known) {
        throw new ClusterFacts.Refused(
            "Nothing was changed: " + server.address() + " has a newer ring than this proxy.");
      }
      // It may have data where only its own ring places it.
      if (theirs > 0 && theirs < known) {
        throw new ClusterFacts.Refused(
            "Nothing was changed: "
                + server.address()
                + " has an older ring. Run martlet ring push first.");
      }
    }
    Map<String, Ring> next = Map.of(name, change.after().toRing());
    servers.holders(found).check(next);
    List<String> moving = servers.moving(found, cluster.proxies(), next);
    if (!moving.isEmpty()) {
      throw new ClusterFacts.Refused(
          "Nothing was changed, because data still moves from the last change. Try again when all"
              + " of it is in its place. Not yet done: "
              + String.join(", ", moving));
    }
  }

  private List<String> send(RingServers servers, List<RingServers.Server> found, GivenRing ring) {
    String seal = ring.seal(cluster.ringSeal());
    List<String> missing = new ArrayList<>();
    try {
      cluster.inbox().take(ring.name(), ring.content(), seal);
    } catch (RingInbox.Refused e) {
      missing.add("this proxy: " + e.getMessage());
    } catch (IOException e) {
      missing.add("this proxy: " + Failures.inWords(e));
    }
    List<RingServers.Server> alive = new ArrayList<>();
    for (RingServers.Server server : found) {
      if (server.fault() == null) {
        alive.add(server);
      } else {
        missing.add(server.address() + ": " + server.fault());
      }
    }
    missing.addAll(servers.give(alive, ring, seal));
    return missing;
  }
}
