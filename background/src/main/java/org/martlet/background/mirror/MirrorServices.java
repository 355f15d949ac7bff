package org.martlet.background.mirror;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;
import org.martlet.background.LocalDevice;
import org.martlet.background.Service;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Workers;
import org.martlet.common.http.Timeouts;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.QueueId;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.runtime.Timing;
import org.martlet.storageservice.wiring.StorageService;

/// Makes a node's services for mirrors, and tells its other services which queues their changes
/// belong in.
public final class MirrorServices {
  /// A replica that hangs delays a round, but a hard disk may need a seek for each entry of a page.
  private static final Timeouts PATIENCE =
      new Timeouts(Duration.ofSeconds(1), Duration.ofSeconds(10), Duration.ofSeconds(10));

  private static final int PEERS_AT_ONCE = 32;

  private final Backends backends;
  private final KnownMirrors known;
  private final StorageOutlet outlet;
  private final MeterRegistry metrics;
  private final InstantSource clock;

  public MirrorServices(
      Backends backends, Supplier<StorageService> storage, MeterRegistry metrics, Timing clock) {
    this.backends = backends;
    this.known = new KnownMirrors(MirrorList.in(backends.cluster()), clock.ticker());
    this.outlet = new StorageOutlet(storage, metrics, clock);
    this.metrics = metrics;
    this.clock = clock;
  }

  /// The queues of a device. Mirrors must keep up with their clients, so no budget delays them.
  public static DeviceQueues queuesOn(DeviceCalls device) {
    return new HttpDeviceQueues(device.unpaced(PATIENCE));
  }

  /// See [Backends#mirrored].
  public List<QueueId> queuesOf(ObjectPath object) {
    return known.queues(object);
  }

  /// For a process with an object server.
  public Service sender(
      Iterable<LocalDevice<DeviceQueues>> devices, Function<RingDevice, DeviceCalls> peers) {
    Replicas replicas =
        new Replicas(
            backends, peers.andThen(MirrorServices::queuesOn), new Workers(PEERS_AT_ONCE), clock);
    return new MirrorSender(
        replicas, outlet, devices, Executors.newVirtualThreadPerTaskExecutor(), metrics, clock);
  }

  /// For every storage process.
  public Service gapWatch(Iterable<LocalDevice<DeviceQueues>> devices) {
    return new GapWatch(backends.cluster(), known, outlet, devices, clock);
  }
}
