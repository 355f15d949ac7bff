package org.martlet.containerserver.server.device;

import java.util.Optional;
import java.util.Set;
import org.martlet.common.model.ObjectHash;
import org.martlet.containerserver.listing.row.ListingKind;

/// The roles of this server's devices, by its own rings.
@FunctionalInterface
public interface ListingRings {
  /// Every listing belongs where it is: for tests and tools.
  ListingRings EVERYWHERE = (kind, hash, device) -> true;

  /// Whether a local device is a primary of a listing.
  ///
  /// - Threads: any; does not block.
  ///
  /// @param device the local device's name
  boolean isPrimary(ListingKind kind, ObjectHash hash, String device);

  /// Whether it is a primary by one of the earlier rings whose data is still moving.
  default boolean wasPrimary(ListingKind kind, ObjectHash hash, String device) {
    return false;
  }

  /// Whether one of these rings does not have it as a primary.
  default boolean isNewcomer(ListingKind kind, ObjectHash hash, String device) {
    return false;
  }

  /// The first primary of a container among some local devices.
  default Optional<String> firstPrimary(ObjectHash container, Set<String> devices) {
    return devices.stream()
        .sorted()
        .filter(device -> isPrimary(ListingKind.CONTAINER, container, device))
        .findFirst();
  }

  /// The version of the container ring.
  default long containerVersion() {
    return 0;
  }
}
