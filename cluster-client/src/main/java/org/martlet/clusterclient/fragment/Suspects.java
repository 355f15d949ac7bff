package org.martlet.clusterclient.fragment;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.common.ring.RingDevice;

/// The devices that have lately failed a read of a fragment, or were too slow for it. Reads go
/// round them, except for one in each [#PAUSE], which finds out whether the device is back.
///
/// - Bound: [#MOST] devices; then it forgets all.
/// - Threads: any.
final class Suspects {
  static final Duration PAUSE = Duration.ofSeconds(2);
  private static final int MOST = 20_000;

  private final Map<RingDevice, Long> nextTrials = new ConcurrentHashMap<>();

  void add(BackendNode node, long now) {
    if (nextTrials.size() >= MOST) {
      nextTrials.clear();
    }
    nextTrials.put(node.device(), now + PAUSE.toNanos());
  }

  void clear(BackendNode node) {
    if (!nextTrials.isEmpty()) {
      nextTrials.remove(node.device());
    }
  }

  boolean isAvoided(BackendNode node, long now) {
    Long trial = nextTrials.isEmpty() ? null : nextTrials.get(node.device());
    return trial != null && now - trial < 0;
  }

  /// Notes that a read asks the device, so that others need not try it.
  void asked(BackendNode node, long now) {
    if (!nextTrials.isEmpty()) {
      nextTrials.replace(node.device(), now + PAUSE.toNanos());
    }
  }
}
