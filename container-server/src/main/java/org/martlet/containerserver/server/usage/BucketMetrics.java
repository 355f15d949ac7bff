package org.martlet.containerserver.server.usage;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.runtime.Chore;
import org.martlet.common.runtime.Chores;
import org.martlet.containerserver.listing.ListingStore;
import org.martlet.containerserver.server.device.DeviceState;
import org.martlet.containerserver.server.device.ListingDevice;
import org.martlet.containerserver.server.device.ListingRings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the metrics of the buckets of which this process has a primary. It sends no request and
/// writes nothing. Of several primaries here, the first one that serves counts a bucket.
///
/// - Threads: a chore, which never waits for a device: those read within their budget for services.
public final class BucketMetrics implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BucketMetrics.class);

  private final BucketMetricsConfig config;
  private final Collection<ListingDevice> devices;
  private final ListingRings rings;
  private final MeterRegistry registry;
  private final Map<ListingStore, UsageScan> scans = new HashMap<>();
  private final Map<UsageScan, Future<?>> steps = new HashMap<>();
  private volatile Optional<Chore> updates = Optional.empty();

  /// @param devices a view that follows the server's
  public BucketMetrics(
      BucketMetricsConfig config,
      Collection<ListingDevice> devices,
      ListingRings rings,
      MeterRegistry registry) {
    this.config = config;
    this.devices = devices;
    this.rings = rings;
    this.registry = registry;
  }

  public void start(Chores chores) {
    if (config.limit() > 0) {
      BucketGauges gauges = new BucketGauges(registry);
      updates =
          Optional.of(
              chores.repeat(
                  "bucket-metrics",
                  Duration.ZERO,
                  () -> {
                    update(gauges);
                    return config.interval();
                  }));
    }
  }

  private void update(BucketGauges gauges) {
    try {
      advance();
      gauges.show(
          scans.values().stream()
              .map(UsageScan::ranking)
              .reduce(Ranking.NONE, (sum, one) -> sum.plus(one, config.limit())));
    } catch (RuntimeException e) {
      LOG.error("the metrics of buckets were not updated", e);
    }
  }

  private void advance() {
    Map<ListingStore, ListingDevice> serving = new HashMap<>();
    for (ListingDevice device : devices) {
      if (device.state() instanceof DeviceState.Online online
          && online.store().unavailable() == null) {
        serving.put(online.store(), device);
      }
    }
    scans.keySet().retainAll(serving.keySet());
    steps.values().removeIf(Future::isDone);
    Set<String> names =
        serving.values().stream().map(ListingDevice::name).collect(Collectors.toSet());
    var placement = new UsageScan.Placement(rings.containerVersion(), names);
    serving.forEach(
        (store, device) -> {
          UsageScan scan = scans.computeIfAbsent(store, first -> new UsageScan(store, config));
          if (!steps.containsKey(scan) && scan.isDue(placement)) {
            Predicate<ObjectHash> counts =
                hash -> rings.firstPrimary(hash, names).equals(Optional.of(device.name()));
            steps.put(scan, device.services().call(() -> scan.step(placement, counts)));
          }
        });
  }

  @Override
  public void close() {
    updates.ifPresent(Chore::close);
  }
}
