package org.martlet.containerserver.server.device;

import org.martlet.common.disk.SpaceUse;
import org.martlet.common.protocol.FullCompaction;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.listing.ListingStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Rewrites a device's listing database when an operator asks, so that no file keeps replaced rows.
///
/// - Threads: any; nothing blocks. The work has a thread only while it runs.
public final class ListingCompaction {
  private static final Logger LOG = LoggerFactory.getLogger(ListingCompaction.class);

  private volatile FullCompaction report = FullCompaction.NONE;

  public FullCompaction report() {
    return report;
  }

  /// Starts the work, unless it is running.
  public synchronized FullCompaction start(ListingDevice device) {
    ListingStore store = device.online().store();
    if (!report.isRunning()) {
      report = FullCompaction.running(0);
      Thread.ofPlatform()
          .daemon()
          .name("compact-listings-" + device.name())
          .start(() -> run(device, store));
    }
    return report;
  }

  private void run(ListingDevice device, ListingStore store) {
    try {
      device.checkSpace(SpaceUse.DELETION);
      report =
          store.read(
              database -> {
                database.compactFully();
                return FullCompaction.done(0, device.movedAside());
              });
    } catch (ListingFault | RuntimeException e) {
      LOG.warn("device {}: a full compaction has ended early", device.name(), e);
      report = FullCompaction.failed(String.valueOf(e.getMessage()));
    }
  }
}
