package org.martlet.replicator.run;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// Asks devices of one space that did not answer whether they are back.
///
/// - Threads: one calls [#step]; probes run on the executor's.
public final class Prober {
  private static final Duration LOOK = Duration.ofMillis(500);

  /// A cheap request.
  public interface Probe {
    void send(Ring ring, RingDevice device) throws ReplicaFault;
  }

  private final Supplier<Ring> rings;
  private final Probe probe;
  private final PeerHealth health;
  private final Executor executor;
  private final Set<String> underWay = ConcurrentHashMap.newKeySet();

  public Prober(Supplier<Ring> rings, Probe probe, PeerHealth health, Executor executor) {
    this.rings = rings;
    this.probe = probe;
    this.health = health;
    this.executor = executor;
  }

  /// Starts the probes that are due.
  ///
  /// @return when to call again
  public Duration step() {
    Ring ring = rings.get();
    health.keepOnly(ring.devices());
    List<RingDevice> due = health.dueProbes();
    for (RingDevice device : due) {
      if (underWay.add(PeerHealth.label(device))) {
        executor.execute(() -> probe(ring, device));
      }
    }
    return LOOK;
  }

  private void probe(Ring ring, RingDevice device) {
    try {
      probe.send(ring, device);
      health.answered(device);
    } catch (ReplicaFault e) {
      health.failed(device, e);
    } finally {
      underWay.remove(PeerHealth.label(device));
    }
  }
}
