package org.martlet.objectserver.server.device;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.martlet.common.fragment.FragmentHint;
import org.martlet.common.fragment.FragmentName;

/// Fragments that are known to need a repair. A pass finds all of them, too, so the queue is in
/// memory, and ignores hints when it is full.
///
/// - Threads: any; does not block.
public final class FragmentHints {
  private final Set<FragmentHint> waiting = new LinkedHashSet<>();
  private long changes;

  public synchronized void add(int policy, FragmentName name, FragmentHint.Reason reason) {
    if (waiting.size() < RepairQueue.LIMIT) {
      waiting.add(new FragmentHint(policy, name, reason));
      changes++;
    }
  }

  /// Removes and returns the oldest ones.
  public synchronized List<FragmentHint> take(int limit) {
    List<FragmentHint> taken = waiting.stream().limit(limit).toList();
    taken.forEach(waiting::remove);
    changes += taken.size();
    return taken;
  }

  /// Grows with each hint that comes or goes.
  public synchronized long changes() {
    return changes;
  }
}
