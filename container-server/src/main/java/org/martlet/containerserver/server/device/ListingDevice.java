package org.martlet.containerserver.server.device;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.martlet.common.budget.DiskBudget;
import org.martlet.common.budget.Priority;
import org.martlet.common.device.Database;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.device.DeviceRefused;
import org.martlet.common.device.LastPass;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskSpace;
import org.martlet.common.disk.SpaceGauge;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.Reserves;
import org.martlet.common.runtime.DeviceLane;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.listing.ListingStore;
import org.martlet.containerserver.listing.row.ListingKind;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One device, for requests: its name, its threads, and its listings when they are open.
///
/// If a device's directory is missing, or its database cannot be opened, the device is offline, and
/// the others are not affected.
///
/// Threads: any; [#open], [#close] and the checks of space block on the device.
public final class ListingDevice {
  private static final Logger LOG = LoggerFactory.getLogger(ListingDevice.class);

  /// Estimates of what a change writes.
  private static final int ROW_BYTES = 256;

  private static final int SETTINGS_BYTES = 4096;

  private final String name;
  private final Path directory;
  private final DeviceLane lane;
  private final DeviceLane background;
  private final DiskBudget budget;
  private final Disk disk;
  private final SpaceGauge space;
  private final Semaphore batches;
  private final ListingCompaction compaction = new ListingCompaction();
  private final Map<ListingKind, LastPass> passes = new EnumMap<>(ListingKind.class);
  private volatile DeviceState state = new DeviceState.Opening();
  private volatile int movedAside;
  private volatile boolean failedForSpace;

  /// From its opening until it is closed, whatever the state.
  private volatile @Nullable ListingStore store;

  /// Opens the database of a device.
  public interface Opener {
    DeviceState.Online open(Path directory) throws IOException;
  }

  /// The threads of a device, and the budget of its disk.
  ///
  /// @param clients for the requests that proxies send
  /// @param background for those that only replicas and services send
  public record Lanes(DeviceLane clients, DeviceLane background, DiskBudget budget) {}

  /// @param batchBytes how much memory batches for this device may use
  public ListingDevice(
      String name, Path directory, Lanes lanes, Disk disk, SpaceGauge space, int batchBytes) {
    this.name = name;
    this.directory = directory;
    this.lane = lanes.clients();
    this.background = lanes.background();
    this.budget = lanes.budget();
    this.disk = disk;
    this.space = space;
    this.batches = new Semaphore(batchBytes);
    for (ListingKind kind : ListingKind.values()) {
      passes.put(kind, new LastPass(disk, directory, kind.service()));
    }
  }

  public String name() {
    return name;
  }

  public Path directory() {
    return directory;
  }

  public DeviceLane lane() {
    return lane;
  }

  /// The same, through the disk's budget.
  public DeviceLane lane(Priority priority) {
    return budget.paced(lane, priority);
  }

  /// The threads for requests of replicas, so that clients do not wait for these.
  public DeviceLane background() {
    return budget.paced(background, Priority.REPAIR);
  }

  /// The same threads for requests of services.
  public DeviceLane services() {
    return budget.paced(background, Priority.SERVICE);
  }

  public DiskBudget budget() {
    return budget;
  }

  /// The memory for this device's batches, in bytes.
  public Semaphore batches() {
    return batches;
  }

  /// When the listings of a kind were last compared with all replicas.
  public LastPass lastPass(ListingKind kind) {
    LastPass pass = passes.get(kind);
    if (pass == null) {
      throw new IllegalStateException("there is no kind " + kind);
    }
    return pass;
  }

  public ListingCompaction compaction() {
    return compaction;
  }

  public DeviceState state() {
    return state;
  }

  /// Reads the disk format; blocks.
  ///
  /// @throws Refused unless the device is online
  public int format() {
    online();
    try {
      return DeviceIdentity.read(disk, directory).formatVersion();
    } catch (IOException e) {
      throw unavailable(String.valueOf(e.getMessage()));
    }
  }

  /// How many corrupt databases were moved aside when the device was opened. This happens only
  /// then.
  public int movedAside() {
    return movedAside;
  }

  public void open(Opener opener) {
    try {
      if (!disk.exists(directory)) {
        throw new IOException("the directory " + directory + " is missing");
      }
      Database.LISTINGS.place(disk, directory).ifPresent(space::alsoWatch);
      DeviceState.Online online = opener.open(directory);
      store = online.store();
      movedAside = ListingStore.movedAside(disk, directory);
      if (!become(online)) {
        online.store().close();
        return;
      }
      LOG.info("device {}: listings are open", name);
      online.store().complaint().ifPresent(why -> LOG.warn("device {}: {}", name, why));
    } catch (DeviceRefused e) {
      LOG.error("device {} is not served: {}", name, e.getMessage());
      become(new DeviceState.Refused(String.valueOf(e.getMessage())));
    } catch (IOException | RuntimeException e) {
      LOG.error("device {}: listings cannot be opened", name, e);
      failedForSpace = KeyValueFault.isLackOfSpace(e);
      become(new DeviceState.Offline(String.valueOf(e.getMessage())));
    }
  }

  /// Notes that the device may not be opened.
  public void refuse(String reason) {
    become(new DeviceState.Refused(reason));
  }

  /// Why the device will not serve before it is opened again; never blocks. A device that hangs may
  /// continue by itself.
  public Optional<String> failure() {
    return switch (state) {
      case DeviceState.Opening opening -> Optional.empty();
      case DeviceState.Online online ->
          Optional.ofNullable(online.store().unavailable())
              .filter(fault -> fault.kind() != ListingFault.Kind.HUNG)
              .map(fault -> String.valueOf(fault.getMessage()));
      case DeviceState.Refused refused -> Optional.of(refused.reason());
      case DeviceState.Offline offline -> Optional.of(offline.reason());
    };
  }

  /// Whether the database has run out of space, in use or at its opening; never blocks.
  public boolean awaitsSpace() {
    return state instanceof DeviceState.Online online
        ? online.store().awaitsSpace()
        : failedForSpace;
  }

  /// Takes the device offline, and lets go of its disk. Blocks; can be repeated.
  ///
  /// @param limit for each step
  /// @return false if its disk hangs, so that files are still open
  public boolean release(String why, Duration limit) {
    synchronized (this) {
      if (state instanceof DeviceState.Opening || state instanceof DeviceState.Online) {
        state = new DeviceState.Offline(why);
      }
    }
    boolean backgroundEnded = background.close(limit);
    if (!(lane.close(limit) && backgroundEnded)) {
      return false;
    }
    ListingStore open = store;
    if (open != null && open.release()) {
      store = null;
    }
    return store == null;
  }

  /// @return false if the device was closed in the meantime
  private synchronized boolean become(DeviceState opened) {
    if (!(state instanceof DeviceState.Opening)) {
      return false;
    }
    state = opened;
    return true;
  }

  private synchronized DeviceState becomeClosed() {
    DeviceState before = state;
    state = new DeviceState.Offline("the server is stopped");
    return before;
  }

  /// Refuses requests that have waited too long for the device; a timer calls this regularly.
  public void refuseOverdue() {
    lane.refuseOverdue();
    background.refuseOverdue();
    if (state instanceof DeviceState.Online online) {
      online.store().refuseOverdue();
    }
  }

  /// The device's listings.
  ///
  /// @throws Refused 507 if they are unavailable now
  public DeviceState.Online online() {
    return switch (state) {
      case DeviceState.Online online -> {
        @Nullable ListingFault fault = online.store().unavailable();
        if (fault != null) {
          throw unavailable(String.valueOf(fault.getMessage()));
        }
        yield online;
      }
      case DeviceState.Opening opening -> throw unavailable("its listings are being opened");
      case DeviceState.Refused refused -> throw unavailable("it is refused");
      case DeviceState.Offline offline -> throw unavailable("offline");
    };
  }

  /// The same, if they are not lost.
  ///
  /// @throws Refused 503 until they are rebuilt
  @CanIgnoreReturnValue
  public DeviceState.Online whole() {
    if (isLost()) {
      throw Answers.lost("The listings of drive " + name + " are being rebuilt");
    }
    return online();
  }

  /// Never blocks.
  public boolean isLost() {
    return state instanceof DeviceState.Online online && online.store().loss().isSet();
  }

  /// The answer to a request that fails because of the device.
  public Refused unavailable(String why) {
    return new Refused(507, "Drive " + name + " cannot be used: " + why);
  }

  /// The space as of the last measurement; empty before the first one; never blocks.
  public Optional<DiskSpace> lastSpace() {
    return space.lastSpace();
  }

  /// Measures the space for later calls; may block on the device.
  public void measureSpace() {
    space.level();
  }

  /// Whether there was more free space than the reserve at the last measurement; never blocks.
  public boolean hadSpace() {
    return space.lastSpace().isPresent() && space.lastLevel() == SpaceGauge.Level.AMPLE;
  }

  /// Whether there is room for the rows of a large batch, so that its listings keep up.
  public boolean takesRows() {
    measureSpace();
    return space.hasRoom(SpaceUse.METADATA, 256L * ROW_BYTES);
  }

  /// Whether there is room for a change that is stored next.
  ///
  /// @param use what it counts as, unless its listing is one of the cluster's own
  /// @param rows how many it has; 0 for a change of the listing's settings
  public boolean letIn(ObjectPath listing, SpaceUse use, int rows) {
    measureSpace();
    long bytes = rows == 0 ? SETTINGS_BYTES : (long) rows * ROW_BYTES;
    SpaceUse counted = use.orMore(Reserves.useOf(listing));
    return space.letIn(counted, counted.compareTo(SpaceUse.DELETION) < 0 ? bytes : 0);
  }

  /// The same for one row or one change of settings.
  ///
  /// @throws Refused 507 if there is no room
  public void checkSpace(ObjectPath path, SpaceUse use) {
    if (!letIn(path, use, path.object() == null ? 0 : 1)) {
      throw full();
    }
  }

  /// @throws Refused 507 if there is no room for any write of this use
  public void checkSpace(SpaceUse use) {
    measureSpace();
    if (!space.hasRoom(use, 0)) {
      throw full();
    }
  }

  /// The answer to a change for which there is no room.
  public Refused full() {
    return Reserves.full("Drive " + name + " is full");
  }

  /// Finishes the accepted requests, then closes the database.
  ///
  /// @param limit for each of these steps. A device that hangs is left open: all acknowledged data
  ///     is durable
  public void close(Duration limit) {
    boolean backgroundEnded = background.close(limit);
    boolean ended = lane.close(limit) && backgroundEnded;
    DeviceState before = becomeClosed();
    if (before instanceof DeviceState.Online online && !(ended && close(online.store(), limit))) {
      LOG.error("device {} hangs, so its listing database is not closed", name);
    }
  }

  private boolean close(ListingStore store, Duration limit) {
    Thread closing =
        Thread.ofPlatform().daemon().name("close-listings-" + name).start(store::close);
    try {
      return closing.join(limit);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
