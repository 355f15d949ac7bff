package org.martlet.launcher.role;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.martlet.background.Gate;
import org.martlet.background.Service;
import org.martlet.background.ServiceStatus;
import org.martlet.common.device.Probations;
import org.martlet.common.fragment.BodyCheck;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.fragment.HttpBodyReferences;
import org.martlet.common.fragment.HttpDeviceFragments;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Timeouts;
import org.martlet.common.peer.BatchingClient;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.runtime.Timing;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.device.DeviceWatch;
import org.martlet.control.device.DeviceWork;
import org.martlet.replicator.sweep.HandoverCollector;
import org.martlet.replicator.sweep.HttpHandoverReports;
import org.martlet.replicator.sweep.OrphanCheck;
import org.martlet.replicator.sweep.ScanNotes;
import org.martlet.replicator.sweep.Sweeper;
import org.martlet.replicator.sweep.SweptCluster;

/// Runs the [Sweeper] among the background services. Each of its steps is a pass.
final class SweepService implements Service {
  private static final String NAME = "sweeper";
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(3);

  private final StoragePolicies policies;
  private final InstantSource clock;
  private final Sweeper sweeper;
  private final HandoverCollector handovers;
  private final Gate gate = new Gate();
  private Duration untilNext = Duration.ZERO;
  private volatile ServiceStatus status =
      new ServiceStatus(
          NAME, 0, 0, 0, false, Optional.empty(), Optional.empty(), 0, Optional.empty());

  SweepService(Cluster cluster, CallEnvironment wire, Duration reclaimAge, Timing clock) {
    this.policies = cluster.policies();
    this.clock = clock;
    SweptCluster swept = swept(cluster, wire, SweepService::batching, reclaimAge);
    this.handovers = new HandoverCollector(swept, clock.ticker()::read, Thread::startVirtualThread);
    this.sweeper =
        new Sweeper(
            swept,
            clock,
            clock.ticker()::read,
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
            swept(cluster, wire, alone -> alone, reclaimAge),
            runtime.ticker()::read,
            Thread::startVirtualThread);
    FunctionCounter.builder("martlet.replication.orphans.found", check, OrphanCheck::found)
        .description("records without a body that this server has refused")
        .register(runtime.metrics().registry());
    Gauge.builder("martlet.replication.orphans.kept", check, OrphanCheck::kept)
        .description(
            "records without a body that stay on their device, since the body's disks may return")
        .register(runtime.metrics().registry());
    return check;
  }

  /// An order to drop fragments must arrive while a pin would still stop it.
  private static CallEnvironment batching(CallEnvironment wire) {
    return new BatchingClient(wire, Duration.ofSeconds(30), System::nanoTime, Thread::sleep)
        .environment();
  }

  private static Function<RingDevice, DeviceCalls> peers(CallEnvironment wire) {
    return peer ->
        new DeviceCalls(
            wire, new Endpoint(peer.replicationIp(), peer.replicationPort()), peer.device());
  }

  /// @param way how questions and orders travel
  private static SweptCluster swept(
      Cluster cluster,
      CallEnvironment wire,
      UnaryOperator<CallEnvironment> way,
      Duration reclaimAge) {
    CallEnvironment unpaced =
        new CallEnvironment(wire.client(), wire.signature(), wire.timeouts(), Budget.unlimited());
    return new SweptCluster(
        policy -> cluster.policies().find(policy).map(cluster::objectRing),
        policy -> cluster.policies().find(policy).map(cluster::bodyRing),
        peers(way.apply(wire)).andThen(HttpBodyReferences::new),
        peers(way.apply(unpaced)).andThen(SweepService::fragments),
        new HttpHandoverReports(wire),
        cluster.erasureTimes(),
        reclaimAge);
  }

  /// An order to drop must not wait in the budget while its denials get old.
  private static DeviceFragments fragments(DeviceCalls device) {
    return new HttpDeviceFragments(device.unpaced());
  }

  HandoverCollector handovers() {
    return handovers;
  }

  /// Adds sweeping to the work on local devices.
  DeviceWork beside(Function<String, DeviceCalls> local, DeviceWatch devices, DeviceWork other) {
    return device -> {
      DeviceWork.Begun begun = other.begin(device);
      Runnable end = add(local.apply(device), devices.probations(device, "fragments"));
      return () -> {
        end.run();
        return begun.stop();
      };
    };
  }

  private Runnable add(DeviceCalls device, Probations probations) {
    List<StoragePolicy> all = policies.all();
    if (all.size() == 1 && all.getFirst().erasure().isEmpty()) {
      // All bodies are with their records.
      return () -> {};
    }
    return sweeper.add(
        new HttpBodyReferences(device),
        fragments(device),
        ScanNotes.over(device),
        probations,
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
