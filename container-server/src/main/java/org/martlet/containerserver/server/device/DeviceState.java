package org.martlet.containerserver.server.device;

import org.martlet.containerserver.listing.Accounts;
import org.martlet.containerserver.listing.Containers;
import org.martlet.containerserver.listing.ListingStore;
import org.martlet.containerserver.listing.replica.ListingReplicas;
import org.martlet.containerserver.listing.replica.ListingWork;
import org.martlet.containerserver.listing.row.MetadataLimits;

/// Whether a device serves listings.
public sealed interface DeviceState {
  /// Its database is being opened.
  record Opening() implements DeviceState {}

  /// It serves.
  record Online(
      ListingStore store,
      Containers containers,
      Accounts accounts,
      ListingReplicas replicas,
      ListingWork work)
      implements DeviceState {
    public static Online of(ListingStore store, MetadataLimits limits) {
      return new Online(
          store,
          new Containers(store, limits),
          new Accounts(store, limits),
          new ListingReplicas(store, limits),
          new ListingWork(store));
    }
  }

  /// The device may not be used now: it is not mounted, belongs to another cluster, or was away for
  /// too long.
  ///
  /// @param reason for operators, with the remedy
  record Refused(String reason) implements DeviceState {}

  /// The device cannot be used until it is opened again.
  ///
  /// @param reason for operators
  record Offline(String reason) implements DeviceState {}
}
