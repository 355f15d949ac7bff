package org.martlet.objectserver.server;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.JobStatus.Control;
import org.martlet.common.job.JobStatus.State;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.Rate;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.Scrubber;

/// The scrubbing of a server's open devices, in the operators' list.
record ScrubbingJob(DeviceTable devices) implements ListedJob {
  private static final JobStatus.Controls CONTROLS =
      new JobStatus.Controls(
          Control.UNTIL_RESUMED, Control.lasts("on each open device, until its server restarts"));

  private Stream<DeviceStore> stores() {
    return devices.opened().stream().map(Device::store);
  }

  @Override
  public JobStatus status() {
    List<Scrubber> all = stores().map(DeviceStore::scrubber).toList();
    long running = all.stream().filter(Scrubber::isRunning).count();
    State state = running > 0 ? State.RUNNING : State.IDLE;
    return new JobStatus(
        "scrubbing",
        devices.isScrubbingPaused() ? State.PAUSED : state,
        new JobStatus.Figures(
            JobStatus.Figures.BYTES,
            stores().mapToLong(store -> store.auditReport().progress().verifiedBytes()).sum(),
            null,
            stores().mapToLong(store -> store.auditReport().progress().damaged()).sum(),
            null),
        "",
        new Rate(all.stream().mapToLong(Scrubber::bytesPerSecond).max().orElse(0), null, null),
        CONTROLS);
  }

  @Override
  public void pause() {
    devices.setScrubbingPaused(true);
  }

  @Override
  public void resume() {
    devices.setScrubbingPaused(false);
  }

  @Override
  public void limit(Rate rate) {
    stores().forEach(one -> one.scrubber().limit(Objects.requireNonNull(rate.bytesPerSecond())));
  }
}
