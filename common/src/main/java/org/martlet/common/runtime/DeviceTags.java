package org.martlet.common.runtime;

import io.micrometer.core.instrument.MeterRegistry;

/// Meters with the tag `device`. A registry keeps the first meter of a name and its tags, so those
/// of a device must go before another device can have its name.
public final class DeviceTags {
  private DeviceTags() {}

  /// Removes the meters of one device whose names begin with a prefix.
  public static void remove(MeterRegistry registry, String prefix, String device) {
    registry.getMeters().stream()
        .filter(meter -> meter.getId().getName().startsWith(prefix))
        .filter(meter -> device.equals(meter.getId().getTag("device")))
        .forEach(registry::remove);
  }
}
