package org.martlet.containerserver.server.peer;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.recon.DevicesReport;
import org.martlet.common.recon.SwiftRecon;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.server.device.DeviceState;
import org.martlet.containerserver.server.device.ListingDevice;

/// The answers that need no signature: `/healthcheck` and read-only `/recon/…`, for the facts that
/// only this service knows.
public final class ReconAnswers {
  private final ListingKind kind;
  private final String version;
  private final Map<String, ListingDevice> devices;
  private final Supplier<Optional<Duration>> lastSweep;

  /// @param lastSweep how long the last report to accounts took
  public ReconAnswers(
      ListingKind kind,
      String version,
      Map<String, ListingDevice> devices,
      Supplier<Optional<Duration>> lastSweep) {
    this.kind = kind;
    this.version = version;
    this.devices = devices;
    this.lastSweep = lastSweep;
  }

  /// `container-server/1.2`, by which Swift's tools recognize services.
  public String server() {
    return kind.service() + "-server/" + version;
  }

  /// Null if this class does not answer the request.
  public @Nullable Response answer(Request request) {
    String path = request.rawPath();
    boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
    if (!reads || !(path.equals("/healthcheck") || path.startsWith("/recon/"))) {
      return null;
    }
    Response response =
        switch (path) {
          case "/healthcheck" -> Response.text(200, "OK");
          case "/recon/version" -> PeerAnswers.json(new SwiftRecon.Version(version));
          case "/recon/quarantined" -> PeerAnswers.json(quarantined());
          case "/recon/driveaudit" -> PeerAnswers.json(new SwiftRecon.DriveAudit(failed()));
          case "/recon/updater/container" ->
              PeerAnswers.json(new SwiftRecon.ContainerUpdater(SwiftRecon.sweep(lastSweep.get())));
          case DevicesReport.PATH ->
              PeerAnswers.json(
                  new DevicesReport(devices.values().stream().map(this::device).toList()));
          default ->
              path.equals("/recon/auditor/" + kind.service())
                  ? PeerAnswers.json(SwiftRecon.listingAuditor(kind.service()))
                  : Response.text(404, "No such report\n");
        };
    return request.method().equals("HEAD")
        ? Response.empty(response.status(), response.headers())
        : response;
  }

  /// A corrupt database is moved aside as a whole, with containers and accounts. So it counts as
  /// one of each.
  private SwiftRecon.Quarantined quarantined() {
    int aside = devices.values().stream().mapToInt(ListingDevice::movedAside).sum();
    return new SwiftRecon.Quarantined(0, aside, aside, Map.of());
  }

  private long failed() {
    return devices.values().stream()
        .filter(
            device ->
                switch (device.state()) {
                  case DeviceState.Opening opening -> false;
                  case DeviceState.Refused refused -> true;
                  case DeviceState.Offline offline -> true;
                  case DeviceState.Online online -> online.store().unavailable() != null;
                })
        .count();
  }

  private DevicesReport.Device device(ListingDevice device) {
    return switch (device.state()) {
      case DeviceState.Opening opening -> device(device, "opening", null, null);
      case DeviceState.Refused refused -> device(device, "refused", refused.reason(), null);
      case DeviceState.Offline offline -> device(device, "offline", offline.reason(), null);
      case DeviceState.Online online ->
          device(
              device,
              online.store().unavailable() != null
                  ? "unavailable"
                  : device.isLost() ? DevicesReport.Device.REBUILDING : "online",
              online.store().complaint().orElse(null),
              online.store().isFilling(kind));
    };
  }

  private static DevicesReport.Device device(
      ListingDevice device, String state, @Nullable String reason, @Nullable Boolean filling) {
    long waiting = device.lane().depth();
    long aside = device.movedAside();
    long closed =
        device.state() instanceof DeviceState.Online online ? online.store().closed().size() : 0;
    return new DevicesReport.Device(
        device.name(),
        state,
        reason,
        filling,
        null,
        waiting,
        aside,
        closed == 0 ? null : (Long) closed,
        null);
  }
}
