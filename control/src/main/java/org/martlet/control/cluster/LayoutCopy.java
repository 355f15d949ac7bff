package org.martlet.control.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.martlet.common.ring.RingFile;
import org.martlet.common.ring.RingInbox;
import org.martlet.common.ring.RingSeal;
import org.martlet.common.ring.RingWatcher;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.layout.LayoutRing;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This machine's copy of the cluster's record, and the rings that follow from it.
///
/// - Threads: any; only [#current] does not block on files.
public final class LayoutCopy {
  private static final Logger LOG = LoggerFactory.getLogger(LayoutCopy.class);

  private final LayoutFile file;
  private final PolicyRings rings;
  private final RingInbox inbox;
  private final RingSeal seal;
  private volatile Optional<Layout> current = Optional.empty();
  private Optional<LayoutFile.Stamp> read = Optional.empty();
  private boolean complained;
  private final List<Consumer<Layout>> listeners = new ArrayList<>();

  LayoutCopy(LayoutFile file, PolicyRings rings, RingInbox inbox, RingSeal seal) {
    this.file = file;
    this.rings = rings;
    this.inbox = inbox;
    this.seal = seal;
    reload();
  }

  Optional<Layout> current() {
    return current;
  }

  /// Reads the file, which another process of this machine may have replaced. A damaged one stops
  /// nothing, since servers only need their rings.
  public synchronized Optional<Layout> reload() {
    try {
      // Before reading: a file that is replaced in between is read again next time.
      Optional<LayoutFile.Stamp> stamp = file.stamp();
      if (!stamp.equals(read)) {
        file.read().filter(this::isNewer).ifPresent(this::putInForce);
        read = stamp;
      }
      complained = false;
    } catch (IOException e) {
      if (!complained) {
        LOG.warn("{}. martlet cluster apply on another machine replaces it", e.getMessage());
      }
      complained = true;
    }
    return current;
  }

  /// Keeps a record if it is newer than the copy, and puts its policies and newer rings in force.
  synchronized void take(Layout layout) throws IOException {
    reload();
    if (isNewer(layout) || complained) {
      Layout newest = isNewer(layout) ? layout : current.orElse(layout);
      file.write(newest);
      putInForce(newest);
    }
    for (LayoutRing ring : current.orElse(layout).rings()) {
      take(ring);
    }
    rings.follow(current);
  }

  /// Adds a listener for records that come into force from now on. It must not block.
  public synchronized void onChange(Consumer<Layout> change) {
    listeners.add(change);
  }

  private void putInForce(Layout layout) {
    current = Optional.of(layout);
    listeners.forEach(listener -> listener.accept(layout));
  }

  private boolean isNewer(Layout layout) {
    return current.isEmpty() || layout.revision() > current.get().revision();
  }

  private void take(LayoutRing ring) throws IOException {
    RingWatcher watcher = inbox.rings().get(ring.name());
    long version = ring.ring().version();
    if (watcher == null || watcher.holder().current().version() >= version) {
      return;
    }
    byte[] content = RingFile.content(watcher.file(), ring.ring());
    try {
      inbox.takeFromLayout(
          ring.name(), content, seal.write(RingSeal.Sealed.of(ring.name(), version, content)));
    } catch (RingInbox.Refused e) {
      if (!e.isStale()) {
        throw new IOException("the ring " + ring.name() + ": " + e.getMessage(), e);
      }
    }
  }
}
