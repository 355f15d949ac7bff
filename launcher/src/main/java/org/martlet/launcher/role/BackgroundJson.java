package org.martlet.launcher.role;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.background.ServiceStatus;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.replicator.run.FragmentStatus;
import org.martlet.replicator.run.ReplicationStatus;
import org.martlet.replicator.run.ReplicationStatus.HoldingStatus;
import org.martlet.replicator.run.Space;

/// Makes the [ReplicationReport] of a process.
final class BackgroundJson {
  private BackgroundJson() {}

  static ReplicationReport of(BackgroundService service) {
    ReplicationStatus status = service.status();

    List<FragmentStatus> used = status.fragments().stream().filter(of -> !of.isUnused()).toList();
    return new ReplicationReport(
        status.paused(),
        rings(service),
        status.holdings().stream()
            .filter(holding -> isShown(holding, used))
            .map(BackgroundJson::holding)
            .toList(),
        used.stream().map(BackgroundJson::fragments).toList(),
        status.repairs(),
        service.serviceStatus().stream().map(BackgroundJson::service).toList(),
        service.waitingPartBytes(),
        service.keptParts().orElse(null));
  }

  static ReplicationReport ofRings(BackgroundService service) {
    return new ReplicationReport(
        service.status().paused(),
        rings(service),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        0,
        null);
  }

  private static Map<String, ReplicationReport.RingState> rings(BackgroundService service) {
    Map<String, ReplicationReport.RingState> rings = new LinkedHashMap<>();
    service.spaces().forEach(space -> rings.put(space.toString(), ring(service, space)));
    return rings;
  }

  private static ReplicationReport.RingState ring(BackgroundService service, Space space) {
    long version = service.ringVersion(space);
    return new ReplicationReport.RingState(
        version,
        service.departures(space).stream().map(ReplicationReport.Departed::of).toList(),
        service.formerServers(space).stream()
            .map(one -> new ReplicationReport.Server(one.replicationIp(), one.replicationPort()))
            .toList(),
        service.hasSettled(space.toString(), version),
        service.isComplete(space.toString(), version),
        service.mayHaveNewcomers(space),
        service.previousRings(space),
        service.held(space, version));
  }

  private static boolean isShown(HoldingStatus holding, List<FragmentStatus> used) {
    return holding.space().kind() != Space.Kind.BODIES
        || used.stream().anyMatch(of -> of.space().equals(holding.space()));
  }

  private static ReplicationReport.Fragments fragments(FragmentStatus status) {
    return new ReplicationReport.Fragments(
        status.device(),
        status.space().policy(),
        status.space().toString(),
        status.scheme().data(),
        status.scheme().fragments(),
        status.bodies(),
        status.unreached(),
        status.isFilled(),
        status.done().lately(),
        status.left(),
        seconds(status.eta()),
        status.done().copied(),
        status.done().rebuilt(),
        status.done().handedOver());
  }

  private static ReplicationReport.Service service(ServiceStatus service) {
    return new ReplicationReport.Service(
        service.name(),
        service.done(),
        service.left(),
        service.errors(),
        service.running(),
        service.lastPass().orElse(null),
        service.lastError().orElse(null));
  }

  private static ReplicationReport.Holding holding(HoldingStatus holding) {
    ReplicationStatus.Moved moved = holding.moved();
    ReplicationStatus.RingState ring = holding.ring();
    return new ReplicationReport.Holding(
        holding.space().toString(),
        holding.device(),
        pass(holding.pass()),
        new ReplicationReport.Moved(
            moved.objects(), moved.bytes(), Math.round(moved.bytesPerSecond())),
        holding.backlog(),
        new ReplicationReport.Handover(ring.version(), ring.settled(), ring.delivered()),
        holding.faults());
  }

  private static ReplicationReport.Pass pass(ReplicationStatus.PassState pass) {
    return new ReplicationReport.Pass(
        pass.number(),
        pass.phase().toString().toLowerCase(Locale.ROOT),
        pass.done(),
        pass.left(),
        seconds(pass.eta()),
        pass.lastComplete().orElse(null),
        pass.waiting(),
        pass.peersDown());
  }

  private static @Nullable Long seconds(Optional<Duration> duration) {
    return duration.map(Duration::toSeconds).orElse(null);
  }
}
