package org.martlet.containerserver.server;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.martlet.common.disk.DiskSpace;
import org.martlet.common.runtime.DeviceLane;
import org.martlet.common.runtime.DeviceTags;
import org.martlet.containerserver.server.device.DeviceState;
import org.martlet.containerserver.server.device.ListingDevice;

/// The metrics of devices with listings, in addition to those of their stores.
///
/// Reading a meter never blocks on a device.
final class ListingDeviceMeters {
  /// The states of `martlet.listing.device.state`: one is 1, the others are 0.
  enum State {
    OPENING,
    ONLINE,
    /// It is open, but hangs or has failed.
    UNAVAILABLE,
    OFFLINE,
    REFUSED;

    static State of(DeviceState state) {
      return switch (state) {
        case DeviceState.Opening opening -> OPENING;
        case DeviceState.Online online ->
            online.store().unavailable() == null ? ONLINE : UNAVAILABLE;
        case DeviceState.Refused refused -> REFUSED;
        case DeviceState.Offline offline -> OFFLINE;
      };
    }
  }

  private final MeterRegistry registry;

  ListingDeviceMeters(MeterRegistry registry) {
    this.registry = registry;
  }

  void register(ListingDevice device) {
    for (State state : State.values()) {
      Gauge.builder(
              "martlet.listing.device.state", device, of -> State.of(of.state()) == state ? 1 : 0)
          .description("1 for the state that the device is in, else 0")
          .tags("device", device.name(), "state", state.name().toLowerCase(Locale.ROOT))
          .register(registry);
    }
    waiting(device, "clients", device.lane());
    waiting(device, "background", device.background());
    space(
        device,
        "device.free",
        "bytes that the server can still write to the file system, as last measured",
        DiskSpace::usable);
    space(device, "device.size", "bytes of the file system", DiskSpace::total);
  }

  /// Removes all meters of a device, also those of its store.
  void remove(String device) {
    DeviceTags.remove(registry, "martlet.listing.", device);
  }

  private void waiting(ListingDevice device, String who, DeviceLane lane) {
    Gauge.builder("martlet.listing.lane.waiting", lane, DeviceLane::depth)
        .description("requests that wait for a thread of the device")
        .tags("device", device.name(), "for", who)
        .register(registry);
  }

  private void space(
      ListingDevice device, String name, String description, Function<DiskSpace, Long> bytes) {
    Gauge.builder("martlet.listing." + name, device, of -> orNan(of.lastSpace().map(bytes)))
        .description(description)
        .baseUnit("bytes")
        .tag("device", device.name())
        .register(registry);
  }

  private static double orNan(Optional<Long> bytes) {
    return bytes.map(Long::doubleValue).orElse(Double.NaN);
  }
}
