package org.martlet.jobs.mirror;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.martlet.clusterclient.backend.MirrorBacklogs;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorStatus.MirrorState;
import org.martlet.common.model.ObjectPath;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.mirror.Mirrors.Listed;

/// Asks whether a destination still knows a mirror that has nothing to send. If its bucket was
/// deleted or its site installed anew, a walk begins and says so.
///
/// - Threads: any; blocks.
record Probes(Sides sides, WalkStore store) {
  /// An idle mirror is asked about so often by each proxy.
  static final Duration INTERVAL = Duration.ofHours(1);

  /// A destination that is away must not hold up the status.
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  void ask(MirrorView view) throws InterruptedException {
    if (view.state(MirrorBacklogs.Backlog.NONE) != MirrorState.IN_SYNC) {
      return;
    }
    try {
      sides.probe(view.listed().bucket(), view.mirror());
    } catch (SourceFault fault) {
      if (fault.kind() != SourceFault.Kind.UNAVAILABLE) {
        store.gaps().report(view.mirror());
      }
    } catch (Failure passing) {
      // The next probe may get an answer.
    }
  }

  /// The same for all mirrors of a bucket, as long as an operator would wait.
  void askBriefly(ObjectPath bucket) throws InterruptedException {
    List<Callable<Boolean>> asks = new ArrayList<>();
    for (Mirror mirror : sides.settings(bucket).mirrors().all()) {
      asks.add(
          () -> {
            Optional<MirrorView> view = MirrorView.read(Listed.of(bucket, mirror), sides, store);
            if (view.isPresent()) {
              ask(view.get());
            }
            return true;
          });
    }
    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    try {
      threads.invokeAll(asks, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    } finally {
      threads.shutdown();
    }
  }
}
