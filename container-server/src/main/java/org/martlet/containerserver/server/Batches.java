package org.martlet.containerserver.server;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.server.device.DeviceState;
import org.martlet.containerserver.server.device.ListingDevice;
import org.martlet.containerserver.server.device.ListingFormat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores batches of updates in a device's listings, in the same way for both services.
///
/// The answer has a status for each update. 201: it is stored; 404: its listing is not here; 400:
/// it cannot be stored; 507: the device has no space for it. Deletions may take more of the
/// reserve, and are stored even if they are in an update that otherwise gets 507.
///
/// @param <U> an update in the batch
/// @param <C> a change of the listings
final class Batches<U, C> {
  private static final Logger LOG = LoggerFactory.getLogger(Batches.class);

  private final Service<U, C> service;

  /// The differences between the services.
  interface Service<U, C> {
    /// @throws IllegalArgumentException if it is not a valid batch
    List<U> decode(byte[] batch);

    ObjectPath listing(U update);

    /// @throws IllegalArgumentException if the update cannot be stored
    void check(U update);

    /// Entries of the update.
    int size(U update);

    /// The entries of the update that delete.
    U deletions(U update);

    /// Those of the deletions that add no row to the device's listing.
    default U replacing(ListingDevice device, U deletions) throws ListingFault {
      return deletions;
    }

    C change(U update);

    /// The status if the device stores the change.
    default int stored(ListingDevice device, C change) {
      return 201;
    }

    /// @return for each whether there is such a listing
    CompletableFuture<List<Boolean>> merge(DeviceState.Online device, List<C> changes);
  }

  private enum Part {
    /// It cannot be stored.
    BAD,
    /// No entry is accepted.
    NONE,
    /// Some entries are accepted.
    SOME,
    ALL
  }

  Batches(Service<U, C> service) {
    this.service = service;
  }

  /// @throws Refused 400 if it is not a valid batch, 507 if the device accepts nothing at all
  CompletableFuture<Response> take(ListingDevice device, byte[] batch) throws ListingFault {
    device.checkSpace(SpaceUse.CLUSTER);
    List<Part> parts = new ArrayList<>();
    List<C> changes = new ArrayList<>();
    for (U update : decode(batch)) {
      parts.add(admit(device, update, changes));
    }
    return service
        .merge(device.online(), changes)
        .thenApply(known -> answer(statuses(parts, merged(device, changes, known))));
  }

  private List<U> decode(byte[] batch) {
    try {
      return service.decode(batch);
    } catch (IllegalArgumentException e) {
      throw new Refused(400, String.valueOf(e.getMessage()));
    }
  }

  /// @param changes gets what is accepted of the update
  private Part admit(ListingDevice device, U update, List<C> changes) throws ListingFault {
    try {
      service.check(update);
    } catch (IllegalArgumentException e) {
      LOG.warn("an update of {} cannot be stored: {}", service.listing(update), e.getMessage());
      return Part.BAD;
    }
    ObjectPath listing = service.listing(update);
    int size = service.size(update);
    if (size == 0 || device.letIn(listing, SpaceUse.METADATA, size)) {
      changes.add(service.change(update));
      return Part.ALL;
    }
    U all = service.deletions(update);
    U replacing = service.replacing(device, all);
    int added = service.size(all) - service.size(replacing);
    U deletions = added > 0 && device.letIn(listing, SpaceUse.MARKER, added) ? all : replacing;
    int count = service.size(deletions);
    if (count == 0 || !device.letIn(listing, SpaceUse.DELETION, count)) {
      return Part.NONE;
    }
    changes.add(service.change(deletions));
    return count == size ? Part.ALL : Part.SOME;
  }

  /// The status of each change.
  ///
  /// @param known whether there is a listing, for each
  private List<Integer> merged(ListingDevice device, List<C> changes, List<Boolean> known) {
    return IntStream.range(0, changes.size())
        .mapToObj(i -> known.get(i) ? service.stored(device, changes.get(i)) : 404)
        .toList();
  }

  /// @param merged the status of each update with accepted entries
  private static List<Integer> statuses(List<Part> parts, List<Integer> merged) {
    List<Integer> statuses = new ArrayList<>(parts.size());
    Iterator<Integer> found = merged.iterator();
    for (Part part : parts) {
      statuses.add(
          switch (part) {
            case BAD -> 400;
            case NONE -> 507;
            case SOME -> found.next() == 404 ? 404 : 507;
            case ALL -> found.next();
          });
    }
    return statuses;
  }

  private static Response answer(List<Integer> statuses) {
    return new Response(
        200,
        Headers.of("Content-Type", ListingFormat.JSON.contentType()),
        Body.of(UpdateBatch.encodeResults(statuses)));
  }
}
