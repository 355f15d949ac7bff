package org.martlet.control.health;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// What the partitions of a ring lack once some devices have left.
///
/// @param dependsOnLeavers whether one has no quorum without them, even with all others
/// @param absences what is wrong with the devices for which other partitions have none
record Shortfall(boolean dependsOnLeavers, List<String> absences) {
  /// @param ring a version of the quorum's
  /// @param partitions those that matter
  /// @param whyAbsent empty for a device that counts; asked once for each that stays
  static Shortfall of(
      Quorum quorum,
      Ring ring,
      IntStream partitions,
      Predicate<RingDevice> leaves,
      Function<RingDevice, Optional<String>> whyAbsent) {
    BitSet others = new BitSet();
    Map<Integer, String> absent = new HashMap<>();
    for (RingDevice device : ring.devices()) {
      if (!leaves.test(device)) {
        others.set(id(device));
        whyAbsent.apply(device).ifPresent(why -> absent.put(id(device), why));
      }
    }
    BitSet present = (BitSet) others.clone();
    absent.keySet().forEach(present::clear);
    boolean depends = false;
    BitSet lacking = new BitSet();
    for (int partition : partitions.toArray()) {
      List<RingDevice> primaries = ring.primaries(new PartitionId(partition));
      if (quorum.isMet(primaries, device -> present.get(id(device)))) {
        continue;
      }
      if (quorum.isMet(primaries, device -> others.get(id(device)))) {
        primaries.forEach(device -> lacking.set(id(device)));
      } else {
        depends = true;
      }
    }
    absent.keySet().removeIf(id -> !lacking.get(id));
    return new Shortfall(depends, List.copyOf(absent.values()));
  }

  private static int id(RingDevice device) {
    return device.id().value();
  }
}
