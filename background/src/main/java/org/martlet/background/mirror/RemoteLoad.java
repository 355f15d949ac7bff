package org.martlet.background.mirror;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.work.MirrorQueues;
import org.martlet.storageservice.mirror.Sent;

/// This node's work for one remote: the limit that its mirrors share, and the metrics. Operators
/// name remotes, so tenants add no series.
///
/// - Threads: any.
final class RemoteLoad {
  /// Stands for this cluster, and for a remote that is not known yet.
  static final String LOCAL = "(local)";

  private static final String REMOTE = "remote";

  /// One mirror gets half at most.
  private final Semaphore window = new Semaphore(2 * Transfers.WINDOW, true);

  private final Counter changes;
  private final Counter bytes;
  private final Counter failures;
  private volatile List<MirrorQueues.Backlog> backlogs = List.of();

  RemoteLoad(String name, MeterRegistry metrics, InstantSource clock) {
    changes =
        Counter.builder("martlet.mirror.sent")
            .description("queued changes that this node has sent to a remote")
            .tag(REMOTE, name)
            .register(metrics);
    bytes =
        Counter.builder("martlet.mirror.sent.body")
            .baseUnit("bytes")
            .description("bytes of the queued bodies that this node has sent to a remote")
            .tag(REMOTE, name)
            .register(metrics);
    failures =
        Counter.builder("martlet.mirror.failures")
            .description("failed attempts to send a queued change")
            .tag(REMOTE, name)
            .register(metrics);
    Gauge.builder(
            "martlet.mirror.waiting",
            () -> backlogs.stream().mapToLong(MirrorQueues.Backlog::entries).sum())
        .description("changes that wait on this node's devices for a remote; each replica counts")
        .tag(REMOTE, name)
        .register(metrics);
    Gauge.builder(
            "martlet.mirror.waiting.body",
            () -> backlogs.stream().mapToLong(MirrorQueues.Backlog::bytes).sum())
        .baseUnit("bytes")
        .description("bytes of the bodies that wait for a remote; each replica counts")
        .tag(REMOTE, name)
        .register(metrics);
    Gauge.builder("martlet.mirror.oldest.age", () -> age(clock.instant()) / 1e3)
        .baseUnit("seconds")
        .description("age of the oldest change that waits for a remote")
        .tag(REMOTE, name)
        .register(metrics);
  }

  static String nameOf(MirrorTarget target) {
    if (target.remote().isEmpty()) {
      return LOCAL;
    }
    return target.cluster().isEmpty() ? target.remote() : target.remote() + "/" + target.cluster();
  }

  private long age(Instant now) {
    return backlogs.stream()
        .filter(one -> one.entries() > 0)
        .mapToLong(one -> Duration.between(one.oldest().toInstant(), now).toMillis())
        .reduce(0, Math::max);
  }

  Semaphore window() {
    return window;
  }

  void show(List<MirrorQueues.Backlog> now) {
    backlogs = now;
  }

  void count(Sent sent) {
    if (sent.kind() == Sent.Kind.CHANGED) {
      changes.increment();
      bytes.increment((double) sent.bytes());
    }
  }

  void countFailure() {
    failures.increment();
  }
}
