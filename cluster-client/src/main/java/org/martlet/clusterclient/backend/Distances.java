package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.martlet.common.ring.RingDevice;

/// How far devices are from this process: which to read from, and how much longer the responses
/// from another region rightly take.
///
/// A region's round trip falls to its fastest response at once, and rises slowly. So it tells of
/// the network, and hardly of slow disks.
///
/// - Bound: a number for each region.
/// - Threads: any; never blocks.
public final class Distances {
  private static final long UNMEASURED = Duration.ofMillis(150).toNanos();
  private static final long LONGEST = Duration.ofMillis(500).toNanos();
  private static final int RISE = 16;

  private final Topology topology;
  private final ReadAffinity affinity;
  private final Map<Integer, Long> roundTrips = new ConcurrentHashMap<>();

  /// @param affinity if it has rules, they alone decide the order
  Distances(Topology topology, ReadAffinity affinity) {
    this.topology = topology;
    this.affinity = affinity;
  }

  /// Bodies come from the lowest rank that answers in time.
  public int rank(RingDevice device) {
    if (affinity.rules().isEmpty()) {
      return topology.isFar(device) ? 1 : 0;
    }
    return affinity.priority(device);
  }

  boolean isInZone(RingDevice device) {
    return topology
        .here()
        .filter(here -> here.region() == device.region() && here.zone() == device.zone())
        .isPresent();
  }

  boolean isFar(RingDevice device) {
    return (affinity.rules().isEmpty() || topology.here().isPresent())
        ? topology.isFar(device)
        : affinity.rules().getFirst().region() != device.region();
  }

  /// Notes how long a far device took for a short request.
  void took(RingDevice device, long nanos) {
    roundTrips.merge(
        device.region(),
        Math.clamp(nanos, 0, LONGEST),
        (known, now) -> Math.min(now, known + (now - known) / RISE));
  }

  /// In nanoseconds; 0 within the region.
  long roundTrip(RingDevice device) {
    return isFar(device) ? roundTrips.getOrDefault(device.region(), UNMEASURED) : 0;
  }

  /// The nanoseconds by which a device may be later than a near one: a request may have to connect
  /// first.
  public long allowance(BackendNode node) {
    return 2 * roundTrip(node.device());
  }
}
