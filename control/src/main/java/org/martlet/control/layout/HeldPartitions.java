package org.martlet.control.layout;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.Ring;

/// The partitions of each device of a ring. What the failure of some devices costs can be judged by
/// theirs alone, so judging every device in turn takes one walk through the ring.
final class HeldPartitions {

  private final Map<DeviceId, int[]> byDevice = new HashMap<>();

  HeldPartitions(Ring ring) {
    Map<DeviceId, IntStream.Builder> found = new HashMap<>();
    for (int part = 0; part < ring.partitionCount(); part++) {
      for (DeviceId device : ring.assigned(new PartitionId(part))) {
        found.computeIfAbsent(device, first -> IntStream.builder()).add(part);
      }
    }
    found.forEach((device, parts) -> byDevice.put(device, parts.build().toArray()));
  }

  /// Those with a replica on one of the devices, each once.
  int[] of(Set<DeviceId> devices) {
    BitSet parts = new BitSet();
    devices.forEach(
        device -> Arrays.stream(byDevice.getOrDefault(device, new int[0])).forEach(parts::set));
    return parts.stream().toArray();
  }
}
