package org.martlet.control.device;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.device.DeviceHost;
import org.martlet.common.device.DeviceLocked;
import org.martlet.common.device.DeviceRefused;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskOutOfHandles;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.control.witness.Continuity;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The place of one device in one service: decides when it is opened and closed.
///
/// - A device is opened when it appears. If it has failed, was refused or was closed on request, it
///   is not tried again until it has been away, or an operator asks for it.
/// - A device that turns out to be outdated is closed, and opened again without its vote.
/// - So is one whose listing database turns out to be corrupt.
/// - A device whose database has run out of space is opened again when there is some.
/// - A device that another process has locked is opened when the lock is free.
/// - Nothing is opened here while anything still works on the device that was here before.
/// - Threads: one at a time; every method may block on the disk.
final class DeviceSlot {
  private static final Logger LOG = LoggerFactory.getLogger(DeviceSlot.class);

  /// About an hour. A disk that corrupts each new database must not fill up with them.
  private static final int LOOKS_BETWEEN_MENDINGS = 3600;

  /// Looks at the place.
  interface Eyes {
    Sight look() throws DiskOutOfHandles;

    /// Whether no process has locked this file.
    boolean isFree(Path lock);
  }

  private final String name;
  private final Path directory;
  private final Eyes eyes;
  private final DeviceHost host;
  private final Continuity continuity;
  private final WorkingSpace space;

  /// What the host was last told about.
  private Sight known = new Sight.Nothing();

  private boolean open;
  private boolean reopening;
  private boolean failedForSpace;
  private int looksUntilMending;
  private DeviceWork.@Nullable Begun work;

  /// The reason, until the device has let go of its disk.
  private @Nullable String closing;

  /// The lock of another process that keeps the device closed.
  private @Nullable Path awaited;

  DeviceSlot(
      String name, Path directory, Eyes eyes, DeviceHost host, Continuity continuity, Disk disk) {
    this.space = new WorkingSpace(disk);
    this.name = name;
    this.directory = directory;
    this.eyes = eyes;
    this.host = host;
    this.continuity = continuity;
  }

  /// Follows what has happened to the device and to its directory.
  void follow() {
    if (open) {
      host.failure(name).or(this::whyGone).ifPresent(this::beginClosing);
      failedForSpace = !open && host.awaitsSpace(name);
      looksUntilMending = Math.max(0, looksUntilMending - 1);
      if (!open && looksUntilMending == 0 && host.needsReopening(name)) {
        reopening = true;
        looksUntilMending = LOOKS_BETWEEN_MENDINGS;
      }
    }
    if (open) {
      continuity.keep(host.changes(name)).ifPresent(this::beginClosing);
      if (open && known instanceof Sight.Device device) {
        followSpace(device.directory());
      }
      reopening = !open;
    }
    if (!open && isReleased()) {
      // A disk that fails now and then must not look like one that was mounted again.
      look()
          .filter(now -> !now.equals(known) || isWorthAnotherTry())
          .filter(now -> !(now instanceof Sight.Unreadable && known instanceof Sight.Device))
          .ifPresent(this::take);
    }
  }

  private void followSpace(Path device) {
    if (!host.awaitsSpace(name)) {
      space.keep(device);
    } else if (space.isWorthOpening(device)) {
      beginClosing("its database had run out of space, and is opened again");
    }
  }

  private boolean isWorthAnotherTry() {
    return reopening
        || (failedForSpace
            && known instanceof Sight.Device device
            && space.isWorthOpening(device.directory()))
        || continuity.deservesAnotherTry()
        || (awaited != null && eyes.isFree(awaited));
  }

  /// Reads what the device remembers of the others; it need not be open.
  void recall() {
    if (look().orElse(null) instanceof Sight.Device device) {
      continuity.recall(device.directory());
    }
  }

  void stamp() {
    if (open && host.failure(name).isEmpty() && look().filter(known::equals).isPresent()) {
      continuity.stamp();
    }
  }

  /// Tries a device again that is not open.
  ///
  /// @return false if the device that was here still hangs
  boolean open() {
    follow();
    if (!open && closing == null) {
      look().ifPresent(this::take);
    }
    return closing == null;
  }

  /// @return false if its disk hangs; closing goes on
  boolean close() {
    awaited = null;
    reopening = false;
    failedForSpace = false;
    stamp();
    if (open) {
      beginClosing("it was closed by martlet disk; 'martlet disk add' opens it again");
    }
    return isReleased();
  }

  /// Starts the background work on an open device, unless it runs.
  void keepWorking(DeviceWork background) {
    if (open && work == null) {
      work = background.begin(name);
    } else if (open && work != null) {
      work.keepUp();
    }
  }

  /// Whether the host knows the name.
  boolean isTaken() {
    return !(known instanceof Sight.Nothing);
  }

  private Optional<Sight> look() {
    try {
      return Optional.of(eyes.look());
    } catch (DiskOutOfHandles e) {
      LOG.debug("cannot look at {} now", directory, e);
      return Optional.empty();
    }
  }

  private Optional<String> whyGone() {
    Optional<String> why = look().filter(now -> !now.equals(known)).map(this::inWords);
    why.ifPresent(reason -> LOG.error("device {} goes offline: {}", name, reason));
    return why;
  }

  private String inWords(Sight sight) {
    return switch (sight) {
      case Sight.Device other -> directory + " is another device now";
      case Sight.NoDevice none -> none.reason();
      case Sight.Unreadable failing -> failing.reason();
      case Sight.Nothing nothing -> directory + " is gone";
    };
  }

  private void beginClosing(String why) {
    open = false;
    closing = why;
  }

  private boolean isReleased() {
    String why = closing;
    if (why == null) {
      return true;
    }
    if (work != null && work.stop()) {
      work = null;
    }
    if (!host.release(name, why) || work != null) {
      return false;
    }
    closing = null;
    LOG.info("device {} is closed: {}", name, why);
    return true;
  }

  private void take(Sight now) {
    known = now;
    failedForSpace = false;
    reopening = false;
    awaited = null;
    switch (now) {
      case Sight.Device device -> tryToOpen(device.directory());
      case Sight.NoDevice none -> refuse(none.reason());
      case Sight.Unreadable failing -> refuse(failing.reason());
      case Sight.Nothing nothing -> host.forget(name);
    }
  }

  private void tryToOpen(Path found) {
    try {
      host.expect(name, found);
      space.beforeOpening(found);
      continuity.admit(found);
      host.open(name, found);
      open = true;
      continuity.stamp();
    } catch (DeviceLocked e) {
      awaited = e.lock();
      refuse(e.getMessage() + "; it is opened when that one lets go of it");
    } catch (DeviceRefused e) {
      refuse(String.valueOf(e.getMessage()));
    } catch (IOException | RuntimeException e) {
      failedForSpace = KeyValueFault.isLackOfSpace(e);
      refuse(String.valueOf(e));
      LOG.debug("device {}", name, e);
    }
  }

  private void refuse(String reason) {
    LOG.error("device {} is not served: {}", name, reason);
    host.refuse(name, directory, reason);
  }
}
