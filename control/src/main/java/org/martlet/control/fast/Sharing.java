package org.martlet.control.fast;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// Which devices of this machine have replicas of the same listings.
///
/// @param partners for each device in a ring, the others here with which it shares a partition
/// @param sole the devices that have the only replica of a partition
record Sharing(Map<String, Set<String>> partners, Set<String> sole) {
  /// A ring, and the devices in it that this machine serves.
  record Share(Ring ring, Set<RingDevice> here) {
    static Share of(Ring ring, Predicate<RingDevice> isHere) {
      return new Share(ring, ring.devices().stream().filter(isHere).collect(Collectors.toSet()));
    }
  }

  static Sharing of(List<Share> shares) {
    Map<String, Set<String>> partners = new HashMap<>();
    Set<String> sole = new HashSet<>();
    for (Share share : shares) {
      for (int partition = 0; partition < share.ring().partitionCount(); partition++) {
        List<RingDevice> all = share.ring().primaries(new PartitionId(partition));
        List<String> here =
            all.stream().filter(share.here()::contains).map(RingDevice::device).toList();
        for (String name : here) {
          Set<String> others = partners.computeIfAbsent(name, any -> new HashSet<>());
          others.addAll(here);
          others.remove(name);
          if (all.size() == 1) {
            sole.add(name);
          }
        }
      }
    }
    return new Sharing(partners, sole);
  }

  boolean hasListings(String device) {
    return partners.containsKey(device);
  }

  boolean share(String one, String other) {
    return partners.getOrDefault(one, Set.of()).contains(other);
  }
}
