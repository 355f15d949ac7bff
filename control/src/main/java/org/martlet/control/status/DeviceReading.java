package org.martlet.control.status;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.martlet.common.json.Lenient;
import org.martlet.common.recon.AuditNote;
import org.martlet.common.recon.DevicesReport;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.recon.NodeReport;

/// What a server reports about one of its devices in an object ring.
///
/// @param placed the device in a ring
/// @param survey has the server's answers
record DeviceReading(RingDevice placed, Survey survey) {

  ClusterStatus.Device status() {
    DevicesReport.Device told =
        survey.deviceOf(placed).orElseGet(() -> Lenient.nothing(DevicesReport.Device.class));
    Optional<NodeReport.Disk> disk = survey.diskOf(placed);
    String mounted = disk.map(one -> one.usage().mounted().toString()).orElse("true");
    String state = survey.stateOf(placed);
    DevicesReport.Store store = told.stored();
    DevicesReport.Latency sync = store.latency().get("sync");
    return new ClusterStatus.Device(
        placed.address(),
        placed.device(),
        placed.region(),
        placed.zone(),
        placed.weight(),
        state.equals("refused") && !mounted.equals("true") ? "not_mounted" : state,
        reason(told, mounted),
        disk.filter(one -> isThere(one, state)).map(DeviceReading::size).orElse(null),
        sum(store, DevicesReport.Held::objects),
        sum(store, DevicesReport.Held::bytes),
        sum(store, DevicesReport.Held::tombstones),
        store.written().userBytes(),
        store.quarantined(),
        store.quarantine().bytes(),
        errors(store.faults()),
        Objects.requireNonNullElse(told.waiting(), 0L),
        store.queued(),
        sync == null || sync.count() == 0 ? null : millis(sync.seconds() / sync.count()),
        sync == null ? null : millis(sync.maxSeconds()),
        lastAudit(store.audit().progress()),
        Survey.second(Lenient.moment(store.lastPass())),
        store.audit().alarms());
  }

  private static @Nullable String reason(DevicesReport.Device told, String mounted) {
    if (told.reason() != null) {
      return told.reason();
    }
    return switch (mounted) {
      case "", "true" -> null;
      case "false" ->
          told.state().equals("online") ? "its directory is no longer a mount point" : null;
      default -> mounted;
    };
  }

  /// The directory of a disk that is not mounted lies on another one, whose size must not count.
  private static boolean isThere(NodeReport.Disk disk, String state) {
    return !disk.empty() && !state.equals("missing");
  }

  private static ClusterStatus.@Nullable DiskSize size(NodeReport.Disk disk) {
    long size = disk.usage().sizeBytes();
    long free = disk.usage().freeBytes();
    if (size <= 0 || free < 0 || free > size) {
      return null;
    }
    double fill = (double) (size - free) / size;
    return new ClusterStatus.DiskSize(size, size - free, free, fill, disk.fileSystem());
  }

  private static long sum(DevicesReport.Store store, ToLongFunction<DevicesReport.Held> what) {
    return store.policies().values().stream().mapToLong(what).sum();
  }

  /// Operations that failed. Running out of space is not a failure.
  private static long errors(Map<String, Long> faults) {
    long errors = 0;
    for (String operation : List.of("open", "read", "write", "sync", "remove", "index")) {
      errors += faults.getOrDefault(operation + ".failed", 0L);
      errors += faults.getOrDefault(operation + ".damaged", 0L);
    }
    return errors;
  }

  private static Double millis(double seconds) {
    return Math.round(seconds * 1e6) / 1e3;
  }

  private static @Nullable String lastAudit(AuditNote progress) {
    return progress.passes() == 0 || progress.finishedMillis() == 0
        ? null
        : Instant.ofEpochMilli(progress.finishedMillis()).toString();
  }
}
