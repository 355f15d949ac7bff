package org.martlet.launcher.role;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.martlet.background.ServiceStatus;
import org.martlet.common.recon.SwiftRecon;
import org.martlet.control.recon.ReconContext;
import org.martlet.replicator.run.ReplicationStatus.HoldingStatus;
import org.martlet.replicator.run.Space;

/// The background work of a process in the fields of Swift's recon middleware.
///
/// A node has a pass for each device and ring, but Swift has one for all. So this reports the
/// longest of the last complete passes, the end of the one that ended first, and the sum of all
/// counts.
final class BackgroundRecon implements ReconContext.Background {
  private static final double MILLIS = 1e3;
  private static final double SECONDS_A_MINUTE = 60;

  private final Supplier<@Nullable BackgroundService> service;

  /// @param service null before it has started
  BackgroundRecon(Supplier<@Nullable BackgroundService> service) {
    this.service = service;
  }

  /// `replication_time` is in minutes for objects, in seconds for containers and accounts, as in
  /// Swift; `replication_last` is 0 as long as a device has never ended a complete pass.
  @Override
  public Record replication(String kind) {
    BackgroundService background = service.get();
    List<HoldingStatus> holdings =
        background == null
            ? List.of()
            : background.status().holdings().stream()
                .filter(holding -> isOf(kind, holding.space()))
                .toList();
    @Nullable Double last = holdings.isEmpty() ? null : lastOf(holdings);
    @Nullable Double took = last == null || last == 0 ? null : tookOf(holdings);
    if (!kind.equals("object")) {
      return new SwiftRecon.Replication(took, stats(holdings), last);
    }
    @Nullable Double minutes = took == null ? null : took / SECONDS_A_MINUTE;
    return new SwiftRecon.ObjectReplication(
        new SwiftRecon.Replication(minutes, stats(holdings), last), minutes, last);
  }

  private static boolean isOf(String kind, Space space) {
    return switch (kind) {
      case "container" -> space.equals(Space.CONTAINERS);
      case "account" -> space.equals(Space.ACCOUNTS);
      default -> space.kind() == Space.Kind.OBJECTS;
    };
  }

  private static double lastOf(List<HoldingStatus> holdings) {
    return holdings.stream()
        .mapToDouble(holding -> holding.pass().lastComplete().map(BackgroundRecon::at).orElse(0.0))
        .min()
        .orElse(0);
  }

  private static double tookOf(List<HoldingStatus> holdings) {
    return holdings.stream()
        .map(holding -> holding.pass().lastTook())
        .flatMap(Optional::stream)
        .mapToDouble(BackgroundRecon::seconds)
        .max()
        .orElse(0);
  }

  /// Partitions that were compared with a peer in the current or the last passes, and the failed
  /// ones.
  private static SwiftRecon.Replication.@Nullable Stats stats(List<HoldingStatus> holdings) {
    if (holdings.isEmpty()) {
      return null;
    }
    long attempted = holdings.stream().mapToLong(holding -> holding.pass().done()).sum();
    long failed =
        holdings.stream()
            .flatMap(holding -> holding.faults().stream())
            .mapToLong(fault -> fault.count())
            .sum();
    return new SwiftRecon.Replication.Stats(attempted, failed, Math.max(0, attempted - failed));
  }

  @Override
  public SwiftRecon.Expirer expirer() {
    BackgroundService background = service.get();
    Optional<ServiceStatus> expirer =
        background == null
            ? Optional.empty()
            : background.serviceStatus().stream()
                .filter(status -> status.name().equals("expirer"))
                .findFirst();
    return new SwiftRecon.Expirer(
        expirer.flatMap(ServiceStatus::lastTook).map(BackgroundRecon::seconds).orElse(null),
        expirer
            .filter(status -> status.lastPass().isPresent())
            .map(ServiceStatus::lastDone)
            .orElse(null));
  }

  private static double at(Instant moment) {
    return moment.toEpochMilli() / MILLIS;
  }

  private static double seconds(Duration duration) {
    return duration.toMillis() / MILLIS;
  }
}
