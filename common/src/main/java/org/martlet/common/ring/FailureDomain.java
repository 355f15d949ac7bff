package org.martlet.common.ring;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// What devices can fail together with, the largest first.
public enum FailureDomain {
  REGION,
  ZONE,
  MACHINE;

  /// Equal for devices in the same domain.
  public Object of(RingDevice device) {
    return switch (this) {
      case REGION -> device.region();
      case ZONE -> List.of(device.region(), device.zone());
      case MACHINE -> device.ip();
    };
  }

  public boolean isShared(RingDevice one, RingDevice other) {
    return of(one).equals(of(other));
  }

  /// The most of these devices that one domain has.
  public int most(List<RingDevice> devices) {
    Map<Object, Integer> counts = new HashMap<>();
    int most = 0;
    for (RingDevice device : devices) {
      most = Math.max(most, counts.merge(of(device), 1, Integer::sum));
    }
    return most;
  }

  /// Of regions and zones, those in which no domain has more than so many of these devices.
  public static List<FailureDomain> withAtMost(int count, List<RingDevice> devices) {
    return Stream.of(REGION, ZONE).filter(kind -> kind.most(devices) <= count).toList();
  }

  /// Devices of the same zone come first, and those of other regions last.
  public static Comparator<RingDevice> nearestTo(RingDevice here) {
    return Comparator.comparingInt(
        other -> ZONE.isShared(here, other) ? 0 : REGION.isShared(here, other) ? 1 : 2);
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
