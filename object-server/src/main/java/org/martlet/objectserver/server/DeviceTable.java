package org.martlet.objectserver.server;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.martlet.common.fragment.FragmentHint;
import org.martlet.common.peer.PolledQueue;
import org.martlet.common.protocol.ErasureTimes;
import org.martlet.common.protocol.Refused;
import org.martlet.objectserver.outbox.Outbox;
import org.martlet.objectserver.outbox.OutboxDevice;
import org.martlet.objectserver.server.device.BufferedBodies;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.device.Gaps;
import org.martlet.objectserver.server.device.Lanes;
import org.martlet.objectserver.server.device.MergedChanges;
import org.martlet.objectserver.server.device.QuarantineCounts;
import org.martlet.objectserver.server.device.RepairQueue;
import org.martlet.objectserver.state.FragmentRecords;
import org.martlet.objectserver.store.DeviceStatus;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.OpeningProgress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The devices of an object server, by their names in the rings. They come and go while it runs,
/// each with its threads, its meters and its part of the outbox.
///
/// - Threads: any, but one at a time changes a name. Requests never wait for a change.
public final class DeviceTable {
  private static final Logger LOG = LoggerFactory.getLogger(DeviceTable.class);
  private static final Duration STOP = Duration.ofSeconds(15);

  private final RequestLimits limits;
  private final ObjectServerEnvironment surroundings;
  private final Outbox outbox;
  private final InspectionHandler inspections;
  private final DeviceMeters meters;
  private final ErasureTimes times;
  private final Map<String, Device> devices = new ConcurrentSkipListMap<>();
  private final Map<String, Unopened> unopened = new ConcurrentSkipListMap<>();
  private volatile boolean isStopping;
  private volatile boolean isScrubbingPaused;

  DeviceTable(
      RequestLimits limits,
      ObjectServerEnvironment surroundings,
      Outbox outbox,
      InspectionHandler inspections,
      DeviceMeters meters,
      ErasureTimes times) {
    this.limits = limits;
    this.surroundings = surroundings;
    this.outbox = outbox;
    this.inspections = inspections;
    this.meters = meters;
    this.times = times;
  }

  /// Serves an open store, which the table owns from now on. An earlier device of this name must
  /// have been released.
  public void serve(String name, DeviceStore store) {
    forget(name);
    Device device = device(name, store);
    meters.register(device);
    inspections.add(name);
    outbox.attach(new OutboxDevice(name, store, device.lane()));
    synchronized (this) {
      store.scrubber().setPaused(isScrubbingPaused);
      devices.put(name, device);
    }
  }

  /// Applies to the open devices, and to those that are opened later.
  synchronized void setScrubbingPaused(boolean isPaused) {
    isScrubbingPaused = isPaused;
    devices.values().forEach(device -> device.store().scrubber().setPaused(isPaused));
  }

  boolean isScrubbingPaused() {
    return isScrubbingPaused;
  }

  /// Notes a device that is not open: its requests get 507, and operators see the reason.
  public void refuse(String name, String reason) {
    note(name, new Unopened.Refused(reason));
  }

  /// Notes a device that is being opened, until [#serve] or [#refuse]: its requests get 507, and
  /// operators see the progress.
  public OpeningProgress beginOpening(String name) {
    OpeningProgress progress = new OpeningProgress();
    note(name, new Unopened.Opening(progress));
    if (isStopping) {
      progress.cancel();
    }
    return progress;
  }

  private void note(String name, Unopened why) {
    forget(name);
    unopened.put(name, why);
    meters.registerRefused(name);
  }

  /// The names of the devices that are being opened; never blocks.
  public List<String> opening() {
    return unopened.entrySet().stream()
        .filter(device -> device.getValue() instanceof Unopened.Opening)
        .map(Map.Entry::getKey)
        .toList();
  }

  /// Ends all openings, also later ones, at their next step.
  public void cancelOpenings() {
    isStopping = true;
    for (Unopened device : unopened.values()) {
      if (device instanceof Unopened.Opening opening) {
        opening.progress().cancel();
      }
    }
  }

  /// Lets go of a device's disk. It stays in the table as offline, with its counts of faults.
  /// Blocks.
  ///
  /// @return false if its disk hangs, so that files are still open
  public boolean release(String name, String why) {
    Device device = devices.get(name);
    outbox.detach(name);
    return device == null || device.store().release(why);
  }

  /// Removes a device that was released or refused.
  public void forget(String name) {
    Device device = devices.remove(name);
    if (device != null) {
      device.lanes().close(Duration.ZERO);
    }
    unopened.remove(name);
    inspections.remove(name);
    meters.remove(name);
  }

  /// Why a device that was open has gone offline; never blocks.
  public Optional<String> failure(String name) {
    Device device = devices.get(name);
    return device != null && device.store().lastStatus() instanceof DeviceStatus.Offline offline
        ? Optional.of(offline.reason())
        : Optional.empty();
  }

  /// See [DeviceStore#awaitsSpace].
  public boolean awaitsSpace(String name) {
    Device device = devices.get(name);
    return device != null && device.store().awaitsSpace();
  }

  /// The bytes that changes have written to a device since it was opened; never blocks.
  public long changedBytes(String name) {
    Device device = devices.get(name);
    return device == null ? 0 : device.store().written().userBytes();
  }

  /// Tells when the queues of a device change, as long as it stays open.
  public PolledQueue.Changes queues(String name) {
    Device device = devices.get(name);
    return device == null ? PolledQueue.Changes.UNKNOWN : device::changes;
  }

  /// The names of the devices that answer requests; never blocks.
  public List<String> answering() {
    return devices.values().stream()
        .filter(device -> device.store().lastStatus().answers())
        .map(Device::name)
        .toList();
  }

  /// Whether any device answers requests; never blocks.
  public boolean anyAnswers() {
    return devices.values().stream().anyMatch(device -> device.store().lastStatus().answers());
  }

  private Device device(String name, DeviceStore store) {
    RepairQueue repairs = new RepairQueue(surroundings.clock().millis());
    QuarantineCounts quarantined = new QuarantineCounts();
    Gaps gaps = new Gaps();
    Device.Fragments fragments = new Device.Fragments(surroundings.ticker(), times);
    store.whenQuarantined(
        (key, recorded) -> {
          if (key.isFragment()) {
            fragments
                .hints()
                .add(key.policy(), FragmentRecords.name(key), FragmentHint.Reason.DAMAGED);
          } else {
            gaps.add(key);
            repairs.addDamaged(key, recorded);
          }
          quarantined.add(key.policy());
        });
    Lanes lanes =
        Lanes.of(name, limits.lane(store.kind()), surroundings.ticker()::read, store.budget());
    return new Device(
        name,
        store,
        lanes,
        new BufferedBodies(surroundings.longBodies()),
        repairs,
        quarantined,
        gaps,
        new MergedChanges(Ticker.systemTicker()),
        fragments);
  }

  /// @throws Refused 507 if there is no such device, or it answers nothing now
  Device get(String name) {
    Device device = devices.get(name);
    if (device == null) {
      Unopened why = unopened.get(name);
      throw new Refused(
          507, "Drive " + name + " is " + (why == null ? "not" : why.state()) + " here");
    }
    device.checkAnswersQuickly();
    return device;
  }

  /// A view of the devices that were opened.
  Collection<Device> opened() {
    return devices.values();
  }

  /// A view of the others, each with the reason.
  Map<String, Unopened> unopened() {
    return unopened;
  }

  /// If a timer's task throws, the timer does not run again, and requests would pile up at a device
  /// that hangs.
  void refuseOverdue() {
    inspections.refuseOverdue();
    for (Device device : devices.values()) {
      try {
        device.lanes().refuseOverdue();
        device.store().refuseOverdue();
      } catch (RuntimeException e) {
        LOG.error("device {}: cannot refuse requests that wait too long", device.name(), e);
      }
    }
  }

  /// Finishes the running work, and closes all devices; blocks.
  void close() {
    for (Device device : devices.values()) {
      if (!device.lanes().close(STOP)) {
        LOG.error(
            "device {} hangs: it is not closed, and recovers at the next start as after a crash",
            device.name());
        continue;
      }
      device.store().close();
    }
  }
}
