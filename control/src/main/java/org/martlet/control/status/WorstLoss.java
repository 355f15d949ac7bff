package org.martlet.control.status;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// What the unluckiest partition of a ring has left if more disks or machines fail.
final class WorstLoss {
  private final int replicas;

  /// By the number of machines that fail: the fewest devices that are left.
  private final int[] left;

  /// In the same way, the most devices that are lost.
  private final int[] lost;

  private @Nullable String fullest;

  WorstLoss(Ring ring, Predicate<RingDevice> isOnline) {
    replicas = ring.rows();
    left = new int[replicas + 1];
    lost = new int[replicas + 1];
    Arrays.fill(left, replicas);
    BitSet online = new BitSet();
    ring.devices().stream().filter(isOnline).forEach(device -> online.set(device.id().value()));
    Map<String, Integer> byMachine = new HashMap<>();
    for (int partition = 0; partition < ring.partitionCount(); partition++) {
      byMachine.clear();
      for (RingDevice device : ring.primaries(new PartitionId(partition))) {
        if (online.get(device.id().value())) {
          byMachine.merge(device.ip(), 1, Integer::sum);
        }
      }
      add(byMachine);
    }
  }

  private void add(Map<String, Integer> byMachine) {
    int[] counts = new int[replicas];
    int all = 0;
    int next = 0;
    for (Map.Entry<String, Integer> machine : byMachine.entrySet()) {
      counts[next++] = machine.getValue();
      all += machine.getValue();
      if (machine.getValue() > lost[1]) {
        lost[1] = machine.getValue();
        fullest = machine.getKey();
      }
    }
    Arrays.sort(counts);
    int gone = 0;
    for (int machines = 0; machines <= replicas; machines++) {
      gone += machines == 0 ? 0 : counts[replicas - machines];
      left[machines] = Math.min(left[machines], all - gone);
      lost[machines] = Math.max(lost[machines], gone);
    }
  }

  /// Takes into account that some data is on no more than so many devices, because devices that are
  /// online lack it.
  void limit(int most) {
    if (most < left[0]) {
      Arrays.setAll(left, machines -> Math.clamp((long) most - lost[machines], 0, left[machines]));
    }
  }

  int afterDisks(int count) {
    return Math.max(0, left[0] - count);
  }

  int afterMachines(int count) {
    return left[Math.min(count, replicas)];
  }

  int majority() {
    return replicas / 2 + 1;
  }

  /// A machine with the most devices of one partition; null if none is online.
  @Nullable String fullest() {
    return fullest;
  }
}
