package org.martlet.clusterclient.backend;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.ring.RingDevice;

/// Counts requests that devices have not answered yet, and that no client waits for. Nothing else
/// bounds the connections and bodies that a silent device holds.
///
/// A request takes one place, and one more for each [#PLACE_BYTES] of its body.
///
/// - Threads: any; never blocks.
final class UnansweredRequests {
  private static final int PLACE_BYTES = 64 << 10;
  private static final int PLACES_PER_DEVICE = 32;
  private static final int PLACES = 1024;

  private final Map<DeviceKey, Long> taken = new HashMap<>();
  private long total;

  /// Whether the device may get another request that nobody needs. It may always get one, whatever
  /// others owe: its answer is how it shows that it is back.
  synchronized boolean hasRoom(RingDevice device) {
    long own = taken.getOrDefault(DeviceKey.of(device), 0L);
    return own == 0 || (total < PLACES && own < PLACES_PER_DEVICE);
  }

  /// Counts a request until it ends.
  ///
  /// @param bodyBytes -1 for a body that is streamed
  void add(RingDevice device, long bodyBytes, CompletableFuture<?> response) {
    DeviceKey key = DeviceKey.of(device);
    long places = 1 + bodyBytes / PLACE_BYTES;
    count(key, places);
    Listening.to(response, (answer, problem) -> count(key, -places));
  }

  private synchronized void count(DeviceKey key, long places) {
    total += places;
    taken.merge(key, places, (before, more) -> before + more == 0 ? null : before + more);
  }
}
