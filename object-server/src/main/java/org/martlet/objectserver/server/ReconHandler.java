package org.martlet.objectserver.server;

import com.google.common.collect.Maps;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.DiskSpace;
import org.martlet.common.http.Response;
import org.martlet.common.json.Json;
import org.martlet.common.protocol.Refused;
import org.martlet.common.recon.AuditReport;
import org.martlet.common.recon.DevicesReport;
import org.martlet.common.recon.OutboxReport;
import org.martlet.common.recon.SwiftRecon;
import org.martlet.objectserver.outbox.LeftOver;
import org.martlet.objectserver.outbox.Outbox;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.store.DeviceStatus;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.FaultCounts;
import org.martlet.objectserver.store.PolicyStatistics;
import org.martlet.objectserver.store.StoreFault;
import tools.jackson.core.type.TypeReference;

/// `GET /recon/…`: facts that operators may read without a signature; read-only, no names of
/// objects.
final class ReconHandler {
  private static final double MILLIS = 1e3;

  /// The longest wait for one device: a device that hangs must not hide the others.
  private static final long PATIENCE_SECONDS = 3;

  private final String version;
  private final Collection<Device> devices;
  private final Map<String, Unopened> unopened;
  private final Outbox outbox;
  private final MeterRegistry metrics;

  /// @param unopened the other devices, by their names
  ReconHandler(
      String version,
      Collection<Device> devices,
      Map<String, Unopened> unopened,
      Outbox outbox,
      MeterRegistry metrics) {
    this.version = version;
    this.devices = devices;
    this.unopened = unopened;
    this.outbox = outbox;
    this.metrics = metrics;
  }

  CompletableFuture<Response> get(String path) {
    return switch (path) {
      case "/recon/version" -> now(new SwiftRecon.Version(version));
      case "/recon/async" -> now(async());
      case "/recon/updater/object" -> now(updater());
      case "/recon/auditor/object" -> now(auditor());
      case "/recon/quarantined" -> now(quarantined());
      case "/recon/driveaudit" -> now(new SwiftRecon.DriveAudit(driveErrors()));
      case OutboxReport.PATH -> now(outbox());
      case DevicesReport.PATH -> devices();
      default -> throw new Refused(404, "No such report");
    };
  }

  private static CompletableFuture<Response> now(Record content) {
    return CompletableFuture.completedFuture(Response.json(content));
  }

  /// Null before the first pass over delayed updates.
  private SwiftRecon.Async async() {
    List<LeftOver> leftOver = outbox.leftOver();
    return leftOver.stream()
        .flatMap(device -> device.lastPass().stream())
        .min(Comparator.naturalOrder())
        .map(
            last ->
                new SwiftRecon.Async(
                    leftOver.stream().mapToLong(LeftOver::due).sum(), last.toEpochMilli() / MILLIS))
        .orElse(new SwiftRecon.Async(null, null));
  }

  private SwiftRecon.ObjectUpdater updater() {
    Stream<Duration> took = outbox.leftOver().stream().flatMap(one -> one.lastTook().stream());
    return new SwiftRecon.ObjectUpdater(SwiftRecon.sweep(took.max(Comparator.naturalOrder())));
  }

  /// Swift's auditor counts since its last report, ours counts the current pass. There is one
  /// audit, which reads everything (Swift's ALL), and none for empty files only (ZBF).
  private SwiftRecon.ObjectAuditor auditor() {
    Map<String, SwiftRecon.ObjectAuditor.OfDevice> all = new TreeMap<>();
    for (Device device : devices) {
      AuditReport report = device.store().auditReport();
      all.put(
          device.name(),
          new SwiftRecon.ObjectAuditor.OfDevice(
              report.progress().verifiedBytes(),
              report.progress().passes(),
              report.unreadable(),
              report.damagedSinceOpen()));
    }
    return new SwiftRecon.ObjectAuditor(all, Map.of());
  }

  private SwiftRecon.Quarantined quarantined() {
    Map<String, Long> policies = new TreeMap<>();
    long objects = 0;
    for (Device device : devices) {
      device.store().policies().forEach(policy -> policies.merge("" + policy, 0L, Long::sum));
      device
          .quarantined()
          .byPolicy()
          .forEach((policy, count) -> policies.merge("" + policy, count, Long::sum));
      objects += device.store().faults().quarantinedObjects();
    }
    return new SwiftRecon.Quarantined(
        objects, 0, 0, Maps.transformValues(policies, SwiftRecon.Quarantined.OfPolicy::new));
  }

  /// Failures of the devices, and devices that are not served.
  private long driveErrors() {
    long errors = unopened.values().stream().filter(Unopened.Refused.class::isInstance).count();
    for (Device device : devices) {
      for (FaultCounts.Operation operation : FaultCounts.Operation.values()) {
        errors += device.store().faults().of(operation, FaultCounts.Kind.FAILED);
      }
    }
    return errors;
  }

  private OutboxReport outbox() {
    List<OutboxReport.Device> all = new ArrayList<>();
    for (LeftOver one : outbox.leftOver()) {
      double oldest = one.oldest().toMillis() / MILLIS;
      all.add(
          new OutboxReport.Device(one.device(), one.due(), oldest, one.lastPass().orElse(null)));
    }
    return new OutboxReport(outbox.depth(), all);
  }

  private CompletableFuture<Response> devices() {
    List<CompletableFuture<DevicesReport.Device>> asked = new ArrayList<>();
    for (Device device : devices) {
      asked.add(
          device
              .lane()
              .call(() -> described(device))
              .copy()
              .orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
              .exceptionally(failure -> unanswered(device)));
    }
    unopened.forEach(
        (name, why) ->
            asked.add(
                CompletableFuture.completedFuture(
                    new DevicesReport.Device(
                        name, why.state(), why.reason(), null, null, null, null, null, null))));
    return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
        .thenApply(
            all -> answer(new DevicesReport(asked.stream().map(CompletableFuture::join).toList())));
  }

  /// Object servers list the fields of a device by the alphabet.
  static Response answer(DevicesReport report) {
    return Response.json(
        Json.MAPPER.convertValue(
            report, new TypeReference<Map<String, List<TreeMap<String, Object>>>>() {}));
  }

  /// The faults that have occurred, by operation and kind.
  private static Map<String, Long> faults(FaultCounts counts) {
    Map<String, Long> faults = new TreeMap<>();
    for (FaultCounts.Operation operation : FaultCounts.Operation.values()) {
      for (FaultCounts.Kind kind : FaultCounts.Kind.values()) {
        long count = counts.of(operation, kind);
        if (count > 0) {
          faults.put((operation + "." + kind).toLowerCase(Locale.ROOT), count);
        }
      }
    }
    return faults;
  }

  private static Map<String, DevicesReport.Held> counts(Device device) {
    Map<String, DevicesReport.Held> counts = new TreeMap<>();
    for (int policy : device.store().policies()) {
      PolicyStatistics statistics = device.store().statistics(policy);
      counts.put(
          Integer.toString(policy),
          new DevicesReport.Held(
              statistics.objects(),
              statistics.bytes(),
              statistics.tombstones(),
              statistics.fragments(),
              statistics.fragmentBytes()));
    }
    return counts;
  }

  /// All threads of the device wait for the disk: shows only facts that need no access to it.
  private static DevicesReport.Device unanswered(Device device) {
    String last = DeviceMeters.State.of(device.store().lastStatus()).tag();
    long waiting = device.lanes().depth();
    return new DevicesReport.Device(
        device.name(), "no_answer", null, null, last, waiting, null, null, null);
  }

  /// How long calls of the device's file system and commits took, if there are measurements.
  private Map<String, DevicesReport.Latency> latency(Device device) {
    Map<String, DevicesReport.Latency> latency = new TreeMap<>();
    for (String operation : List.of("read", "write", "sync")) {
      put(
          latency,
          operation,
          metrics
              .find("martlet.object.device.call.duration")
              .tags("device", device.name(), "operation", operation)
              .timer());
    }
    put(
        latency,
        "commit",
        metrics.find("martlet.object.commit.duration").tag("device", device.name()).timer());
    return latency;
  }

  private static void put(
      Map<String, DevicesReport.Latency> latency, String name, @Nullable Timer timer) {
    if (timer != null) {
      latency.put(
          name,
          new DevicesReport.Latency(
              timer.count(), timer.totalTime(TimeUnit.SECONDS), timer.max(TimeUnit.SECONDS)));
    }
  }

  /// Why the device does not work normally, as a text; empty if it does.
  private static String reason(DeviceStatus status, Optional<DiskSpace> space) {
    String lack =
        space
            .filter(DiskSpace::isLowOnInodes)
            .map(
                low ->
                    "only %d of its %d inodes are free".formatted(low.freeInodes(), low.inodes()))
            .orElse("");
    return switch (status) {
      case DeviceStatus.Offline offline -> offline.reason();
      case DeviceStatus.Hung hung ->
          "a write has not returned for " + hung.since().toSeconds() + " s";
      case DeviceStatus.Online online -> "";
      case DeviceStatus.LowSpace low -> lack;
      case DeviceStatus.Full full -> lack;
      case DeviceStatus.Closed closed -> "";
    };
  }

  /// The time as a text, also if it cannot be read.
  private static String lastPass(Device device) {
    try {
      return device.store().lastPass().map(Instant::toString).orElse("never");
    } catch (StoreFault e) {
      return "unknown: " + e.getMessage();
    }
  }

  private DevicesReport.Device described(Device device) {
    DeviceStore store = device.store();
    DeviceStatus status = store.status();
    DevicesReport.Store stored =
        new DevicesReport.Store(
            store.format(),
            faults(store.faults()),
            store.faults().quarantinedObjects(),
            store.quarantine(),
            store.queued(),
            new DevicesReport.Repairs(
                device.repairs().size(), device.repairs().dropped(), store.losses().count()),
            lastPass(device),
            counts(device),
            store.wholePolicies(),
            latency(device),
            store.volumes(),
            store.written(),
            store.compaction(),
            store.auditReport(),
            store.reserveBytes());
    String state = DeviceMeters.State.of(status).tag();
    long waiting = device.lanes().depth();
    return new DevicesReport.Device(
        device.name(),
        state,
        reason(status, store.lastSpace()),
        null,
        null,
        waiting,
        null,
        null,
        stored);
  }
}
