package org.martlet.launcher.role;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.martlet.background.Gate;
import org.martlet.background.Service;
import org.martlet.background.ServiceStatus;
import org.martlet.common.fragment.BodyCheck;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.fragment.HttpBodyReferences;
import org.martlet.common.fragment.HttpDeviceFragments;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Timeouts;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.device.DeviceWork;
import org.martlet.replicator.sweep.HttpHandoverReports;
import org.martlet.replicator.sweep.OrphanCheck;
import org.martlet.replicator.sweep.Sweeper;
import org.martlet.replicator.sweep.SweptCluster;

/// Runs the [Sweeper] among the background services. Each of its steps is a pass.
final class SweepService implements Service {
  private static final String NAME = "sweeper";
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(3);

  private final StoragePolicies policies;
  private final InstantSource clock;
  private final Sweeper sweeper;
  private final Gate gate = new Gate();
  private Duration untilNext = Duration.ZERO;
  private volatile ServiceStatus status =
      new ServiceStatus(
          NAME, 0, 0, 0, false, Optional.empty(), Optional.empty(), 0, Optional.empty());

  SweepService(Cluster cluster, CallEnvironment wire, Duration reclaimAge, InstantSource clock) {
    this.policies = cluster.policies();
    this.clock = clock;
    this.sweeper =
        new Sweeper(
            swept(cluster, wire, reclaimAge),
            clock,
            System::nanoTime,
            new Random(),
            task -> Thread.ofVirtual().name(NAME).start(task));
  }

  /// The sweeper's counterpart in an object server. The sender of a record has paid for its check.
  static BodyCheck orphanCheck(Cluster cluster, SharedRuntime runtime, Duration reclaimAge) {
    var wire =
        new CallEnvironment(
            runtime.client(),
            cluster.signature(runtime.clock()),
            new Timeouts(CHECK_TIMEOUT, CHECK_TIMEOUT, CHECK_TIMEOUT),
            Budget.unlimited());
    var check =
        new OrphanCheck(
            swept(cluster, wire, reclaimAge), System::nanoTime, Thread::startVirtualThread);
    FunctionCounter.builder("martlet.replication.orphans.found", check, OrphanCheck::found)
        .description("records without a body that this server has refused")
        .register(runtime.metrics().registry());
    Gauge.builder("martlet.replication.orphans.kept", check, OrphanCheck::kept)
        .description(
            "records without a body that stay on their device, since the body's disks may return")
        .register(runtime.metrics().registry());
    return check;
  }

  private static SweptCluster swept(Cluster cluster, CallEnvironment wire, Duration reclaimAge) {
    Function<RingDevice, DeviceCalls> peers =
        peer ->
            new DeviceCalls(
                wire, new Endpoint(peer.replicationIp(), peer.replicationPort()), peer.device());
    return new SweptCluster(
        policy -> cluster.policies().find(policy).map(cluster::objectRing),
        policy -> cluster.policies().find(policy).map(cluster::bodyRing),
        peers.andThen(HttpBodyReferences::new),
        peers.andThen(SweepService::fragments),
        new HttpHandoverReports(wire),
        cluster.erasureTimes(),
        reclaimAge);
  }

  /// An order to drop must not wait in the budget while its denials get old.
  private static DeviceFragments fragments(DeviceCalls device) {
    return new HttpDeviceFragments(device.unpaced());
  }

  /// Adds sweeping to the work on local devices.
  DeviceWork beside(Function<String, DeviceCalls> local, DeviceWork other) {
    return device -> {
      DeviceWork.Begun begun = other.begin(device);
      Runnable end = add(local.apply(device));
      return () -> {
        end.run();
        return begun.stop();
      };
    };
  }

  private Runnable add(DeviceCalls device) {
    List<StoragePolicy> all = policies.all();
    if (all.size() == 1 && all.getFirst().erasure().isEmpty()) {
      // All bodies are with their records.
      return () -> {};
    }
    return sweeper.add(
        new HttpBodyReferences(device),
        fragments(device),
        all.stream().map(StoragePolicy::index).toList());
  }

  @Override
  public void pass() {
    long began = System.nanoTime();
    Duration pause = sweeper.step();
    Duration took = Duration.ofNanos(System.nanoTime() - began);
    untilNext = took.plus(pause);
    Sweeper.Figures now = sweeper.figures();
    status =
        new ServiceStatus(
            NAME,
            now.removed(),
            now.left(),
            now.failing(),
            pause.isZero(),
            Optional.of(clock.instant()),
            Optional.of(took),
            now.removed() - status.done(),
            now.lastError());
  }

  @Override
  public Duration interval() {
    return sweeper.interval();
  }

  @Override
  public Duration untilNext() {
    return untilNext;
  }

  @Override
  public Gate gate() {
    return gate;
  }

  @Override
  public ServiceStatus status() {
    return status;
  }
}
