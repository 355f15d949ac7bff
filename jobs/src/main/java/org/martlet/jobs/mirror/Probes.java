package org.martlet.jobs.mirror;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import org.martlet.clusterclient.backend.MirrorBacklogs;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorFinding;
import org.martlet.common.mirror.MirrorStatus.MirrorState;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.RowClocks;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.Mirrors.Listed;
import org.martlet.storageservice.mirror.Subject;

/// Asks whether a destination still knows a mirror that has nothing to send. If its bucket was
/// deleted or its site installed anew, a walk begins and says so. Other stores know no mirrors, so
/// they are asked for some old objects.
///
/// - Threads: any; blocks.
record Probes(Sides sides, WalkStore store) {
  /// An idle mirror is asked about so often by each proxy.
  static final Duration INTERVAL = Duration.ofHours(1);

  /// A destination that is away must not hold up the status.
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private static final int SAMPLE = 3;
  private static final String LOST =
      "The destination no longer has it, as if its bucket was made again. 'martlet mirror verify' names all that is missing, and 'resync' sends it.";

  void ask(MirrorView view) throws InterruptedException {
    if (view.state(MirrorBacklogs.Backlog.NONE) != MirrorState.IN_SYNC) {
      return;
    }
    try {
      if (view.mirror().target().kind() == MirrorTarget.Kind.MARTLET) {
        sides.probe(view.listed().bucket(), view.mirror());
      } else {
        askForSample(view.listed().bucket(), view.mirror());
      }
    } catch (SourceFault fault) {
      if (fault.kind() != SourceFault.Kind.UNAVAILABLE) {
        store.gaps().report(view.mirror());
      }
    } catch (Failure passing) {
      // The next probe may get an answer.
    }
  }

  private void askForSample(ObjectPath bucket, Mirror mirror)
      throws SourceFault, InterruptedException {
    Map<String, RowClocks> current = new HashMap<>();
    for (RowClocks row : sides.rows(bucket, "", "")) {
      current.merge(row.name(), row, BinaryOperator.maxBy(Comparator.comparing(RowClocks::data)));
    }
    List<Subject> oldest =
        current.values().stream()
            .filter(row -> row.kind() == RowClocks.Kind.OBJECT && mirror.concerns(row.name()))
            .sorted(Comparator.comparing(RowClocks::data))
            .limit(SAMPLE)
            .map(
                row ->
                    new Subject(
                        mirror,
                        new ObjectPath(bucket.account(), bucket.container(), row.name()),
                        Optional.of(row.version()),
                        false))
            .toList();
    // What is missing again when the queues are empty was not on its way.
    if (areMissing(oldest) && sides.backlogs().of(mirror).changes() == 0 && areMissing(oldest)) {
      store
          .refusals()
          .add(
              mirror,
              oldest.stream()
                  .map(one -> MirrorFinding.of(one.name(), one.version(), LOST))
                  .toList());
    }
  }

  private boolean areMissing(List<Subject> sample) throws SourceFault, InterruptedException {
    for (Subject one : sample) {
      if (sides.compare(one).kind() != Compared.Kind.MISSING) {
        return false;
      }
    }
    return !sample.isEmpty();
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
