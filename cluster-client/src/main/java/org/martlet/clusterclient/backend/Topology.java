package org.martlet.clusterclient.backend;

import java.util.Optional;
import org.martlet.common.ring.RingDevice;

/// What a process knows of zones and regions, beyond the rings.
///
/// - Threads: any; never blocks.
public interface Topology {
  Topology UNKNOWN = Optional::empty;

  /// A device with the region and the zone of this process; empty if it is no storage server.
  Optional<RingDevice> here();

  /// Stands for the state of all listings of the cluster, if this process serves all of them. Every
  /// change gives an unequal one before it is acknowledged, whoever has sent it. So what was read
  /// after one call still holds if a later call gives an equal state.
  default Optional<Object> listingsState() {
    return Optional.empty();
  }

  /// Whether an upload must keep k fragments outside each zone and region, if its primaries do.
  default boolean fragmentsSurviveZones() {
    return false;
  }

  /// Whether a device is known to be in another region.
  default boolean isFar(RingDevice device) {
    return here().orElse(device).region() != device.region();
  }
}
