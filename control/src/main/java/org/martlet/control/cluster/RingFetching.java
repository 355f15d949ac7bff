package org.martlet.control.cluster;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;
import org.martlet.common.audit.AuditLog;
import org.martlet.common.runtime.FatalErrors;
import org.martlet.common.tls.Trust;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Regularly fetches newer rings while a server runs.
///
/// - Threads: a virtual thread of its own.
public final class RingFetching implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RingFetching.class);

  private final Thread thread;

  private RingFetching(Thread thread) {
    this.thread = thread;
  }

  /// Starts to fetch rings. If the cluster has no sources for them, it does nothing.
  public static RingFetching start(Cluster cluster, AuditLog audit) {
    RingSources sources = cluster.ringSources();
    RingPuller puller =
        new RingPuller(
            sources.urls(),
            cluster.inbox(),
            cluster.ringSeal(),
            cluster.tls().trust().map(Trust::withPublicAuthorities));
    Runnable work =
        sources.urls().isEmpty() ? () -> {} : () -> run(puller, sources.interval(), audit);
    return new RingFetching(Thread.ofVirtual().name("ring-fetching").start(work));
  }

  private static void run(RingPuller puller, Duration interval, AuditLog audit) {
    while (!Thread.currentThread().isInterrupted()) {
      try {
        puller.look().forEach((ring, look) -> ClusterAudit.pulled(ring, look, audit));
      } catch (RuntimeException | Error e) {
        LOG.error("looking for newer rings failed; the server will try again", e);
        FatalErrors.passOn(e);
      }
      try {
        Thread.sleep(pause(interval, ThreadLocalRandom.current()));
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  /// The interval, plus or minus up to a fifth, so that servers that started together do not all
  /// fetch at the same time.
  static Duration pause(Duration interval, RandomGenerator random) {
    return Duration.ofNanos((long) (interval.toNanos() * (0.8 + 0.4 * random.nextDouble())));
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
