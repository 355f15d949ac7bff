package org.martlet.clusterclient.fragment;

import java.time.Duration;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.backend.BackendNode;

/// Keeps devices from removing a body while it is being read, even if its record is gone. A short
/// read sends nothing: the time of grace protects it.
///
/// - Threads: any.
final class Hold {
  /// A body that nobody reads or closes must not be held for ever.
  private static final Duration FORGOTTEN = Duration.ofHours(1);

  private final BodyRead read;
  private volatile long usedAt;
  private @Nullable Future<?> renewal;
  private boolean hasEnded;

  Hold(BodyRead read) {
    this.read = read;
    this.usedAt = read.now();
    schedule();
  }

  /// Notes that the read goes on.
  void touch() {
    usedAt = read.now();
  }

  private synchronized void schedule() {
    if (!hasEnded) {
      renewal = read.delays().after(read.tools().times().grace().toNanos() / 3, this::renew);
    }
  }

  private void renew() {
    if (read.now() - usedAt < FORGOTTEN.toNanos()) {
      schedule();
      for (BackendNode node : read.devices().all()) {
        read.devices().ask(node, to -> to.hold(read.name()), heard -> {});
      }
    }
  }

  synchronized void end() {
    hasEnded = true;
    if (renewal != null) {
      renewal.cancel(false);
    }
  }
}
