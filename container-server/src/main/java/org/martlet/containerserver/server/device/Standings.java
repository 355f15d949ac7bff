package org.martlet.containerserver.server.device;

import org.martlet.common.model.ObjectHash;
import org.martlet.common.protocol.Standing;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.listing.row.ListingKind;

/// Finds out whether a local device's word about a listing counts towards a majority.
///
/// - Source: `docs/adr/0025-majorities.md`.
/// - Threads: those of the device; blocks on it only if it is no primary of the listing.
public record Standings(ListingRings rings) {
  /// @throws org.martlet.common.protocol.Refused 507 if the device is unavailable
  public Standing of(ListingDevice device, ListingKind kind, ObjectHash hash) throws ListingFault {
    DeviceState.Online online = device.online();
    if (online.store().isFilling(kind)) {
      return Standing.FILLING;
    }
    if (rings.isPrimary(kind, hash, device.name())) {
      return rings.isNewcomer(kind, hash, device.name()) ? Standing.NEWCOMER : Standing.VOTER;
    }
    if (!online.replicas().has(kind, hash)) {
      return Standing.LEFT;
    }
    return rings.wasPrimary(kind, hash, device.name()) ? Standing.VOTER : Standing.NEWCOMER;
  }
}
