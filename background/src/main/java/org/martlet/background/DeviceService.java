package org.martlet.background;

import com.google.common.collect.ImmutableList;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.martlet.common.peer.ReplicaFault;

/// A service whose pass asks each local device for work. A device that does not answer does not
/// hold up the others.
///
/// @param <S> the interface to a device
public abstract class DeviceService<S> implements Service {
  private final Duration interval;
  private final Iterable<LocalDevice<S>> devices;
  private final InstantSource clock;
  private final ServiceProgress progress;

  /// Those of the last pass.
  private List<LocalDevice<S>> known = List.of();

  /// @param devices is read again for each pass, because devices come and go
  public DeviceService(
      String name, Duration interval, Iterable<LocalDevice<S>> devices, InstantSource clock) {
    this.interval = interval;
    this.devices = devices;
    this.clock = clock;
    this.progress = new ServiceProgress(name);
  }

  /// Does the work that one device has.
  ///
  /// @throws ReplicaFault if the device does not answer; the pass continues with the next one
  protected abstract void pass(LocalDevice<S> device) throws ReplicaFault;

  /// Drops what the service knows of a device that was closed. Another may have its name by now.
  protected void forget(String device) {}

  /// Does work that concerns several devices together, after each was asked.
  protected void finish() {}

  protected final InstantSource clock() {
    return clock;
  }

  protected final ServiceProgress progress() {
    return progress;
  }

  @Override
  public final Duration interval() {
    return interval;
  }

  @Override
  public Duration untilNext() {
    return progress.isCutShort() ? Duration.ZERO : interval;
  }

  @Override
  public final ServiceStatus status() {
    return progress.status();
  }

  @Override
  public final Gate gate() {
    return progress.gate();
  }

  @Override
  public final void pass() {
    progress.begun(clock.instant());
    List<LocalDevice<S>> now = ImmutableList.copyOf(devices);
    known.stream().filter(device -> !now.contains(device)).forEach(gone -> forget(gone.name()));
    known = now;
    for (LocalDevice<S> device : now) {
      try {
        pass(device);
      } catch (ReplicaFault e) {
        progress.failed(device.name(), e);
      }
    }
    finish();
    progress.ended(clock.instant());
  }
}
