package org.martlet.control.ring;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.ring.Ring;
import org.martlet.control.api.ClusterFacts;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.LayoutCopies;
import org.martlet.control.cluster.LayoutStore;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutRing;
import org.martlet.control.operator.UserMistake;
import org.martlet.ringbuilder.builder.RingBuilder;
import org.martlet.ringbuilder.builder.RingBuilderException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The builders of the cluster's record, for the web console. A change goes into the record, and
/// from there to the servers, as a step of `martlet cluster apply` does.
final class RecordedRings {
  private static final Logger LOG = LoggerFactory.getLogger(RecordedRings.class);
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final String FOREIGN =
      "the ring in force is not the one in the cluster layout: martlet cluster adopt stores it there";

  private final Cluster cluster;
  private final InstantSource clock;

  RecordedRings(Cluster cluster, InstantSource clock) {
    this.cluster = cluster;
    this.clock = clock;
  }

  /// Empty if the cluster has no record.
  Optional<Builders.Found> find(String name, Ring inForce) throws RingBuilderException {
    Layout layout = cluster.layout().orElse(null);
    if (layout == null) {
      return Optional.empty();
    }
    LayoutRing ring = layout.ring(name).filter(one -> one.ring().saysAs(inForce)).orElse(null);
    return Optional.of(
        ring == null
            ? new Builders.Found(RingBuilder.fromRing(inForce, 0), FOREIGN)
            : new Builders.Found(free(ring), null));
  }

  /// No partition waits for a clock: a change waits for the data instead.
  private static RingBuilder free(LayoutRing ring) {
    RingBuilder builder = ring.builder();
    builder.pretendMinPartHoursPassed();
    return builder;
  }

  /// @param user who makes the change, for the log
  ClusterFacts.RingApplied apply(ClusterFacts.RingOrder order, String user)
      throws IOException, ClusterFacts.Refused {
    String name = order.ring();
    try (NodeClient client = new NodeClient(cluster, PATIENCE)) {
      LayoutStore store = new LayoutStore(cluster, client);
      LayoutCopies copies = new LayoutCopies(cluster, client);
      Layout seen = store.read();
      LayoutRing ring = seen.ring(name).orElseThrow(() -> new ClusterFacts.Refused(FOREIGN));
      RingChange change = RingChange.ordered(free(ring), order, clock);
      RingLook look =
          RingLook.at(
              client, copies.servers(seen), cluster.separateProxies(), Map.of(name, ring.ring()));
      check(look);
      Layout next = seen.reweighted(name, change.after());
      look.holders().check(Map.of(name, next.ring(name).orElseThrow().ring()));
      Layout stored = store.change(now -> now.revision() == seen.revision() ? next : now);
      if (!stored.ring(name).orElseThrow().ring().saysAs(next.ring(name).orElseThrow().ring())) {
        throw new ClusterFacts.Refused(RingChange.OVERTAKEN);
      }
      change.log(LOG, name, user);
      List<String> missing =
          copies.spread(stored).entrySet().stream()
              .map(server -> server.getKey() + ": " + server.getValue())
              .toList();
      return new ClusterFacts.RingApplied(change.after().version(), change.moving(), missing);
    } catch (UserMistake e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static void check(RingLook look) throws ClusterFacts.Refused {
    if (!look.foreign().isEmpty()) {
      throw new ClusterFacts.Refused("Nothing was changed: " + FOREIGN + ".");
    }
    if (!look.silent().isEmpty()) {
      throw new ClusterFacts.Refused(
          "Nothing was changed, because these servers do not answer: " + look.silent().keySet());
    }
    if (!look.done()) {
      throw new ClusterFacts.Refused(
          "Nothing was changed, because data still moves from the last change. Try again when all"
              + " of it is in its place.");
    }
  }
}
