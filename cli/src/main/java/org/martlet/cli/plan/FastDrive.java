package org.martlet.cli.plan;

import org.martlet.control.layout.FiveReplicas;
import org.martlet.control.operator.Words;

/// One SSD in each machine for indexes and listings: how large it must be, and what its loss costs.
///
/// @param bytes with room for compaction
/// @param listingDisks the disks of a machine whose listings lie on it
/// @param offlineSeconds after its loss, until the machine has built all indexes again
/// @param refillSeconds until its listings have their votes again
record FastDrive(long bytes, int listingDisks, long offlineSeconds, long refillSeconds) {
  private static final int RECORD_BYTES = 90;
  private static final int FRAGMENT_BYTES = 180;
  private static final int ROW_BYTES = 150;
  private static final double ROOM = 1.25;
  private static final int ENTRIES_PER_SECOND = 100_000;
  private static final int ROWS_PER_SECOND = 10_000;

  static FastDrive of(Estimate layout) {
    Hardware hardware = layout.hardware();
    double objects = layout.usable() / layout.assumed().objectSize();
    double records = objects * layout.replicas() / hardware.machines();
    double fragments =
        layout.isCoded() ? objects * layout.scheme().fragments() / hardware.machines() : 0;
    int replicas =
        FiveReplicas.suit(layout.scheme(), hardware.machines()) && !layout.scheme().isCopies()
            ? FiveReplicas.FIVE
            : Math.min(3, hardware.devices());
    int disks = hardware.machines() >= replicas ? hardware.disks() : 1;
    int listingDisks = replicas == 1 ? 0 : disks;
    double rows = objects * replicas / hardware.devices() * listingDisks;
    return new FastDrive(
        Math.round(ROOM * (records * RECORD_BYTES + fragments * FRAGMENT_BYTES + rows * ROW_BYTES)),
        listingDisks,
        Math.round((records + fragments) / ENTRIES_PER_SECOND),
        Math.round(rows / ROWS_PER_SECOND));
  }

  static String assumption() {
    return "An index takes %d bytes for a record and %d for a fragment, and a listing %d for a row; the SSD has a quarter more. After its loss, a machine indexes %s entries and receives %s rows in a second. No data is lost with it."
        .formatted(
            RECORD_BYTES,
            FRAGMENT_BYTES,
            ROW_BYTES,
            Words.count(ENTRIES_PER_SECOND),
            Words.count(ROWS_PER_SECOND));
  }
}
