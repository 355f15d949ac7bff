package org.martlet.objectserver.server;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.martlet.common.disk.DiskSpace;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.recon.VolumesReport;
import org.martlet.common.recon.WrittenReport;
import org.martlet.common.runtime.DeviceTags;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.store.DeviceStatus;
import org.martlet.objectserver.store.FaultCounts;
import org.martlet.objectserver.store.PolicyStatistics;

/// The metrics of devices: `docs/reference/metrics.md` has the table.
///
/// Reading a meter never blocks on a device.
final class DeviceMeters {
  private static final double MILLIS = 1e3;

  /// The states of `martlet.object.device.state`: one is 1, the others are 0.
  enum State {
    ONLINE,
    LOW_SPACE,
    FULL,
    HUNG,
    OFFLINE,
    CLOSED,
    /// Was not opened.
    REFUSED;

    static State of(DeviceStatus status) {
      return switch (status) {
        case DeviceStatus.Online online -> ONLINE;
        case DeviceStatus.LowSpace low -> LOW_SPACE;
        case DeviceStatus.Full full -> FULL;
        case DeviceStatus.Hung hung -> HUNG;
        case DeviceStatus.Offline offline -> OFFLINE;
        case DeviceStatus.Closed closed -> CLOSED;
      };
    }

    String tag() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final MeterRegistry registry;
  private final StoragePolicies policies;
  private int registeredPolicies;

  /// @param policies of the cluster
  DeviceMeters(MeterRegistry registry, StoragePolicies policies) {
    this.registry = registry;
    this.policies = policies;
    this.registeredPolicies = policies.all().size();
  }

  void register(Device device) {
    registerState(device);
    registerQueues(device);
    registerBudget(device);
    registerFaults(device);
    registerSpace(device);
    registerContent(device, policies.all());
    registerVolumes(device);
    registerAudit(device);
    device.store().times().tell(new CallMeters(registry, device.name()));
  }

  private void registerState(Device device) {
    for (State state : State.values()) {
      state(device.name(), state, () -> State.of(device.store().lastStatus()));
    }
  }

  private void state(String device, State state, Supplier<State> current) {
    Gauge.builder("martlet.object.device.state", () -> current.get() == state ? 1 : 0)
        .description("1 for the state that the device is in, else 0")
        .tags("device", device, "state", state.tag())
        .register(registry);
  }

  private void registerBudget(Device device) {
    gauge(
        "budget.share",
        "share of the disk's time that clients leave to background work",
        device,
        of -> of.lanes().budget().share());
    gauge(
        "budget.waiting",
        "steps of background work that wait for the disk",
        device,
        of -> of.lanes().budget().waiting());
    counter(
        "budget.deferred",
        "requests of repair that the disk had no time for, and that are repeated",
        device,
        of -> of.lanes().budget().deferred());
  }

  private void registerQueues(Device device) {
    gauge(
        "lane.waiting",
        "requests that wait for a thread of the device",
        device,
        of -> of.lanes().depth());
    gauge(
        "commit.queued",
        "changes that wait to be committed to the device",
        device,
        of -> of.store().queued());
    gauge(
        "repairs.queued",
        "objects that wait for a repair before the next pass",
        device,
        of -> of.repairs().size());
    counter(
        "repairs.dropped",
        "repairs left to the next pass because the queue was full",
        device,
        of -> of.repairs().dropped());
  }

  private void registerFaults(Device device) {
    FaultCounts faults = device.store().faults();
    for (FaultCounts.Operation operation : FaultCounts.Operation.values()) {
      for (FaultCounts.Kind kind : FaultCounts.Kind.values()) {
        FunctionCounter.builder(
                "martlet.object.device.faults", faults, counts -> counts.of(operation, kind))
            .description("operations of the device that failed")
            .tags("device", device.name())
            .tags("operation", operation.name().toLowerCase(Locale.ROOT))
            .tags("kind", kind.name().toLowerCase(Locale.ROOT))
            .register(registry);
      }
    }
    counter(
        "device.quarantined",
        "damaged objects that the server has quarantined",
        device,
        of -> of.store().faults().quarantinedObjects());
    counter(
        "device.events.dropped",
        "events that the device dropped because a million were waiting",
        device,
        of -> of.store().faults().droppedEvents());
    gauge(
        "quarantine.files",
        "files and directories in the device's quarantine/",
        device,
        of -> of.store().quarantine().files());
    Gauge.builder("martlet.object.quarantine", device, of -> of.store().quarantine().bytes())
        .description("bytes in the device's quarantine/")
        .baseUnit("bytes")
        .tag("device", device.name())
        .register(registry);
  }

  private void registerSpace(Device device) {
    bytes(
        "device.free",
        "bytes that the server can still write to the file system, as last measured",
        device,
        of -> of.store().lastSpace().map(DiskSpace::usable));
    bytes(
        "device.size",
        "bytes of the file system",
        device,
        of -> of.store().lastSpace().map(DiskSpace::total));
  }

  private void bytes(
      String name, String description, Device device, Function<Device, Optional<Long>> value) {
    Gauge.builder(
            "martlet.object." + name,
            device,
            of -> value.apply(of).map(Long::doubleValue).orElse(Double.NaN))
        .description(description)
        .baseUnit("bytes")
        .tag("device", device.name())
        .register(registry);
  }

  /// Adds the meters of the policies that the cluster has got since the last call. One thread.
  void followPolicies(Collection<Device> devices) {
    List<StoragePolicy> all = policies.all();
    if (all.size() > registeredPolicies) {
      devices.forEach(
          device -> registerContent(device, all.subList(registeredPolicies, all.size())));
      registeredPolicies = all.size();
    }
  }

  private void registerContent(Device device, List<StoragePolicy> some) {
    for (StoragePolicy policy : some) {
      content(device, policy, "stored.objects", PolicyStatistics::objects)
          .description("stored objects")
          .register(registry);
      content(device, policy, "stored.tombstones", PolicyStatistics::tombstones)
          .description("tombstones of deleted objects")
          .register(registry);
      content(device, policy, "stored.fragments", PolicyStatistics::fragments)
          .description("stored fragments of coded bodies")
          .register(registry);
      content(device, policy, "stored", PolicyStatistics::bytes)
          .description("bytes in stored bodies and fragments")
          .baseUnit("bytes")
          .register(registry);
    }
  }

  private static Gauge.Builder<Device> content(
      Device device, StoragePolicy policy, String name, ToDoubleFunction<PolicyStatistics> number) {
    return Gauge.builder(
            "martlet.object." + name,
            device,
            of -> number.applyAsDouble(of.store().statistics(policy.index())))
        .tags("device", device.name(), "policy", Integer.toString(policy.index()));
  }

  private void registerVolumes(Device device) {
    gauge("volumes", "files of the log", device, of -> of.store().volumes().count());
    volume(device, "live", VolumesReport::liveBytes);
    volume(device, "gone", VolumesReport::goneBytes);
    volume(device, "dead", all -> all.bytes() - all.liveBytes() - all.goneBytes());
    written(device, "users", WrittenReport::userBytes);
    written(device, "compaction", WrittenReport::compactionBytes);
    FunctionCounter.builder(
            "martlet.object.compaction.freed", device, of -> of.store().compaction().freedBytes())
        .description("bytes of volumes that compaction has removed")
        .baseUnit("bytes")
        .tag("device", device.name())
        .register(registry);
    gauge(
        "compaction.failed",
        "volumes whose garbage stays because compaction cannot read them",
        device,
        of -> of.store().compaction().failedVolumes());
  }

  private void volume(Device device, String content, ToDoubleFunction<VolumesReport> bytes) {
    Gauge.builder("martlet.object.volume", device, of -> bytes.applyAsDouble(of.store().volumes()))
        .description(
            "bytes of the log: live records, gone ones that keep older records from coming back,"
                + " and dead ones for compaction")
        .baseUnit("bytes")
        .tags("device", device.name(), "content", content)
        .register(registry);
  }

  private void written(Device device, String cause, ToDoubleFunction<WrittenReport> bytes) {
    FunctionCounter.builder(
            "martlet.object.written", device, of -> bytes.applyAsDouble(of.store().written()))
        .description("bytes of records and bodies written to the device, without its index")
        .baseUnit("bytes")
        .tags("device", device.name(), "for", cause)
        .register(registry);
  }

  private void registerAudit(Device device) {
    counter(
        "audit.unreadable",
        "records and bodies that the audit could not read",
        device,
        of -> of.store().auditReport().unreadable());
    gauge(
        "audit.alarms",
        "contradictions in the index at the end of the last audit",
        device,
        of -> of.store().auditReport().alarms().size());
    Gauge.builder(
            "martlet.object.audit.last.timestamp",
            device,
            of -> of.store().auditReport().progress().finishedMillis() / MILLIS)
        .description("end of the last audit of the whole device, since 1970; 0 for never")
        .baseUnit("seconds")
        .tag("device", device.name())
        .register(registry);
  }

  private void gauge(
      String name, String description, Device device, ToDoubleFunction<Device> value) {
    Gauge.builder("martlet.object." + name, device, value)
        .description(description)
        .tag("device", device.name())
        .register(registry);
  }

  private void counter(
      String name, String description, Device device, ToDoubleFunction<Device> value) {
    FunctionCounter.builder("martlet.object." + name, device, value)
        .description(description)
        .tag("device", device.name())
        .register(registry);
  }

  /// For a device that was not opened.
  void registerRefused(String name) {
    for (State state : State.values()) {
      state(name, state, () -> State.REFUSED);
    }
  }

  /// Removes all meters of a device, also those of its outbox.
  void remove(String name) {
    DeviceTags.remove(registry, "martlet.object.", name);
  }
}
