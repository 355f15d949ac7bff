package org.martlet.replicator.run;

import com.google.common.base.Suppliers;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.martlet.common.recon.ReplicationReport.PeerFault;
import org.martlet.common.recon.ReplicationReport.RepairStatus;
import org.martlet.common.runtime.DeviceTags;
import org.martlet.replicator.run.ReplicationStatus.HoldingStatus;

/// The numbers of a [ReplicationStatus] as metrics, by device and space.
///
/// All of them share one status, which is made again after [#FRESH].
final class StatusMeters {
  private static final Duration FRESH = Duration.ofMillis(500);
  private static final double MILLIS = 1e3;

  private record Place(Space space, String device) {}

  private record Snapshot(
      boolean paused,
      Map<Place, HoldingStatus> holdings,
      Map<String, RepairStatus> repairs,
      Map<Place, FragmentStatus> fragments) {}

  /// Work can begin again on a device that keeps its meters.
  private final Set<Place> registered = ConcurrentHashMap.newKeySet();

  private final Set<String> withRepairs = ConcurrentHashMap.newKeySet();

  private final Replicator replicator;
  private final MeterRegistry metrics;
  private final Supplier<Snapshot> snapshot;

  StatusMeters(Replicator replicator, MeterRegistry metrics) {
    this.replicator = replicator;
    this.metrics = metrics;
    this.snapshot = Suppliers.memoizeWithExpiration(() -> snapshot(replicator.status()), FRESH);
  }

  private static Snapshot snapshot(ReplicationStatus status) {
    Map<Place, HoldingStatus> holdings = new HashMap<>();
    status.holdings().forEach(of -> holdings.put(new Place(of.space(), of.device()), of));
    Map<String, RepairStatus> repairs = new HashMap<>();
    status.repairs().forEach(of -> repairs.put(of.device(), of));
    Map<Place, FragmentStatus> fragments = new HashMap<>();
    status.fragments().forEach(of -> fragments.put(new Place(of.space(), of.device()), of));
    return new Snapshot(status.paused(), holdings, repairs, fragments);
  }

  void register() {
    Gauge.builder("martlet.replication.paused", () -> snapshot.get().paused() ? 1 : 0)
        .description("1 while an operator has paused replication")
        .register(metrics);
    Gauge.builder("martlet.replication.share", replicator, Replicator::lastShare)
        .description("share of its budget that background work may use now")
        .register(metrics);
  }

  /// The meters read the status, so they also fit a later device of the same name.
  void register(Space space, String device) {
    Place place = new Place(space, device);
    if (registered.add(place)) {
      registerPass(place);
      registerBacklog(place);
    }
  }

  /// The same for a space of bodies.
  void registerFragments(Space space, String device) {
    Place place = new Place(space, device);
    if (registered.contains(place)) {
      return;
    }
    register(space, device);
    new FragmentMeters(
            metrics, tags(place), () -> Optional.ofNullable(snapshot.get().fragments().get(place)))
        .register();
  }

  /// Removes the meters of a device that is gone.
  void remove(String device) {
    registered.removeIf(place -> place.device().equals(device));
    withRepairs.remove(device);
    DeviceTags.remove(metrics, "martlet.replication.", device);
  }

  private void registerPass(Place place) {
    counter(place, "passes", status -> status.pass().number())
        .description("passes that have begun")
        .register(metrics);
    gauge(place, "partitions.done", status -> status.pass().done())
        .description("partitions that the pass has finished, counted once for each peer")
        .register(metrics);
    gauge(place, "partitions.left", status -> status.pass().left())
        .description("partitions that the pass has yet to do, counted once for each peer")
        .register(metrics);
    gauge(place, "eta", StatusMeters::etaSeconds)
        .description("estimated time to the end of the pass; NaN if it is unknown")
        .baseUnit("seconds")
        .register(metrics);
    gauge(place, "last.complete.timestamp", StatusMeters::lastCompleteSeconds)
        .description("end of the last pass that reached every peer, since 1970; 0 for never")
        .baseUnit("seconds")
        .register(metrics);
    gauge(place, "rate.bytes.per.second", status -> status.moved().bytesPerSecond())
        .description("bytes per second that the pass sends to other devices")
        .register(metrics);
    gauge(place, "waiting", status -> status.pass().waiting().size())
        .description("number of reasons why the pass waits")
        .register(metrics);
    gauge(place, "faults", status -> status.faults().stream().mapToLong(PeerFault::count).sum())
        .description("failures of peers in the current or last pass")
        .register(metrics);
    gauge(place, "peers.down", status -> status.pass().peersDown().size())
        .description("devices that do not answer; the pass skips them until they do")
        .register(metrics);
    counter(place, "objects", status -> status.moved().objects())
        .description("records that the device has sent to others")
        .register(metrics);
    counter(place, "sent", status -> status.moved().bytes())
        .description("bytes that the device has sent to others")
        .baseUnit("bytes")
        .register(metrics);
  }

  private void registerBacklog(Place place) {
    gauge(place, "settled", status -> status.ring().settled() ? 1 : 0)
        .description("1 when all data on the device belongs there according to the ring")
        .register(metrics);
    gauge(place, "handoff.partitions", status -> status.backlog().handoffPartitions())
        .description("partitions with data on this device that belongs on other devices")
        .register(metrics);
    gauge(place, "handoffs.kept", status -> status.backlog().handoffsKept())
        .description(
            "records that belong on other devices and wait for a primary, its ring or a listing")
        .register(metrics);
    gauge(place, "handoffs.held", status -> status.backlog().handoffsHeld())
        .description(
            "records older than the reclaim age that no primary knows; the device does not send"
                + " them")
        .register(metrics);
    gauge(place, "tombstones.kept", status -> status.backlog().tombstonesKept())
        .description(
            "tombstones older than the reclaim age, kept because a primary was not compared yet")
        .register(metrics);
  }

  private static double etaSeconds(HoldingStatus status) {
    return status.pass().eta().map(eta -> eta.toMillis() / MILLIS).orElse(Double.NaN);
  }

  private static double lastCompleteSeconds(HoldingStatus status) {
    return status.pass().lastComplete().map(Instant::getEpochSecond).orElse(0L);
  }

  void registerRepairs(String device) {
    if (!withRepairs.add(device)) {
      return;
    }
    Gauge.builder("martlet.replication.repairs.queued", () -> repairs(device, RepairStatus::queued))
        .description("single repairs that wait for their first or next attempt")
        .tag("device", device)
        .register(metrics);
    repairCounter("repairs.done", "single repairs that have succeeded", device, RepairStatus::done);
    repairCounter(
        "repairs.dropped",
        "single repairs left to a pass because the queue was full",
        device,
        RepairStatus::dropped);
    repairCounter(
        "lost", "damaged replicas that no primary could replace", device, RepairStatus::lost);
  }

  private void repairCounter(
      String name, String description, String device, ToDoubleFunction<RepairStatus> number) {
    FunctionCounter.builder("martlet.replication." + name, this, of -> of.repairs(device, number))
        .description(description)
        .tag("device", device)
        .register(metrics);
  }

  private double repairs(String device, ToDoubleFunction<RepairStatus> number) {
    @Nullable RepairStatus status = snapshot.get().repairs().get(device);
    return status == null ? 0 : number.applyAsDouble(status);
  }

  private Gauge.Builder<?> gauge(Place place, String name, ToDoubleFunction<HoldingStatus> number) {
    return Gauge.builder("martlet.replication." + name, () -> of(place, number)).tags(tags(place));
  }

  private FunctionCounter.Builder<?> counter(
      Place place, String name, ToDoubleFunction<HoldingStatus> number) {
    return FunctionCounter.builder(
            "martlet.replication." + name, this, all -> all.of(place, number))
        .tags(tags(place));
  }

  private static Tags tags(Place place) {
    return Tags.of("device", place.device(), "space", place.space().toString());
  }

  private double of(Place place, ToDoubleFunction<HoldingStatus> number) {
    @Nullable HoldingStatus status = snapshot.get().holdings().get(place);
    return status == null ? 0 : number.applyAsDouble(status);
  }
}
