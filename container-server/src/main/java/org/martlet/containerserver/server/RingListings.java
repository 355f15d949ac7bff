package org.martlet.containerserver.server;

import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.server.device.ListingRings;

/// Finds the primaries of a listing in the rings.
///
/// @param localContainer whether this process serves a device of the container ring
/// @param localAccount whether it serves a device of the account ring
public record RingListings(
    RingHolder containers,
    RingHolder accounts,
    Predicate<RingDevice> localContainer,
    Predicate<RingDevice> localAccount)
    implements ListingRings {
  @Override
  public boolean isPrimary(ListingKind kind, ObjectHash hash, String device) {
    return isPrimary(rings(kind).current(), kind, hash, device);
  }

  @Override
  public boolean wasPrimary(ListingKind kind, ObjectHash hash, String device) {
    return rings(kind).previous().stream().anyMatch(ring -> isPrimary(ring, kind, hash, device));
  }

  @Override
  public boolean isNewcomer(ListingKind kind, ObjectHash hash, String device) {
    return !rings(kind).moving().stream().allMatch(ring -> isPrimary(ring, kind, hash, device));
  }

  @Override
  public Optional<String> firstPrimary(ObjectHash container, Set<String> devices) {
    Ring ring = containers.current();
    return ring.primaries(ring.partition(container)).stream()
        .filter(localContainer)
        .map(RingDevice::device)
        .filter(devices::contains)
        .findFirst();
  }

  @Override
  public long containerVersion() {
    return containers.current().version();
  }

  private RingHolder rings(ListingKind kind) {
    return kind == ListingKind.CONTAINER ? containers : accounts;
  }

  private boolean isPrimary(Ring ring, ListingKind kind, ObjectHash hash, String device) {
    Predicate<RingDevice> local = kind == ListingKind.CONTAINER ? localContainer : localAccount;
    for (RingDevice primary : ring.primaries(ring.partition(hash))) {
      if (primary.device().equals(device) && local.test(primary)) {
        return true;
      }
    }
    return false;
  }
}
