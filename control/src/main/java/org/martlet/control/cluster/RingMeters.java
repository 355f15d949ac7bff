package org.martlet.control.cluster;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.ToDoubleFunction;
import org.martlet.common.ring.RingWatcher;

/// The present rings as metrics.
public final class RingMeters {
  private static final double MILLIS = 1e3;

  private RingMeters() {}

  public static void register(Cluster cluster, MeterRegistry registry) {
    cluster.forEachRing((name, ring) -> register(name, ring, registry));
  }

  private static void register(String name, RingWatcher ring, MeterRegistry registry) {
    gauge(name, "version", ring, of -> of.loaded().ring().version())
        .description("version of the current ring; soon after a change, all servers have the same")
        .register(registry);
    gauge(name, "part.power", ring, of -> of.loaded().ring().partPower())
        .description("part power: the ring has 2^n partitions")
        .register(registry);
    gauge(name, "devices", ring, of -> of.loaded().ring().devices().size())
        .description("devices in the ring")
        .register(registry);
    gauge(name, "previous", ring, of -> of.holder().previous().isEmpty() ? 0 : 1)
        .description("1 while the server keeps the previous ring, because data is still moving")
        .register(registry);
    gauge(name, "modified.timestamp", ring, of -> of.modified().toEpochMilli() / MILLIS)
        .description("time at which the current ring file was written, since 1970")
        .baseUnit("seconds")
        .register(registry);
  }

  private static Gauge.Builder<RingWatcher> gauge(
      String ring, String name, RingWatcher watcher, ToDoubleFunction<RingWatcher> value) {
    return Gauge.builder("martlet.ring." + name, watcher, value).tag("ring", ring);
  }
}
