package org.martlet.control.ring;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingWatcher;
import org.martlet.common.runtime.Failures;
import org.martlet.control.api.ClusterFacts;
import org.martlet.control.cluster.Cluster;
import org.martlet.ringbuilder.builder.RingBuilder;
import org.martlet.ringbuilder.builder.RingBuilderException;
import org.martlet.ringbuilder.file.BuilderFile;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/// Changes of rings by people who use the web console: tried in memory first, then made if the
/// cluster's record or this process has the builder.
///
/// - Bound: one change at a time, in rings with up to a million copies of partitions.
/// - Threads: any; blocks.
public final class RingPlans {
  private static final int MOST = 1 << 20;

  private final Cluster cluster;
  private final Builders builders;
  private final RecordedRings recorded;
  private final InstantSource clock;
  private final Semaphore free = new Semaphore(1);
  private final JsonMapper json =
      JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE).build();

  /// @param builders the directory of the builder files, if this process may change them
  public RingPlans(Cluster cluster, Optional<Path> builders, InstantSource clock) {
    this.cluster = cluster;
    this.builders = new Builders(builders);
    this.recorded = new RecordedRings(cluster, clock);
    this.clock = clock;
  }

  /// A [RingPlan] as JSON. It changes nothing.
  ///
  /// @param name of the ring, without `.ring.gz`
  /// @param weights new ones, each as `ID:WEIGHT`; without any, the answer is the present ring, and
  ///     what is left of earlier changes
  /// @throws IllegalArgumentException if the ring cannot be like that
  /// @throws IOException if somebody else is trying a change
  public byte[] plan(String name, List<String> weights) throws IOException {
    Ring ring = ring(name);
    lock();
    try {
      Optional<Builders.Found> inRecord = recorded.find(name, ring);
      Builders.Found found = inRecord.isPresent() ? inRecord.get() : builders.find(name, ring);
      // Without its builder, nobody knows what a ring still has to move.
      boolean changes = !weights.isEmpty() || found.obstacle() == null;
      RingChange change =
          changes
              ? RingChange.of(found.builder(), weights, clock)
              : RingChange.none(found.builder());
      return json.writeValueAsBytes(
          RingPlan.of(name, cluster.schemeOf(name), change, found.obstacle(), clock));
    } catch (RingBuilderException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    } finally {
      free.release();
    }
  }

  /// Makes a change that an operator has seen as a plan: saves the builder, and gives the new ring
  /// to all servers. Answers with a [RingDelivery.Outcome] as JSON.
  ///
  /// @throws IllegalArgumentException if the ring cannot be like that
  /// @throws ClusterFacts.Refused if something has changed since the operator looked, or data still
  ///     moves
  /// @throws IOException if a file cannot be written, or no server answers
  public byte[] apply(ClusterFacts.RingOrder order, String user)
      throws IOException, ClusterFacts.Refused {
    Ring inForce = ring(order.ring());
    lock();
    try {
      return json.writeValueAsBytes(
          cluster.layout().isPresent()
              ? recorded.apply(order, user)
              : applyToFile(order, inForce, user));
    } finally {
      free.release();
    }
  }

  private RingDelivery.Outcome applyToFile(ClusterFacts.RingOrder order, Ring inForce, String user)
      throws IOException, ClusterFacts.Refused {
    String name = order.ring();
    try (BuilderFile file = builders.open(name)) {
      RingBuilder builder = file.load();
      String obstacle = builders.obstacle(name, builder, inForce);
      if (obstacle != null) {
        throw new ClusterFacts.Refused(obstacle);
      }
      RingChange change = RingChange.ordered(builder, order, clock);
      return new RingDelivery(cluster, clock).deliver(name, file, change, user);
    } catch (RingBuilderException e) {
      throw new ClusterFacts.Refused("Nothing was changed: " + e.getMessage() + ".");
    } catch (FileSystemException e) {
      throw new IOException(Failures.inWords(e), e);
    }
  }

  /// Gives the rings of this process to all servers. Answers with a [RingUpdate.Outcome] as JSON.
  ///
  /// @throws ClusterFacts.Refused if it is not possible now; nothing is sent
  /// @throws IOException if no server answers
  public byte[] push(String user) throws IOException, ClusterFacts.Refused {
    lock();
    try {
      return json.writeValueAsBytes(new RingUpdate(cluster).push(user));
    } finally {
      free.release();
    }
  }

  private Ring ring(String name) {
    RingWatcher found = cluster.inbox().rings().get(name);
    if (found == null) {
      throw new IllegalArgumentException("There is no ring of that name.");
    }
    Ring ring = found.loaded().ring();
    if ((long) ring.partitionCount() * ring.rows() > MOST) {
      throw new IllegalArgumentException(
          "This ring is too large to try changes here. On the machine with its builder: martlet"
              + " ring-builder "
              + name
              + ".builder plan");
    }
    return ring;
  }

  private void lock() throws IOException {
    if (!free.tryAcquire()) {
      throw new IOException("Somebody else is trying a change. Try again in a moment.");
    }
  }
}
