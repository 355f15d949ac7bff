package org.martlet.objectserver.outbox;

import java.util.concurrent.CompletableFuture;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingRow;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.store.DueMark;

/// A row on its way to a container device.
///
/// @param mark the mark to clear when the row has arrived
/// @param age since when the row has been due
/// @param origin the transaction id of the request that made the change; empty if it is not known
/// @param done completes, always normally, with the outcome
record Delivery(
    OutboxDevice device,
    DueMark mark,
    ObjectPath container,
    ListingRow row,
    Timestamp age,
    String origin,
    CompletableFuture<Outcome> done) {
  /// The outcome of sending a row.
  enum Outcome {
    /// On stable storage at the container device.
    DELIVERED,
    /// The same, but the device counts only for those who know the ring before.
    DELIVERED_TO_NEWCOMER,
    /// The container device has no such container.
    UNKNOWN_CONTAINER,
    /// The container device does not accept this row.
    REJECTED,
    /// The request failed, or was not sent.
    FAILED;

    boolean isDelivered() {
      return this == DELIVERED || this == DELIVERED_TO_NEWCOMER;
    }
  }

  static Delivery of(
      OutboxDevice device, DueMark mark, ObjectRecord record, Timestamp age, String origin) {
    return new Delivery(
        device,
        mark,
        ListingRows.container(record),
        ListingRows.row(record),
        age,
        origin,
        new CompletableFuture<>());
  }

  /// An upper bound of its bytes in a request, if all characters are escaped.
  int weight() {
    ObjectPath path = container;
    int characters =
        path.toString().length()
            + row.name().length()
            + row.etag().length()
            + row.contentType().length();
    return 6 * characters + 512;
  }
}
