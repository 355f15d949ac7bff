package org.martlet.launcher.serve;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import org.martlet.common.job.JobStatus;
import org.martlet.common.runtime.Chore;
import org.martlet.control.change.DeadDisks;
import org.martlet.control.cluster.DeadDiskConfig;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.MachineDisk;
import org.martlet.control.machine.RingKind;

/// Runs [DeadDisks] in the server of a machine.
public final class DeadDiskWatch implements MachineService {

  private static final Duration ANSWER = Duration.ofSeconds(30);

  @Override
  public void start(Context context) {
    DeadDiskConfig config = context.cluster().config().deadDisks();
    if (!config.spread()) {
      return;
    }
    Home home = context.home();
    ThreadFactory threads = Thread.ofPlatform().daemon().name(JobStatus.DEAD_DISKS).factory();
    ExecutorService movers = Executors.newThreadPerTaskExecutor(threads);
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
    context.runtime().jobs().list().add(disks);
    Chore looks =
        context
            .runtime()
            .clock()
            .chores()
            .every(JobStatus.DEAD_DISKS, config.interval(), disks::look);
    context
        .running()
        .add(
            "dead disks",
            (AutoCloseable)
                () -> {
                  looks.abort();
                  movers.shutdownNow();
                });
  }
}
