package org.martlet.containerserver.server;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.martlet.common.model.PathHasher;
import org.martlet.common.ownrows.LoggedRow;
import org.martlet.common.ownrows.OwnListings.Taken;
import org.martlet.common.ownrows.OwnLogs;
import org.martlet.common.protocol.UpdateBatch.RowUpdate;
import org.martlet.containerserver.listing.Containers;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.server.device.DeviceState;
import org.martlet.containerserver.server.device.ListingDevice;
import org.martlet.containerserver.server.device.ListingRings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The rows of objects that lie on the same device as their listing: stores them without a sync,
/// and gets them again from the objects' log after a crash.
///
/// - Threads: any; [#recover] blocks on the device.
final class OwnRows {
  private static final Logger LOG = LoggerFactory.getLogger(OwnRows.class);

  private final Map<String, ListingDevice> devices;
  private final ListingRings rings;
  private final RowBatches batches;
  private final OwnLogs logs;

  OwnRows(Map<String, ListingDevice> devices, PathHasher hasher, ListingRings rings, OwnLogs logs) {
    this.devices = devices;
    this.rings = rings;
    this.batches = new RowBatches(hasher, rings);
    this.logs = logs;
  }

  /// Takes only the plain case. In all others, an UPDATE finds the answer.
  CompletableFuture<Optional<Taken>> store(String name, LoggedRow row) {
    ListingDevice device = devices.get(name);
    if (device != null
        && device.state() instanceof DeviceState.Online online
        && device.hadSpace()) {
      Optional<Containers.Rows> change =
          change(row).filter(rows -> batches.stored(device, rows) == 201);
      if (change.isPresent()) {
        return online
            .containers()
            .mergeLogged(change.get(), row.sequence())
            .handle(
                (isKnown, failure) ->
                    failure == null && isKnown
                        ? Optional.of(new Taken(online.store().synced()))
                        : Optional.empty());
      }
    }
    return CompletableFuture.completedFuture(Optional.empty());
  }

  /// Empty if the row cannot be stored.
  private Optional<Containers.Rows> change(LoggedRow row) {
    RowUpdate update = new RowUpdate(row.container(), List.of(row.row()));
    try {
      batches.check(update);
      return Optional.of(batches.change(update));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /// Brings back the rows that a power cut may have taken, before the device serves. If that is not
  /// possible, it has no vote until it has compared itself with the other replicas.
  void recover(String name, DeviceState.Online online) throws IOException {
    OptionalLong from = online.store().lostFrom();
    if (from.isEmpty()) {
      return;
    }
    LOG.info("device {}: listings take their last rows from the objects' log", name);
    boolean isWhole;
    try {
      isWhole = logs.replay(name, from.getAsLong(), page -> merge(name, online, page));
    } catch (CompletionException e) {
      LOG.warn("device {}: rows from the objects' log cannot be stored", name, e.getCause());
      isWhole = false;
    }
    if (!isWhole) {
      LOG.warn(
          "device {}: its listings may lack their last rows, and its objects cannot be read for"
              + " them; its listings do not count towards a quorum until repair has compared them",
          name);
    }
    try {
      online.store().recovered(isWhole).join();
    } catch (CompletionException e) {
      throw new IOException("the listings cannot be written", e.getCause());
    }
  }

  /// A due row may be meant for another replica. It does no harm here, but creates no container.
  private void merge(String name, DeviceState.Online online, List<LoggedRow> page) {
    List<Containers.Rows> changes =
        page.stream()
            .flatMap(row -> change(row).stream())
            .map(
                rows ->
                    rings.isPrimary(ListingKind.CONTAINER, rows.container().hash(), name)
                        ? rows
                        : new Containers.Rows(rows.container(), rows.rows(), OptionalInt.empty()))
            .toList();
    online.containers().merge(changes).join();
  }
}
