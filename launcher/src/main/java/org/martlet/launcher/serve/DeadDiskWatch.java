package org.martlet.launcher.serve;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.martlet.common.job.JobStatus;
import org.martlet.common.runtime.FatalErrors;
import org.martlet.control.change.DeadDisks;
import org.martlet.control.cluster.DeadDiskConfig;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.MachineDisk;
import org.martlet.control.machine.RingKind;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs [DeadDisks] in the server of a machine.
public final class DeadDiskWatch implements MachineService {

  private static final Logger LOG = LoggerFactory.getLogger(DeadDiskWatch.class);
  private static final Duration ANSWER = Duration.ofSeconds(30);

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // it reports its own failures
  public void start(Context context) {
    DeadDiskConfig config = context.cluster().config().deadDisks();
    if (!config.spread()) {
      return;
    }
    Home home = context.home();
    ThreadFactory threads = Thread.ofPlatform().daemon().name(JobStatus.DEAD_DISKS).factory();
    ExecutorService movers = Executors.newThreadPerTaskExecutor(threads);
    ScheduledExecutorService looks = Executors.newSingleThreadScheduledExecutor(threads);
    DeadDisks disks =
        new DeadDisks(
            context.cluster(),
            NodeClient.over(context.runtime().client(), context.cluster(), ANSWER),
            new DeadDisks.Here(
                home.machine().network().storage(RingKind.OBJECT),
                () -> home.machine().disks().stream().map(MachineDisk::name).toList()),
            config,
            Ticker.systemTicker(),
            context.runtime().audit(),
            movers);
    context
        .running()
        .add(
            "dead disks",
            (AutoCloseable)
                () -> {
                  looks.shutdownNow();
                  movers.shutdownNow();
                });
    context.runtime().jobs().list().add(disks);
    long millis = config.interval().toMillis();
    looks.scheduleWithFixedDelay(() -> look(disks), millis, millis, TimeUnit.MILLISECONDS);
  }

  private static void look(DeadDisks disks) {
    try {
      disks.look();
    } catch (RuntimeException | Error e) {
      if (!Thread.currentThread().isInterrupted()) {
        LOG.error("looking for dead disks failed; the server will try again", e);
      }
      FatalErrors.passOn(e);
    }
  }
}
