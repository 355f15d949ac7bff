package org.martlet.background.rebuild;

import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.runtime.ExponentialBackoff;
import org.martlet.common.runtime.LoopTimer;
import org.martlet.common.runtime.Timing;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Tries a [Rebuild] for as long as a device of this server has lost its listings. It is no job,
/// because jobs need listings.
///
/// - Threads: any; it has its own.
public final class ListingRebuilder implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ListingRebuilder.class);
  private static final Duration IDLE = Duration.ofDays(1);
  private static final ExponentialBackoff PAUSES =
      new ExponentialBackoff(Duration.ofMillis(100), Duration.ofSeconds(3));

  /// Servers that are only starting answer before so many attempts.
  private static final int ATTEMPTS_PER_WARNING = 20;

  private final Supplier<StorageCluster> cluster;
  private final Supplier<Set<String>> losses;
  private final Consumer<String> end;
  private final Duration reclaimAge;
  private final LoopTimer timer;
  private final Thread thread;

  /// @param losses see [org.martlet.common.protocol.RebuildState#loss]; of this server's devices
  /// @param end lets the device with one of these serve again; blocks
  public ListingRebuilder(
      Supplier<StorageCluster> cluster,
      Supplier<Set<String>> losses,
      Consumer<String> end,
      Duration reclaimAge,
      Timing timing) {
    this.cluster = cluster;
    this.losses = losses;
    this.end = end;
    this.reclaimAge = reclaimAge;
    this.timer = timing.timer("listing-rebuilder");
    this.thread = Thread.ofVirtual().name("listing-rebuilder").unstarted(this::run);
  }

  public void start() {
    thread.start();
  }

  public void wake() {
    timer.wake();
  }

  private void run() {
    try {
      while (true) {
        for (int attempt = 1; !losses.get().isEmpty(); attempt++) {
          attempt(attempt % ATTEMPTS_PER_WARNING == 0 ? Level.WARN : Level.DEBUG);
          timer.await(PAUSES.pause(attempt));
        }
        timer.await(IDLE);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void attempt(Level level) throws InterruptedException {
    try {
      Set<String> own = losses.get();
      Rebuild rebuild = new Rebuild(cluster.get());
      if (rebuild.leader().filter(own::contains).isPresent()) {
        rebuild.run(reclaimAge);
      } else if (rebuild.isNeedless()) {
        // No leader reaches a device that has left the rings.
        own.forEach(end);
      }
    } catch (ReplicaFault e) {
      LOG.atLevel(level).log("the listings cannot be rebuilt yet: {}", e.getMessage());
    } catch (RuntimeException e) {
      LOG.error("the rebuild of the listings has failed, and will be tried again", e);
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
