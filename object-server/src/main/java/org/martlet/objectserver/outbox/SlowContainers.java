package org.martlet.objectserver.outbox;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.UpdateBatch;

/// Finds the containers whose rows make batches slow, as those of a listing do that is far larger
/// than its cache. A batch is answered as a whole, so their rows must travel apart.
///
/// - Threads: any.
final class SlowContainers {
  private static final long SLOW_MILLIS = 100;

  /// Fewer rows do not explain such a time, even with a seek for each.
  private static final int MANY_ROWS = 8;

  private static final long KEPT_MILLIS = Duration.ofMinutes(1).toMillis();
  private static final int MOST = 1_000;

  private final InstantSource clock;
  private final Cache<ObjectPath, Long> slowUntil =
      CacheBuilder.newBuilder().maximumSize(MOST).build();

  SlowContainers(InstantSource clock) {
    this.clock = clock;
  }

  boolean contains(ObjectPath container) {
    Long until = slowUntil.getIfPresent(container);
    return until != null && clock.millis() < until;
  }

  /// Learns from the batches that a transport gets an answer for.
  ContainerSender.Transport watching(ContainerSender.Transport transport) {
    return (node, updates, origins) -> {
      long began = clock.millis();
      return transport
          .send(node, updates, origins)
          .thenApply(
              statuses -> {
                if (clock.millis() - began >= SLOW_MILLIS) {
                  blame(updates);
                }
                return statuses;
              });
    };
  }

  /// Those that have a third of its rows or more.
  private void blame(List<UpdateBatch.RowUpdate> batch) {
    int all = batch.stream().mapToInt(update -> update.rows().size()).sum();
    batch.stream()
        .filter(update -> update.rows().size() >= Math.max(MANY_ROWS, all / 3))
        .forEach(update -> slowUntil.put(update.container(), clock.millis() + KEPT_MILLIS));
  }
}
