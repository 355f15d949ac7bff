package org.martlet.replicator.sweep;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Table;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.DropResult;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// Drops the fragments of garbage on all primaries of its body ring.
record Drops(SweptCluster cluster, Batches batches) {
  /// @return the bodies that need no further try. A device that is long away finds its fragments
  ///     by its own walk, as handoffs do
  List<Suspect> everywhere(List<Suspect> garbage) {
    List<Suspect> done = new ArrayList<>();
    garbage.stream()
        .collect(Collectors.groupingBy(Suspect::policy))
        .forEach(
            (policy, its) ->
                cluster
                    .bodyRings()
                    .apply(policy)
                    .ifPresent(rings -> done.addAll(drop(policy, rings.current(), its))));
    return done;
  }

  private List<Suspect> drop(int policy, Ring ring, List<Suspect> garbage) {
    SetMultimap<RingDevice, BodyName> orders = LinkedHashMultimap.create();
    for (Suspect body : garbage) {
      ring.primaries(ring.partition(body.name().hash()))
          .forEach(device -> orders.put(device, body.name()));
    }
    Table<RingDevice, BodyName, DropResult> results =
        batches.send(
            orders,
            (device, names) -> cluster.fragments().apply(device).dropGarbage(policy, names));
    Set<BodyName> left = new HashSet<>();
    orders.forEach(
        (device, name) -> {
          if (results.get(device, name) != DropResult.GONE && !batches.isLongAway(device)) {
            left.add(name);
          }
        });
    return garbage.stream().filter(body -> !left.contains(body.name())).toList();
  }
}
