package org.martlet.objectserver.server.device;

import com.google.common.collect.EvictingQueue;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.martlet.common.fragment.FragmentHint;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.recon.LossReport;

/// Fragments that are known to need a repair. A pass finds all of them, too, so the queue is in
/// memory, and ignores hints when it is full.
///
/// - Threads: any; does not block.
public final class FragmentHints {
  private final Set<FragmentHint> waiting = new LinkedHashSet<>();
  private final Queue<FragmentHint> damaged = EvictingQueue.create(LossReport.MAX_VERSIONS);
  private long changes;

  public synchronized void add(int policy, FragmentName name, FragmentHint.Reason reason) {
    FragmentHint hint = new FragmentHint(policy, name, reason);
    if (reason == FragmentHint.Reason.DAMAGED) {
      damaged.add(hint);
    }
    if (waiting.size() < RepairQueue.LIMIT) {
      waiting.add(hint);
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

  /// The last fragments that were found damaged, even if their hints are taken. They leave no loss
  /// record, so only this leads `martlet status` to a body that has lost all its fragments.
  public synchronized List<FragmentHint> damaged() {
    return List.copyOf(damaged);
  }

  /// Grows with each hint that comes or goes.
  public synchronized long changes() {
    return changes;
  }
}
