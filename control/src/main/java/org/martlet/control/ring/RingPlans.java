package org.martlet.control.ring;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.DeviceId;
import org.martlet.common.peer.Budget;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingWatcher;
import org.martlet.common.runtime.Failures;
import org.martlet.control.api.ClusterFacts;
import org.martlet.control.api.RingPlan;
import org.martlet.control.api.RingPlan.Cost;
import org.martlet.control.api.RingPlan.Device;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.layout.Forecast;
import org.martlet.control.layout.Outage;
import org.martlet.ringbuilder.builder.RingBuilder;
import org.martlet.ringbuilder.builder.RingBuilderException;
import org.martlet.ringbuilder.file.BuilderFile;

/// Changes of rings by people who use the web console: tried in memory first, then made if the
/// cluster's record or this process has the builder.
///
/// - Bound: one change at a time, in rings with up to a million copies of partitions.
/// - Threads: any; blocks.
public final class RingPlans {
  private static final int MOST = 1 << 20;
  private static final String PLAIN = "[A-Za-z0-9_./:-]+";

  private final Cluster cluster;
  private final Builders builders;
  private final RecordedRings recorded;
  private final InstantSource clock;
  private final Semaphore free = new Semaphore(1);

  /// @param builders the directory of the builder files, if this process may change them
  public RingPlans(Cluster cluster, Optional<Path> builders, InstantSource clock) {
    this.cluster = cluster;
    this.builders = new Builders(builders);
    this.recorded = new RecordedRings(cluster, clock);
    this.clock = clock;
  }

  /// It changes nothing.
  ///
  /// @param name of the ring, without `.ring.gz`
  /// @param weights new ones, each as `ID:WEIGHT`; without any, the answer is the present ring, and
  ///     what is left of earlier changes
  /// @throws IllegalArgumentException if the ring cannot be like that
  /// @throws IOException if somebody else is trying a change
  public RingPlan plan(String name, List<String> weights) throws IOException {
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
      return describe(name, cluster.schemeOf(name), change, found.obstacle(), clock);
    } catch (RingBuilderException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    } finally {
      free.release();
    }
  }

  /// Makes a change that an operator has seen as a plan: saves the builder, and gives the new ring
  /// to all servers.
  ///
  /// @throws IllegalArgumentException if the ring cannot be like that
  /// @throws ClusterFacts.Refused if something has changed since the operator looked, or data still
  ///     moves
  /// @throws IOException if a file cannot be written, or no server answers
  public ClusterFacts.RingApplied apply(ClusterFacts.RingOrder order, String user)
      throws IOException, ClusterFacts.Refused {
    Ring inForce = ring(order.ring());
    lock();
    try {
      return cluster.layout().isPresent()
          ? recorded.apply(order, user)
          : applyToFile(order, inForce, user);
    } finally {
      free.release();
    }
  }

  private ClusterFacts.RingApplied applyToFile(
      ClusterFacts.RingOrder order, Ring inForce, String user)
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

  /// Gives the rings of this process to all servers.
  ///
  /// @throws ClusterFacts.Refused if it is not possible now; nothing is sent
  /// @throws IOException if no server answers
  public ClusterFacts.RingsPushed push(String user) throws IOException, ClusterFacts.Refused {
    lock();
    try {
      return new RingUpdate(cluster).push(user);
    } finally {
      free.release();
    }
  }

  private static Cost cost(RingChange change, Optional<Scheme> scheme) {
    try {
      Ring after = change.after().copy().toWrittenRing();
      return new Cost(
          Forecast.busiest(change.before().copy().toWrittenRing(), after),
          Outage.ofAddress(after, scheme).inWords());
    } catch (RingBuilderException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  static RingPlan describe(
      String name,
      Optional<Scheme> scheme,
      RingChange change,
      @Nullable String obstacle,
      InstantSource clock) {
    RingBuilder before = change.before();
    return new RingPlan(
        name,
        before.version(),
        before.partitionCount(),
        before.partitionsByDevice().values().stream().mapToInt(n -> n).sum(),
        change.moving(),
        change.later(),
        before.minPartTimeLeft(clock).toSeconds(),
        before.dispersion(),
        change.after().dispersion(),
        devices(before, change.after()),
        Budget.USUAL_RATE.bytes(),
        change.moving() == 0 ? null : cost(change, scheme),
        commands(name, change),
        obstacle);
  }

  private static List<Device> devices(RingBuilder before, RingBuilder after) {
    Map<DeviceId, Integer> copies = before.partitionsByDevice();
    Map<DeviceId, Integer> planned = after.partitionsByDevice();
    Map<DeviceId, RingDevice> changed = new LinkedHashMap<>();
    after.devices().forEach(device -> changed.put(device.id(), device));
    return before.devices().stream()
        .map(
            device ->
                new Device(
                    device.id().value(),
                    device.address(),
                    device.device(),
                    device.region(),
                    device.zone(),
                    device.weight(),
                    changed.getOrDefault(device.id(), device).weight(),
                    copies.getOrDefault(device.id(), 0),
                    planned.getOrDefault(device.id(), 0)))
        .toList();
  }

  private static List<String> commands(String name, RingChange change) {
    if (change.weights().isEmpty() && change.moving() == 0) {
      return List.of();
    }
    List<String> commands = new ArrayList<>();
    String builder = "martlet ring-builder " + name + ".builder ";
    for (RingDevice device : change.before().devices()) {
      String weight = change.weights().get(device.id());
      if (weight != null) {
        String place =
            "r%dz%d-%s/%s"
                .formatted(device.region(), device.zone(), device.address(), device.device());
        commands.add(builder + "set_weight --yes " + quoted(place) + " " + weight);
      }
    }
    commands.add(builder + "rebalance");
    commands.add("martlet ring push " + name + ".ring.gz");
    return commands;
  }

  private static String quoted(String argument) {
    return argument.matches(PLAIN) ? argument : "'" + argument.replace("'", "'\\''") + "'";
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
